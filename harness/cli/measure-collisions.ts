import { mkdtemp, rm } from 'node:fs/promises';
import { cpus, tmpdir } from 'node:os';
import { join } from 'node:path';
import { medianInterval, textTable } from '#foundation';
import type { Endpoint } from '#ports';
import { paxosSystem } from '#systems';
import { preparePaxosRun } from '../built-in/prepare-paxos-run.ts';
import { environmentNamed } from './environment-named.ts';
import { putLeaderInPlace } from './quorum/measure/led-cluster.ts';

// `npm run bench -- collisions`: how long colliding writes wait on processes, with quorums 10/8/3/7 and three followers down.
// Single writes on the same cluster are the baseline: each takes one round trip and one sync.

const pairs = 100;
/** Not measured: the leader notices the crashes, and connections and code warm up. */
const warmUpPairs = 20;
const cases = [
  { linkDelayMs: 5, down: ['n8', 'n9', 'n10'] },
  { linkDelayMs: 20, down: ['n2', 'n3', 'n4'] },
  { linkDelayMs: 50, down: ['n3', 'n6', 'n9'] },
] as const;
const interrupted = new AbortController();
const { signal } = interrupted;
for (const name of ['SIGINT', 'SIGTERM'] as const) process.once(name, () => interrupted.abort());

type Row = readonly string[];
/** `cpuMs`: CPU time of the whole machine per turn. */
type Timings = Readonly<{ waitedMs: readonly number[]; cpuMs: number }>;

let writes = 0;

async function measure({ linkDelayMs, down }: (typeof cases)[number]): Promise<readonly Row[]> {
  const sizes = { nodes: '10', phase1: '8', classic: '3', fast: '7' };
  const plan = preparePaxosRun('register', { ...sizes, seed: '1', nemesis: 'none' });
  const environment = await environmentNamed('process', []);
  const directory = await mkdtemp(join(tmpdir(), 'ballotproof-bench-'));
  try {
    const place = { runId: 'bench', directory, seed: 1, steered: true, linkDelayMs };
    await using cluster = await environment.start(paxosSystem(plan, { roundsBy: 'request' }), place, signal);
    await putLeaderInPlace(cluster, 'n1', { kind: 'fast', signal });
    await cluster.faults.inject({ kind: 'kill', nodes: down }, signal);
    await using connections = new AsyncDisposableStack();
    const homes = cluster.nodes
      .filter((node) => !down.some((dead) => dead === node))
      .map((node) => connections.use(cluster.connect(node)));
    await writeInTurns(homes, { turns: warmUpPairs, writers: 2 });
    const colliding = await writeInTurns(homes, { turns: pairs, writers: 2 });
    const single = await writeInTurns(homes, { turns: pairs, writers: 1 });
    return [rowOf(linkDelayMs, 'colliding', colliding), rowOf(linkDelayMs, 'single', single)];
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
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

function rowOf(linkDelayMs: number, kind: string, { waitedMs, cpuMs }: Timings): Row {
  const times = [medianInterval(waitedMs).median, Math.max(...waitedMs)];
  const cells = times.map((ms) => `${ms.toFixed(0)} ms (${(ms / (2 * linkDelayMs)).toFixed(1)})`);
  return [`${linkDelayMs} ms`, kind, ...cells, `${cpuMs.toFixed(0)} ms`];
}

/** Infinity: there was no answer. */
async function timedWrite(home: Endpoint): Promise<number> {
  writes += 1;
  const value = writes;
  const startMs = performance.now();
  const { kind } = await home.attempt(
    { client: `c${value}`, sequence: 1, acknowledged: 0, f: 'write', key: 'k', value },
    2000,
  );
  return kind === 'ok' ? performance.now() - startMs : Number.POSITIVE_INFINITY;
}

const rows: Row[] = [['link delay', 'writes', 'median (round trips)', 'longest (round trips)', 'CPU per turn']];
for (const one of cases) rows.push(...(await measure(one)));
console.log(
  `${pairs} pairs of colliding writes and ${pairs} single writes, quorums 10/8/3/7, three followers down. Times include syncs and processing.`,
);
console.log(textTable(rows).join('\n'));
