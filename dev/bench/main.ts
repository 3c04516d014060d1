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

for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.once(signal, () => process.exit(255));

try {
  process.exitCode = await bench(process.argv.slice(2));
} catch (error) {
  console.error(error instanceof BenchUsageError ? error.message : error);
  process.exitCode = error instanceof BenchUsageError ? 254 : 255;
}

async function bench(args: readonly string[]): Promise<number> {
  if (args.length === 0 || args.join(' ') === 'start') return measureStart();
  if (args.join(' ') === 'environment') return measured('dev/bench/measure-docker.ts', []);
  if (args.join(' ') === 'collisions') return measured('dev/bench/measure-collisions.ts', []);
  if (args[0] === 'changes' && !args.includes('--help'))
    return measured('quorums/testing/sweep-changes.ts', args.slice(1));
  if (args[0] === 'ledger' && !args.includes('--help'))
    return measured('harness/nightly/testing/score-nights.ts', args.slice(1));
  if (args.join(' ') === 'trace') {
    const { benchmarkTracing } = await import('./trace-benchmark.ts');
    return (await benchmarkTracing(console.log)) ? 0 : 1;
  }
  if (args[0] === 'supervisor' && !args.includes('--help')) {
    const { benchmarkSupervisor } = await import('./supervisor-benchmark.ts');
    return (await benchmarkSupervisor(args.slice(1), console.log)) ? 0 : 1;
  }
  if (args[0] === 'commands' && !args.includes('--help')) {
    const { benchmarkCommands } = await import('./commands/commands-benchmark.ts');
    return (await benchmarkCommands(args.slice(1), console.log)) ? 0 : 1;
  }
  if (args[0] === 'night' && !args.includes('--help')) {
    const { benchmarkNight } = await import('./night-benchmark.ts');
    return benchmarkNight(args.slice(1), console.log);
  }
  if (args[0] === 'bugs' && !args.includes('--help')) {
    const { benchmarkBugs } = await import('./bugs/bugs-benchmark.ts');
    return (await benchmarkBugs(args.slice(1), console.log)) ? 0 : 1;
  }
  if (args[0] === 'rules' && !args.includes('--help')) {
    const { benchmarkRules } = await import('./rules/rules-benchmark.ts');
    return (await benchmarkRules(args.slice(1), console.log)) ? 0 : 1;
  }
  if (args[0] === 'isolation' && !args.includes('--help')) {
    const { benchmarkIsolation } = await import('./isolation/isolation-benchmark.ts');
    return benchmarkIsolation(args.slice(1), console.log) ? 0 : 1;
  }
  if (args[0] === 'mistakes' && !args.includes('--help')) {
    const { benchmarkMistakes } = await import('./mistakes/mistakes-benchmark.ts');
    return (await benchmarkMistakes(args.slice(1), console.log)) ? 0 : 1;
  }
  if (args[0] === 'promises' && !args.includes('--help')) {
    const { benchmarkPromises } = await import('./promises/promises-benchmark.ts');
    return (await benchmarkPromises(args.slice(1), console.log)) ? 0 : 1;
  }
  if (args[0] === 'clocks' && !args.includes('--help')) {
    const { benchmarkClocks } = await import('./clocks/clocks-benchmark.ts');
    return (await benchmarkClocks(args.slice(1), console.log)) ? 0 : 1;
  }
  if (args[0] === 'history' && !args.includes('--help')) {
    const { benchmarkHistory } = await import('./history/history-benchmark.ts');
    return (await benchmarkHistory(args.slice(1), console.log)) ? 0 : 1;
  }
  if (args[0] === 'first-finding' && !args.includes('--help')) {
    const { benchmarkFirstFinding } = await import('./first-finding/first-finding-benchmark.ts');
    return (await benchmarkFirstFinding(args.slice(1), console.log)) ? 0 : 255;
  }
  if (args[0] === 'rollouts' && !args.includes('--help')) {
    const { benchmarkRollouts } = await import('./rollouts/rollouts-benchmark.ts');
    return (await benchmarkRollouts(args.slice(1), console.log)) ? 0 : 1;
  }
  if (args[0] === 'yield' && !args.includes('--help')) {
    const { benchmarkYield } = await import('./bugs/yield-table.ts');
    benchmarkYield(args.slice(1), console.log);
    return 0;
  }
  // use the same young generation size as the threads of a hunt
  if (args[0] === 'sim')
    return measured('dev/bench/measure-simulator.ts', args.slice(1), ['--max-semi-space-size=32', '--expose-gc']);
  if (args[0] === 'figures' && !args.includes('--help')) return measureFigures(args.slice(1));
  if (args[0] === 'record' && !args.includes('--help')) return measureRecording(args.slice(1));
  if (args[0] === 'checker' && !args.includes('--help')) return measureChecker(args.slice(1));
  if (args[0] === 'run' && !args.includes('--help')) {
    await benchmarkRun(args.slice(1), console.log);
  } else if (args[0] === 'quorum' && !args.includes('--help')) {
    await measureQuorums(args.slice(1));
  } else {
    await measureNode(args);
  }
  return 0;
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
  if (options.peers.length > 0) return (await compareWithPeers(options, console.log)) ? 0 : 255;
  const measurements: CheckerMeasurement[] = [];
  console.log(checkerHeading.join('\n'));
  benchmarkChecker(options, process.env['BALLOTPROOF_CORPORA'] ?? '', (measurement) => {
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
