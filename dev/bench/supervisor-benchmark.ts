import { join } from 'node:path';
import { execa } from 'execa';
import { readSimulationRecord, runFiles } from '#harness/stored';
import { etcdVersion } from './etcd-cluster.ts';
import { BenchUsageError, count, optionValues, positive } from './options.ts';
import { temporaryDirectory } from './temporary-directory.ts';

const speedMin = 3;
const bin = join(import.meta.dirname, '../../bin/ballotproof.mjs');

/** Simulates etcd as a user does, and prints the speed and the supervisor's memory. Returns whether it is fast enough. */
export async function benchmarkSupervisor(args: readonly string[], say: (line: string) => void): Promise<boolean> {
  const values = optionValues(args, { seconds: '60', seed: '1' });
  const seconds = positive('seconds', values.seconds);
  const seed = count('seed', values.seed);
  const version = etcdVersion();
  if (version === null)
    throw new BenchUsageError('supervisor: etcd is not installed (Debian: apt-get install etcd-server).');
  using store = temporaryDirectory();
  say(`Three etcd ${version} members get 50 operations a second for ${seconds} s, under partitions, kills and pauses.`);
  say('The CPU time is that of the supervisor, the nodes and the controller, with their start.\n');
  const windowMs = Math.min(10_000, Math.floor((seconds * 1000) / 3));
  const options = `--nodes 3 --rate 50 --time-limit ${seconds} --nemesis-interval ${windowMs}ms --seed ${seed}`;
  const run = `run register --system etcd --environment sim --nemesis partition,kill,pause ${options}`.split(' ');
  const { stderr } = await execa(process.execPath, [bin, ...run, '--store', store.path], { reject: false });
  const record = readSimulationRecord(runFiles(join(store.path, 'latest')));
  if (record === null) throw new BenchUsageError(`supervisor: ${stderr.split('\n').at(-1)}`);
  const { simulatedMs, cpuMs, calls, packets, memoryBytes } = record;
  const speed = simulatedMs / cpuMs;
  const [simulated, cpu] = [simulatedMs, cpuMs].map((ms) => (ms / 1000).toFixed(1));
  say(`${simulated} simulated seconds in ${cpu} CPU seconds, with ${calls} system calls and ${packets} packets`);
  say(`simulated seconds per CPU second: ${speed.toFixed(2)}`);
  const megabytes = memoryBytes.map((bytes) => (bytes / 2 ** 20).toFixed(0));
  say(`MB of the supervisor after each simulated minute, and at the end: ${megabytes.join(' ')}`);
  return speed >= speedMin;
}
