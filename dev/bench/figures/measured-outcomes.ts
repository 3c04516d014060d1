import { paxosSystem, preparePaxosRun } from '#cluster-node/system';
import { environmentNamed, waitOnClock } from '#harness/cluster';
import type { Cluster, Endpoint } from '#interfaces';
import { leaderAmong, putLeaderInPlace } from '../led-cluster.ts';
import { temporaryDirectory } from '../temporary-directory.ts';
import {
  commandsPerTurn,
  type Experiment,
  linkDelaysOf,
  type Outcome,
  outcomeOf,
  regionOf,
  type Timings,
  type Turns,
  turnsOf,
} from './experiment.ts';

/** Turns across regions are slow, but vary little. */
const turnsMin = { 'one machine': 180, 'three regions': 27 } as const;
/** Large turns that make the nodes compile their code. */
const warmUp = {
  'one machine': { turnsMin: 100, commands: 32 },
  'three regions': { turnsMin: 9, commands: 48 },
} as const;
/** A signal ends the whole benchmark, and the nodes and their directory with it. */
const { signal } = new AbortController();
const answerMs = 10_000;
/** Longer than a leader waits before it opens a fast round again. */
const openMs = 20_000;
/** Longer than the phase 1 of a leader that falls back to a classic round. */
const fallBackMs = 1_000;

/**
 * Measures one cluster of real processes with each share of conflicting commands. Each load begins in the kind of round that the system
 * prefers.
 * @throws Error if a command is not answered, or no node of the first region leads
 */
export async function measuredOutcomes(
  setting: Pick<Experiment, 'system' | 'place'>,
  shares: readonly number[],
): Promise<readonly Outcome[]> {
  const { system, place } = setting;
  const plan = preparePaxosRun('register', { quorums: system, seed: '1', nemesis: 'none' });
  const environment = await environmentNamed('process', []);
  using directory = temporaryDirectory();
  // On one machine it does not matter which node leads, so its nodes need no steering and no proxies.
  const steered = place !== 'one machine';
  const links = steered ? { steered, linkDelaysMs: linkDelaysOf(setting) } : {};
  await using cluster = await environment.start(
    paxosSystem(plan, { roundsBy: steered ? 'request' : 'timeouts' }),
    { runId: 'bench', directory: directory.path, seed: 1, ...links },
    signal,
  );
  const kind = system.fast === null ? 'classic' : 'fast';
  const leaders = cluster.nodes.filter((_, node) => regionOf(node, place) === 0);
  if (steered) await putLeaderInPlace(cluster, 'n1', { kind, signal });
  await using connections = new AsyncDisposableStack();
  const endpoints = cluster.nodes.map((node) => connections.use(cluster.connect(node)));
  const hasLeader = async (): Promise<boolean> => (await leaderAmong(cluster, leaders)) !== null;
  let loads = 0;
  const timings = async (turns: Turns): Promise<Timings> => {
    await untilLed(cluster, leaders, kind);
    loads += 1;
    const result = await perform(turns, { endpoints, client: `load${loads}` });
    if (await waitOnClock(cluster.clock, hasLeader, { timeoutMs: fallBackMs, signal })) return result;
    throw new Error('the leader was lost');
  };
  await timings(turnsOf({ ...setting, conflicting: 0 }, warmUp[place]));
  const outcomes: Outcome[] = [];
  for (const conflicting of shares) {
    const turns = (commands: number): Turns =>
      turnsOf({ ...setting, conflicting }, { turnsMin: turnsMin[place], commands });
    const latency = await timings(turns(commandsPerTurn.latency));
    outcomes.push(outcomeOf({ latency, throughput: await timings(turns(commandsPerTurn.throughput)) }));
  }
  return outcomes;
}

async function untilLed(cluster: Cluster, leaders: readonly string[], kind: 'classic' | 'fast'): Promise<void> {
  const isLed = async (): Promise<boolean> => {
    const leader = await leaderAmong(cluster, leaders);
    return leader !== null && (await cluster.status(leader, answerMs))?.round?.kind === kind;
  };
  if (await waitOnClock(cluster.clock, isLed, { timeoutMs: openMs, signal })) return;
  throw new Error(`none of ${leaders.join(', ')} leads a ${kind} round after ${openMs} ms`);
}

async function perform(
  turns: Turns,
  { endpoints, client }: Readonly<{ endpoints: readonly Endpoint[]; client: string }>,
): Promise<Timings> {
  const waitedMs: number[] = [];
  const startMs = performance.now();
  for (const [turn, homes] of turns.entries()) {
    const turnStartMs = performance.now();
    const write = async (home: number, command: number): Promise<void> => {
      const sequence = turn + 1;
      const attempt = {
        client: `${client}/${command}`,
        sequence,
        acknowledged: sequence,
        f: 'write',
        key: `k${command}`,
        value: turn,
      };
      const completion = await endpoints[home]?.attempt(attempt, answerMs);
      if (completion?.kind !== 'ok') throw new Error(`a write did not succeed within ${answerMs} ms`);
      waitedMs.push(performance.now() - turnStartMs);
    };
    await Promise.all(homes.map(write));
  }
  return { waitedMs, totalMs: performance.now() - startMs };
}
