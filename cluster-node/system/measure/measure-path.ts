import type { RoundKind } from '#cluster-node';
import { OperatingError } from '#foundation';
import { waitOnClock } from '#harness/cluster';
import type { ActiveFault, Cluster } from '#interfaces';
import type { AddFault } from '#nemesis';
import { nodeSetOf, pathTest, type QuorumPath, type QuorumSystem, usesFastRounds } from '#quorums';
import { namesInWords } from '#rollout';
import { readPaxosFiles } from '../paxos-files.ts';
import { type DecidingStep, decidedOperations, recoveredOperations } from './decided-operations.ts';
import { dividedVotes } from './divided-votes.ts';
import { invokeOperations } from './invoke-operations.ts';
import type { KillPlan } from './kill-plan.ts';
import { leaderAmong, leadsRound, putLeaderInPlace, steeringOf } from './led-cluster.ts';

/** The progress of a path without the killed nodes. */
export type PathResult = Readonly<{
  killed: readonly string[];
  progresses: boolean;
  /** Operations decided on this path, and invoked ones; null for a change of leaders, where decisions do not matter. */
  decided: number | null;
  invoked: number | null;
  sentence: string;
}>;

/** The progress after the number of kills that the path survives, and after one more. */
export type PathResults = Readonly<{ survived: PathResult; beyond: PathResult }>;

export type PathMeasurement = Readonly<{
  /** The quorums of the nodes: see `systemFor`. */
  system: QuorumSystem;
  plan: KillPlan;
  /** A steered cluster without a leader. */
  cluster: Cluster;
  addFault: AddFault;
  signal: AbortSignal;
}>;

/** In milliseconds. `drain`: time for messages in flight to arrive; the others limit the wait for progress. */
const times = { drain: 1_000, survived: 2_000, beyond: 3_000, election: 10_000, reopen: 500, start: 100 } as const;

/** Kills nodes as planned and observes the progress. @throws OperatingError when the conditions for a measurement did not occur */
export function measurePath(measurement: PathMeasurement): Promise<PathResults> {
  const { path } = measurement.plan;
  return path === 'leaderChange' ? measureLeaderChange(measurement) : measureDecisions(measurement, path);
}

type DecisionPath = Exclude<QuorumPath, 'leaderChange'>;

type DecisionKind = Readonly<{ step: DecidingStep; roundKind: RoundKind; atOnce: boolean; words: string }>;

/** Operations of the fast path are invoked one by one, because collisions would lead to another path. */
const decisionKinds: Readonly<Record<DecisionPath, DecisionKind>> = {
  classic: { step: 0, roundKind: 'classic', atOnce: true, words: 'in classic rounds' },
  fast: { step: 1, roundKind: 'fast', atOnce: false, words: 'in fast rounds' },
  collisionRecovery: { step: 2, roundKind: 'fast', atOnce: true, words: 'by recovery and executed' },
};

/**
 * The leader stays alive. An operation counts only if it was invoked after the kills, once all older messages had arrived.
 * With one node too few for recovery, most collisions can still be recovered. So an unrecoverable collision is created
 * first, and it blocks the log.
 */
async function measureDecisions(measurement: PathMeasurement, path: DecisionPath): Promise<PathResults> {
  const { plan, cluster, signal } = measurement;
  const kind = decisionKinds[path];
  await putLeaderInPlace(cluster, plan.leader, { kind: kind.roundKind, signal });
  const invoked: Record<'survived' | 'beyond', number> = { survived: 0, beyond: 0 };
  const dead: string[] = [];
  for (const window of ['survived', 'beyond'] as const) {
    const dying = window === 'survived' ? plan.killed : [plan.oneMore];
    await kill(measurement, dying);
    dead.push(...dying);
    await cluster.clock.sleep(times.drain, signal);
    const homes = cluster.nodes.filter((node) => !dead.includes(node));
    if (path === 'collisionRecovery' && window === 'beyond') await divideVotes(measurement, homes);
    invoked[window] = await invokeOperations({
      cluster,
      window,
      homes,
      atOnce: kind.atOnce,
      forMs: times[window],
      before: path === 'collisionRecovery' ? () => openFastRound(measurement, homes) : async () => {},
      signal,
    });
  }
  const { traces, counts } = await readPaxosFiles(await cluster.collect(signal));
  if (path === 'collisionRecovery' && counts.recoveries === 0 && livesFastQuorum(measurement)) {
    throw new OperatingError('NOTHING_COLLIDED', 'no operations collided, so there was nothing to recover.');
  }
  const pathResult = (window: 'survived' | 'beyond', killed: readonly string[]): PathResult => {
    const decided =
      path === 'collisionRecovery' ? recoveredOperations(traces, window) : decidedOperations(traces, kind.step, window);
    return {
      killed,
      progresses: decided > 0,
      decided,
      invoked: invoked[window],
      sentence:
        invoked[window] === 0 ? 'no nodes remain' : `${decided} of ${invoked[window]} operations decided ${kind.words}`,
    };
  };
  return {
    survived: pathResult('survived', plan.killed),
    beyond: pathResult('beyond', [...plan.killed, plan.oneMore]),
  };
}

