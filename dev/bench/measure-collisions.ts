import { mkdtempDisposable } from 'node:fs/promises';
import { cpus, tmpdir } from 'node:os';
import { join } from 'node:path';
import { paxosSystem, preparePaxosRun } from '#cluster-node/system';
import { medianInterval, textTable } from '#foundation';
import { environmentNamed } from '#harness/cluster';
import type { Cluster, Endpoint } from '#interfaces';
import { leaderAmong } from './led-cluster.ts';

// `npm run bench -- collisions`: how long colliding writes wait on processes, with quorums 10/8/3/7 and three followers down.
// They begin right after the kill. Single writes before it are the baseline: each takes one round trip and one sync.

const pairs = 100;
/** `followers`: the positions of the three that are killed, among the nine. */
const cases = [
  { linkDelayMs: 5, followers: [6, 7, 8] },
  { linkDelayMs: 10, followers: [0, 4, 8] },
  { linkDelayMs: 20, followers: [0, 1, 2] },
  { linkDelayMs: 50, followers: [1, 4, 7] },
] as const;
const electionMs = 30_000;
const answerMs = 2_000;
const interrupted = new AbortController();
const { signal } = interrupted;
for (const name of ['SIGINT', 'SIGTERM'] as const) process.once(name, () => interrupted.abort());

type Row = readonly string[];
/** `cpuMs`: CPU time of the whole machine per turn. */
type Timings = Readonly<{ waitedMs: readonly number[]; cpuMs: number }>;

let writes = 0;

async function measure({ linkDelayMs, followers }: (typeof cases)[number]): Promise<readonly Row[]> {
  const sizes = { nodes: '10', phase1: '8', classic: '3', fast: '7' };
  const plan = preparePaxosRun('register', { ...sizes, seed: '1', nemesis: 'none' });
  const environment = await environmentNamed('process', []);
  await using directory = await mkdtempDisposable(join(tmpdir(), 'ballotproof-bench-'));
  const place = { runId: 'bench', directory: directory.path, seed: 1, linkDelayMs };
  await using cluster = await environment.start(paxosSystem(plan), place, signal);
  const leader = await stableLeader(cluster);
  const others = cluster.nodes.filter((node) => node !== leader);
  const down = followers.flatMap((position) => others[position] ?? []);
  await using connections = new AsyncDisposableStack();
  const up = cluster.nodes.filter((node) => !down.includes(node));
  const homes = up.map((node) => connections.use(cluster.connect(node)));
  const single = await writeInTurns(homes, { turns: pairs, writers: 1 });
  await cluster.faults.inject({ kind: 'kill', nodes: down }, signal);
  const colliding = await writeInTurns(homes, { turns: pairs, writers: 2 });
  const syncMs = await slowSyncMs(cluster, up);
  return Object.entries({ single, colliding }).map(([kind, timings]) => rowOf(kind, timings, { linkDelayMs, syncMs }));
}

/** Waits until a node has led one fast round for a second. Seven nodes could not finish an election that is still contested. */
async function stableLeader(cluster: Cluster): Promise<string> {
  const deadlineMs = performance.now() + electionMs;
  let before: string | null = null;
  while (performance.now() < deadlineMs) {
    const leader = await leaderAmong(cluster, cluster.nodes);
    const round = leader === null ? undefined : (await cluster.status(leader, answerMs))?.round;
    const now = round?.kind === 'fast' ? `${leader} ${round.number}` : null;
    if (leader !== null && now !== null && now === before) return leader;
    before = now;
    await cluster.clock.sleep(1_000, signal);
  }
  throw new Error(`no node leads a fast round after ${electionMs} ms`);
}

/** In each turn, `writers` nodes start a write simultaneously, as soon as the previous turn is answered. */
async function writeInTurns(
  homes: readonly Endpoint[],
  { turns, writers }: Readonly<{ turns: number; writers: 1 | 2 }>,
): Promise<Timings> {
  const waitedMs: number[] = [];
  const cpuBeforeMs = busyMs();
  for (let turn = 0; turn < turns; turn += 1) {
    signal.throwIfAborted();
    const indices = [turn, turn + 1 + (turn % (homes.length - 1))].slice(0, writers);
    const writing = indices.flatMap((index) => homes[index % homes.length] ?? []);
    waitedMs.push(...(await Promise.all(writing.map(timedWrite))));
  }
  return { waitedMs, cpuMs: (busyMs() - cpuBeforeMs) / turns };
}

function busyMs(): number {
  return cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys + times.irq, 0);
}

/** The 99th percentile of sync times on the slowest of `nodes`. It includes the time that a node waits for a core. */
async function slowSyncMs(cluster: Cluster, nodes: readonly string[]): Promise<number> {
  const reports = await Promise.all(nodes.map((node) => cluster.status(node, answerMs)));
  const timesMs = reports.map((report, index) => {
    if (report !== null && 'syncP99Ms' in report && typeof report.syncP99Ms === 'number') return report.syncP99Ms;
    throw new Error(`${nodes[index]} did not report its sync times`);
  });
  return Math.max(...timesMs);
}

function rowOf(
  kind: string,
  { waitedMs, cpuMs }: Timings,
  { linkDelayMs, syncMs }: Readonly<{ linkDelayMs: number; syncMs: number }>,
): Row {
  const threeRoundTripsMs = 3 * 2 * linkDelayMs;
  const over = (limitMs: number): string => `${waitedMs.filter((ms) => ms > limitMs).length} of ${waitedMs.length}`;
  const times = [medianInterval(waitedMs).median, Math.max(...waitedMs)];
  const cells = times.map((ms) => `${ms.toFixed(0)} ms (${(ms / (2 * linkDelayMs)).toFixed(1)})`);
  return [
    `${linkDelayMs} ms`,
    kind,
    ...cells,
    over(threeRoundTripsMs),
    `${syncMs.toFixed(1)} ms`,
    // a recovered write waits for three syncs in a row: an acceptor's fast votes for both writes, and its vote in the recovery
    over(threeRoundTripsMs + 3 * syncMs),
    `${cpuMs.toFixed(0)} ms`,
  ];
}

/** @throws Error without an answer: seven nodes cannot elect a new leader, so the other writes would only time out as well */
async function timedWrite(home: Endpoint): Promise<number> {
  writes += 1;
  const value = writes;
  const startMs = performance.now();
  const { kind } = await home.attempt(
    { client: `c${value}`, sequence: 1, acknowledged: 0, f: 'write', key: 'k', value },
    answerMs,
  );
  if (kind !== 'ok') throw new Error(`write ${value} did not succeed within ${answerMs} ms`);
  return performance.now() - startMs;
}

const rows: Row[] = [
  [
    'link delay',
    'writes',
    'median (round trips)',
    'longest (round trips)',
    'over 3',
    'slow sync',
    'late',
    'CPU per turn',
  ],
];
for (const one of cases) rows.push(...(await measure(one)));
console.log(
  `Quorums 10/8/3/7: ${pairs} single writes, then three followers are killed, then ${pairs} pairs of colliding writes.`,
);
console.log(textTable(rows).join('\n'));
console.log(
  [
    'Times include syncs and processing. over 3: longer than three round trips.',
    'slow sync: the 99th percentile on the slowest node, including its wait for a core.',
    'late: longer than three round trips and three slow syncs.',
  ].join('\n'),
);
