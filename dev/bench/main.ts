import { spawnSync } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { benchmarkChecker, type CheckerMeasurement } from './checker-benchmark.ts';
import { parseCheckerBenchOptions } from './checker-options.ts';
import { compareWithPeers } from './checker-peers.ts';
import { checkerHeading, checkerLine, checkerSummary } from './checker-report.ts';
import { etcdVersion } from './etcd-cluster.ts';
import { connectionsPerNodeMax } from './load.ts';
import { benchmarkNode } from './node-benchmark.ts';
import { BenchUsageError, benchUsage, parseBenchOptions } from './options.ts';
import { benchmarkQuorums } from './quorum-benchmark.ts';
import { parseQuorumBenchOptions } from './quorum-options.ts';
import { quorumReport } from './quorum-report.ts';
import { benchmarkRecording, type SlicePair } from './record-benchmark.ts';
import { parseRecordBenchOptions } from './record-options.ts';
import { recordHeading, recordLine, recordVerdict } from './record-report.ts';
import { Report } from './report.ts';
import { benchmarkRun } from './run-benchmark.ts';
import { measureStarts, startReport } from './start-benchmark.ts';

// `npm run bench -- NAME`: `benchUsage` lists the benchmarks, and docs/contributing/benchmarks.md has their results.
// Exit status: 0, 1 a cost is too high or an alarm is false, 2 inconclusive, 254 wrong usage, 255 the benchmark failed.

/** It gets the arguments after its name, and returns the exit status. Most are loaded only when they are chosen. */
type Benchmark = (args: readonly string[]) => Promise<number> | number;

const benchmarks: Readonly<Record<string, Benchmark>> = {
  start: withoutArguments(measureStart),
  environment: withoutArguments(() => measured('dev/bench/measure-docker.ts', [])),
  collisions: withoutArguments(() => measured('dev/bench/measure-collisions.ts', [])),
  trace: withoutArguments(async () =>
    (await (await import('./trace-benchmark.ts')).benchmarkTracing(console.log)) ? 0 : 1,
  ),
  changes: (args) => measured('quorums/testing/sweep-changes.ts', args),
  ledger: (args) => measured('harness/nightly/testing/score-nights.ts', args),
  // use the same young generation size as the threads of a hunt
  sim: (args) => measured('dev/bench/measure-simulator.ts', args, ['--max-semi-space-size=32', '--expose-gc']),
  night: async (args) => (await import('./night-benchmark.ts')).benchmarkNight(args, console.log),
  isolation: async (args) =>
    (await import('./isolation/isolation-benchmark.ts')).benchmarkIsolation(args, console.log) ? 0 : 1,
  supervisor: async (args) =>
    (await (await import('./supervisor-benchmark.ts')).benchmarkSupervisor(args, console.log)) ? 0 : 1,
  commands: async (args) =>
    (await (await import('./commands/commands-benchmark.ts')).benchmarkCommands(args, console.log)) ? 0 : 1,
  bugs: async (args) => ((await (await import('./bugs/bugs-benchmark.ts')).benchmarkBugs(args, console.log)) ? 0 : 1),
  rules: async (args) =>
    (await (await import('./rules/rules-benchmark.ts')).benchmarkRules(args, console.log)) ? 0 : 1,
  mistakes: async (args) =>
    (await (await import('./mistakes/mistakes-benchmark.ts')).benchmarkMistakes(args, console.log)) ? 0 : 1,
  promises: async (args) =>
    (await (await import('./promises/promises-benchmark.ts')).benchmarkPromises(args, console.log)) ? 0 : 1,
  clocks: async (args) =>
    (await (await import('./clocks/clocks-benchmark.ts')).benchmarkClocks(args, console.log)) ? 0 : 1,
  history: async (args) =>
    (await (await import('./history/history-benchmark.ts')).benchmarkHistory(args, console.log)) ? 0 : 1,
  rollouts: async (args) =>
    (await (await import('./rollouts/rollouts-benchmark.ts')).benchmarkRollouts(args, console.log)) ? 0 : 1,
  'first-finding': async (args) =>
    (await (await import('./first-finding/first-finding-benchmark.ts')).benchmarkFirstFinding(args, console.log))
      ? 0
      : 255,
  yield: (args) =>
    import('./bugs/yield-table.ts').then(({ benchmarkYield }) => benchmarkYield(args, console.log)).then(() => 0),
  figures: measureFigures,
  record: measureRecording,
  checker: measureChecker,
  run: (args) => benchmarkRun(args, console.log).then(() => 0),
  quorum: (args) => measureQuorums(args).then(() => 0),
};

for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.once(signal, () => process.exit(255));

try {
  process.exitCode = await bench(process.argv.slice(2));
} catch (error) {
  console.error(error instanceof BenchUsageError ? error.message : error);
  process.exitCode = error instanceof BenchUsageError ? 254 : 255;
}