/** Invokes two operations that collide so that the live nodes cannot recover the collision, if that is possible. */
async function divideVotes(
  { system, plan, cluster, addFault, signal }: PathMeasurement,
  alive: readonly string[],
): Promise<void> {
  const divided = dividedVotes(system, nodeSetOf(alive, cluster.nodes), plan.leader);
  if (divided === null) return;
  const { homes, partition } = divided;
  const fault = await addFault(partition);
  await invokeOperations({ cluster, window: 'divided', homes, atOnce: true, forMs: 1, before: async () => {}, signal });
  await fault.heal(signal);
}

/** Whether a fast quorum is alive. If so, only collisions lead to recoveries. */
function livesFastQuorum({ system, plan, cluster }: PathMeasurement): boolean {
  const alive = cluster.nodes.filter((node) => !plan.killed.includes(node));
  return pathTest(system, 'fast')(nodeSetOf(alive, cluster.nodes));
}

/**
 * Collisions happen only in fast rounds. A leader leaves its fast round when too few nodes respond or too many operations collide. It is
 * then asked to open another one, if enough nodes are alive. Without a live fast quorum, every instance is recovered.
 */
async function openFastRound(
  { system, plan, cluster, signal }: PathMeasurement,
  alive: readonly string[],
): Promise<void> {
  const { leader } = plan;
  const canBegin = pathTest(system, 'leaderChange')(nodeSetOf(alive, cluster.nodes));
  if (!alive.includes(leader) || !canBegin || (await leadsRound(cluster, leader, 'fast'))) return;
  await steeringOf(cluster).beginRound(leader, 'fast');
  await waitOnClock(cluster.clock, () => leadsRound(cluster, leader, 'fast'), { timeoutMs: times.reopen, signal });
}

/**
 * Kills the leader and others, one more in total than a change of leaders survives, so that no node can become leader. Then one of
 * them is started again, and a node has to become leader.
 */
async function measureLeaderChange(measurement: PathMeasurement): Promise<PathResults> {
  const { system, plan, cluster, signal } = measurement;
  const kind = usesFastRounds(system) ? 'fast' : 'classic';
  await putLeaderInPlace(cluster, plan.leader, { kind, signal });
  const others = plan.killed.filter((node) => node !== plan.leader);
  const dead = [...plan.killed, plan.oneMore];
  await kill(measurement, others);
  const oneMore = await kill(measurement, [plan.oneMore]);
  if (plan.leader !== plan.oneMore) await kill(measurement, [plan.leader]);
  const kills = { what: 'kill', atNs: cluster.clock.nowNs() };
  await cluster.clock.sleep(times.drain, signal);
  const beyond = await lookForLeader(cluster, dead, kills, { timeoutMs: times.beyond, signal });
  const restart = { what: 'restart', atNs: cluster.clock.nowNs() };
  await oneMore?.heal(signal);
  await cluster.clock.sleep(times.start, signal);
  await steeringOf(cluster).letGo(); // the restarted node waits for requests
  const survived = await lookForLeader(cluster, plan.killed, restart, { timeoutMs: times.election, signal });
  return { survived, beyond };
}

/** Waits for a leader. The time is measured from the `last` action, because a leader may exist before the first poll. */
async function lookForLeader(
  cluster: Cluster,
  killed: readonly string[],
  last: Readonly<{ what: string; atNs: number }>,
  patience: Readonly<{ timeoutMs: number; signal: AbortSignal }>,
): Promise<PathResult> {
  const alive = cluster.nodes.filter((node) => !killed.includes(node));
  let leader: string | null = null;
  await waitOnClock(
    cluster.clock,
    async () => {
      leader = await leaderAmong(cluster, alive);
      return leader !== null;
    },
    patience,
  );
  const passedMs = Math.round((cluster.clock.nowNs() - last.atNs) / 1e6);
  const sentence = `${leader === null ? 'nobody' : String(leader)} leads within ${passedMs} ms of the ${last.what}`;
  return { killed, progresses: leader !== null, decided: null, invoked: null, sentence };
}

/** Null when `nodes` is empty. @throws OperatingError NODE_NOT_KILLED when one of them is still alive */
async function kill({ addFault, signal }: PathMeasurement, nodes: readonly string[]): Promise<ActiveFault | null> {
  if (nodes.length === 0) return null;
  const fault = await addFault({ kind: 'kill', nodes });
  const { effective, evidence } = await fault.probe(signal);
  if (!effective)
    throw new OperatingError('NODE_NOT_KILLED', `${namesInWords(nodes)} could not be killed: ${evidence}.`);
  return fault;
}
