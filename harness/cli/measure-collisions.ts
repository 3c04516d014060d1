import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { medianInterval, textTable } from '#foundation';
import type { Cluster, Endpoint } from '#ports';
import { paxosSystem } from '#systems';
import { preparePaxosRun } from '../built-in/prepare-paxos-run.ts';
import { environmentNamed } from './environment-named.ts';
import { putLeaderInPlace } from './quorum/measure/led-cluster.ts';

// `npm run bench -- collisions`: how long colliding writes wait on processes, with quorums 10/8/3/7 and three followers down.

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

async function measure({ linkDelayMs, down }: (typeof cases)[number]): Promise<readonly string[]> {
  const sizes = { nodes: '10', phase1: '8', classic: '3', fast: '7' };
  const plan = preparePaxosRun('register', { ...sizes, seed: '1', nemesis: 'none' });
  const environment = await environmentNamed('process', []);
  const directory = await mkdtemp(join(tmpdir(), 'ballotproof-bench-'));
  try {
    const place = { runId: 'bench', directory, seed: 1, steered: true, linkDelayMs };
    await using cluster = await environment.start(paxosSystem(plan, { roundsBy: 'request' }), place, signal);
    await putLeaderInPlace(cluster, 'n1', { kind: 'fast', signal });
    await cluster.faults.inject({ kind: 'kill', nodes: down }, signal);
    const waitedMs = await writePairs(cluster, down);
    const times = [medianInterval(waitedMs).median, Math.max(...waitedMs)];
    return [`${linkDelayMs} ms`, ...times.map((ms) => `${ms.toFixed(0)} ms (${(ms / (2 * linkDelayMs)).toFixed(1)})`)];
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
}

/** Each pair starts on two nodes simultaneously, as soon as the previous pair is answered. */
async function writePairs(cluster: Cluster, down: readonly string[]): Promise<readonly number[]> {
  await using connections = new AsyncDisposableStack();
  const homes = cluster.nodes
    .filter((node) => !down.includes(node))
    .map((node) => connections.use(cluster.connect(node)));
  const waitedMs: number[] = [];
  for (let pair = 0; pair < warmUpPairs + pairs; pair += 1) {
    signal.throwIfAborted();
    const both = [pair, pair + 1 + (pair % (homes.length - 1))].flatMap((index) => homes[index % homes.length] ?? []);
    waitedMs.push(...(await Promise.all(both.map((home, which) => timedWrite(home, 2 * pair + which)))));
  }
  return waitedMs.slice(2 * warmUpPairs);
}

/** Infinity: there was no answer. */
async function timedWrite(home: Endpoint, value: number): Promise<number> {
  const startMs = performance.now();
  const { kind } = await home.attempt(
    { client: `c${value}`, sequence: 1, acknowledged: 0, f: 'write', key: 'k', value },
    2000,
  );
  return kind === 'ok' ? performance.now() - startMs : Number.POSITIVE_INFINITY;
}

const rows: (readonly string[])[] = [['link delay', 'median (round trips)', 'longest (round trips)']];
for (const one of cases) rows.push(await measure(one));
console.log(
  `${pairs} pairs of colliding writes, quorums 10/8/3/7, three followers down. Times include syncs and processing.`,
);
console.log(textTable(rows).join('\n'));
