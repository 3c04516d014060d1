import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { medianInterval, textTableRow } from '#foundation';
import { missingTracing, TracedCalls } from '#harness/cluster';
import type { CallKind } from '#interfaces';
import { Children } from './children.ts';
import { type EtcdCluster, etcdVersion, startEtcdCluster } from './etcd-cluster.ts';
import { LoadGenerator } from './load.ts';
import { BenchUsageError } from './options.ts';
import { temporaryDirectory } from './temporary-directory.ts';

const sharePercentMin = 80;
const clients = 64;
const pairs = 15;
const turn = { warmUpSeconds: 0.1, seconds: 0.5 };
/** A filter cannot be removed, so each row has the calls of the one before. */
const rows: readonly (readonly CallKind[])[] = [
  ['sync', 'rename'],
  ['sync', 'rename', 'write'],
];
const widths = [20, 9, 9, 8, 11, 12];

/**
 * Loads two etcd clusters by turns. The leader of one is traced, with rules that look at every call and delay it by 0 ms. Returns whether
 * that cluster is fast enough.
 */
export async function benchmarkTracing(say: (line: string) => void): Promise<boolean> {
  const version = etcdVersion();
  const missing =
    version === null ? 'etcd is not installed (Debian: apt-get install etcd-server)' : missingTracing('processes');
  if (missing !== null) throw new BenchUsageError(`trace: ${missing}.`);
  await using children = new Children();
  using directory = temporaryDirectory();
  const start = (name: string): Promise<EtcdCluster> => {
    const data = join(directory.path, 'data', name); // other files of a node count as its log
    mkdirSync(data, { recursive: true });
    return startEtcdCluster(children, data);
  };
  await using plain = await start('plain');
  await using traced = await start('traced');
  await using calls = new TracedCalls({ node: 'etcd', directory: directory.path, processes: () => leaderPids(traced) });
  await using plainLoad = new LoadGenerator({ kind: 'etcd', clientPorts: plain.clientPorts, clients });
  await using tracedLoad = new LoadGenerator({ kind: 'etcd', clientPorts: traced.clientPorts, clients });

  say(
    `Two clusters of three etcd ${version} nodes, loaded by turns by ${clients} clients. The leader of one is traced.`,
  );
  say(`Medians of ${pairs} pairs of turns of ${turn.seconds} s.\n`);
  say(textTableRow(widths, ['traced calls', 'writes/s', 'traced', 'share %', '95 %', 'calls hit']));
  let isFast = true;
  for (const kinds of rows) {
    await calls.arm(kinds.map((call) => ({ call, files: null, nth: 1, delayMs: 0, outcome: 'run' })));
    const turns = await byTurns(plainLoad, tracedLoad);
    const hits = (await calls.hits()).reduce((sum, { count }) => sum + count, 0);
    if (hits === 0) throw new Error('the tracer saw no call');
    const { median, low, high } = medianInterval(turns.map(([without, traced]) => (100 * traced) / without));
    const rate = (side: 0 | 1): string => medianInterval(turns.map((pair) => pair[side])).median.toFixed(0);
    const interval = `${low.toFixed(0)} to ${high.toFixed(0)}`;
    say(textTableRow(widths, [kinds.join(', '), rate(0), rate(1), median.toFixed(0), interval, String(hits)]));
    isFast &&= median >= sharePercentMin;
  }
  return isFast;
}

/** Writes per second of both. The order alternates, and the first pair only warms up. */
async function byTurns(one: LoadGenerator, other: LoadGenerator): Promise<readonly (readonly [number, number])[]> {
  const rate = async (load: LoadGenerator): Promise<number> => (await load.run(turn)).throughput.perSecond;
  const turns: (readonly [number, number])[] = [];
  for (let pair = 0; pair <= pairs; pair += 1) {
    const first = await rate(pair % 2 === 0 ? one : other);
    const second = await rate(pair % 2 === 0 ? other : one);
    turns.push(pair % 2 === 0 ? [first, second] : [second, first]);
  }
  return turns.slice(1);
}

async function leaderPids({ clientPorts, pids }: EtcdCluster): Promise<readonly number[]> {
  const metrics = await Promise.all(
    clientPorts.map(async (port) => (await fetch(`http://127.0.0.1:${port}/metrics`)).text()),
  );
  return pids.filter((_, place) => /^etcd_server_is_leader 1$/m.test(metrics[place] ?? ''));
}