async function bench(args: readonly string[]): Promise<number> {
  const [name = 'start', ...rest] = args;
  const asksForList = args.includes('--help') && name !== 'sim'; // which has a help of its own
  const benchmark = Object.hasOwn(benchmarks, name) && !asksForList ? benchmarks[name] : undefined;
  if (benchmark !== undefined) return benchmark(rest);
  await measureNode(args); // also prints the help, and refuses an unknown name
  return 0;
}

function withoutArguments(benchmark: () => Promise<number> | number): Benchmark {
  return (args) => {
    if (args.length > 0) throw new BenchUsageError(`this benchmark takes no arguments; remove "${args.join(' ')}".`);
    return benchmark();
  };
}

/** Exit status 1: a command takes too long. */
function measureStart(): number {
  const { lines, isFast } = startReport(measureStarts(20));
  for (const line of lines) console.log(line);
  return isFast ? 0 : 1;
}

async function measureNode(args: readonly string[]): Promise<void> {
  const options = parseBenchOptions(args);
  if (options === null) return console.log(benchUsage);
  const version = options.withEtcd ? etcdVersion() : null;
  for (const line of preamble(options.secondsPerLoad, version, options.withEtcd)) console.log(line);
  const report = new Report();
  console.log(report.heading());
  await benchmarkNode({ ...options, withEtcd: version !== null }, (measurement) =>
    console.log(report.line(measurement)),
  );
}

async function measureQuorums(args: readonly string[]): Promise<void> {
  const options = parseQuorumBenchOptions(args);
  const { seconds, clients } = options;
  console.log(
    [
      `Messages between nodes, frame bytes and CPU time per decision, from the /status counters. Load: ${clients} clients for ${seconds} s,`,
      'each with one 64-byte write outstanding, all at one home node that is not the leader. The cost of the idle cluster is',
      'measured first and subtracted. quorums: phase 1 / phase 2 classic / phase 2 fast.',
      'Classic: forward, 2a to all, 2b to the leader, chosen to all. Fast: propose to all, 2b to leader and home, chosen to all.',
      '',
    ].join('\n'),
  );
  await benchmarkQuorums(options, (measurement) => console.log(quorumReport(measurement).join('\n')));
}

async function measureRecording(args: readonly string[]): Promise<number> {
  const options = parseRecordBenchOptions(args);
  const { nodes, clients, secondsPerSlice } = options;
  console.log(
    [
      `Two clusters of ${nodes} nodes run side by side; one records node inputs. They are loaded alternately, ${secondsPerSlice} s at a time, by`,
      `${clients} clients with one 64-byte write outstanding each. Costs are medians over pairs of turns; one row per pair of clusters.`,
      '',
      recordHeading,
    ].join('\n'),
  );
  const all: SlicePair[] = [];
  await benchmarkRecording(options, (protocol, pairs) => {
    console.log(recordLine(protocol, pairs));
    all.push(...pairs);
  });
  const { sentence, exitStatus } = recordVerdict(all);
  console.log(`\n${sentence}`);
  return exitStatus;
}

/** Exit status 2: some points of real processes are missing. */
async function measureFigures(args: readonly string[]): Promise<number> {
  const { drawFigures, prepareFigures } = await import('./figures/draw-figures.ts');
  return (await drawFigures(prepareFigures(args), console.log)) ? 0 : 2;
}

async function measureChecker(args: readonly string[]): Promise<number> {
  const options = parseCheckerBenchOptions(args);
  const folder = process.env['BALLOTPROOF_CORPORA'] ?? '';
  if (options.peers.length > 0) {
    const { agree, isFast } = await compareWithPeers(options, folder, console.log);
    return agree ? Number(!isFast) : 255;
  }
  const measurements: CheckerMeasurement[] = [];
  console.log(checkerHeading.join('\n'));
  benchmarkChecker(options, folder, (measurement) => {
    measurements.push(measurement);
    console.log(checkerLine(measurement));
  });
  console.log(checkerSummary(measurements));
  return 0;
}

/** Runs a separate program, to measure code that its folder does not export. */
function measured(program: string, args: readonly string[], nodeOptions: readonly string[] = []): number {
  const file = join(import.meta.dirname, '../..', program);
  return spawnSync(process.execPath, [...nodeOptions, file, ...args], { stdio: 'inherit' }).status ?? 255;
}

function preamble(seconds: number, version: string | null, isEtcdWanted: boolean): string[] {
  const etcd =
    version === null
      ? `etcd: ${isEtcdWanted ? 'not installed (Debian: apt-get install etcd-server)' : 'skipped as requested'}.`
      : `etcd ${version}: 3 nodes with default settings, loaded through its native protocol (gRPC over HTTP/2).`;
  return [
    `Committed writes of 64 bytes, ${seconds} s each, on ${availableParallelism()} cores shared by all nodes and the load generator.`,
    'Every node syncs its journal before it votes, writes its trace file, and talks over loopback.',
    'Each client has one write outstanding, its own key and a home node assigned round-robin. Clients share at most',
    `${connectionsPerNodeMax} connections per node, in every system. quorums: phase 1 / phase 2 classic / phase 2 fast.`,
    etcd,
    'raw append and sync: one file, 256 bytes at a time; a node puts many writes into one append.',
    '',
  ];
}
