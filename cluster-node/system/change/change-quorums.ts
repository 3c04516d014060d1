import { isDeepStrictEqual } from 'node:util';
import { type VerdictKind } from '#checker';
import { UsageError, waitUntil } from '#foundation';
import { type KnownQuorums, type QuorumNode } from '#interfaces';
import { nodeNames, type QuorumSystem, quorumObjection, systemJson, systemText } from '#quorums';
import { runningCluster } from './running-cluster.ts';

/** The output of `quorum change --json`. */
export type ChangeResults = Readonly<{
  version: 1;
  from: object;
  to: object;
  /** The number of quorum changes in the cluster, including this one. */
  number: number;
  /** The time from the request until a node led with the new quorums. */
  inForceAfterMs: number;
  /** The time until the old quorums were no longer needed. */
  settledAfterMs: number;
}>;

const answerTimeoutMs = 2_000;
/** Longer than a node waits for the log. */
const requestTimeoutMs = 35_000;
const settledTimeoutMs = 60_000;

/** `invalid`: the change was refused. `unknown`: it may or may not have happened, or is not complete. Both have no results. */
export type QuorumChangeOutcome = Readonly<{ verdict: VerdictKind; sentence: string; results?: ChangeResults }>;

/** Changes the quorums of the cluster that `runningCluster` finds, and waits until the change is complete. @throws UsageError */
export async function changeQuorums(
  to: QuorumSystem,
  options: Readonly<{ node?: string; store: string; say: (line: string) => void }>,
): Promise<QuorumChangeOutcome> {
  const objection = quorumObjection(to);
  if (objection !== null) return { verdict: 'invalid', sentence: `the ${objection}` };
  const { name, nodes } = await runningCluster(options.node, options.store);
  const [node] = nodes;
  const before = (await node?.known(answerTimeoutMs)) ?? null;
  if (node === undefined || before === null) throw new UsageError(`${name} no longer responds.`);
  refuseOtherNodes(to, before.system);
  if (before.isSettled && isDeepStrictEqual(to, before.system)) {
    const results = resultsOf(before, { to, number: before.number, inForceAfterMs: 0, settledAfterMs: 0 });
    return { verdict: 'valid', results, sentence: `The quorums are already ${systemText(to)}.` };
  }
  options.say(`changing the quorums of ${name} ...`);

  const startMs = performance.now();
  const change = await node.change(to, requestTimeoutMs);
  if (change.kind !== 'changed') {
    const { kind, reason } = change;
    return kind === 'refused'
      ? { verdict: 'invalid', sentence: `the cluster refused the change: ${reason}.` }
      : { verdict: 'unknown', sentence: `the quorums may or may not have changed: ${reason}.` };
  }
  const { number } = change;
  // a node that does not lead sees only that the change is complete
  const isInForce = ({ numberInUse, leads, isSettled }: KnownQuorums): boolean =>
    numberInUse >= number && (leads || isSettled);
  const inForceAfterMs = await elapsedUntil(nodes, startMs, isInForce);
  const settledAfterMs = await elapsedUntil(nodes, startMs, (known) => known.number >= number && known.isSettled);
  if (inForceAfterMs === null || settledAfterMs === null) {
    const sentence = `the change was decided, but it is not complete after ${settledTimeoutMs / 1000} s: too few nodes are up.`;
    return { verdict: 'unknown', sentence };
  }
  return {
    verdict: 'valid',
    results: resultsOf(before, { to, number, inForceAfterMs, settledAfterMs }),
    sentence: `Changed the quorums from ${systemText(before.system)} to ${systemText(to)}.\nThey took effect after ${inForceAfterMs} ms, and the change was complete after ${settledAfterMs} ms.`,
  };
}

function resultsOf(
  { system: from }: KnownQuorums,
  { to, ...rest }: Omit<ChangeResults, 'version' | 'from' | 'to'> & Readonly<{ to: QuorumSystem }>,
): ChangeResults {
  return { version: 1, from: systemJson(from), to: systemJson(to), ...rest };
}

/** @throws UsageError unless both systems have the same nodes. Plain sizes fit any cluster with that number of nodes. */
function refuseOtherNodes(to: QuorumSystem, from: QuorumSystem): void {
  const wanted = nodeNames(to);
  const present = nodeNames(from);
  if (wanted.length !== present.length) {
    throw new UsageError(`${systemText(to)} has ${wanted.length} nodes, but the cluster has ${present.length}.`);
  }
}

/** Whole milliseconds from `startMs` until `isTrue` holds for some node; null on timeout. */
async function elapsedUntil(
  nodes: readonly QuorumNode[],
  startMs: number,
  isTrue: (known: KnownQuorums) => boolean,
): Promise<number | null> {
  const look = async (): Promise<boolean> => {
    const answers = await Promise.all(nodes.map((node) => node.known(answerTimeoutMs)));
    return answers.some((known) => known !== null && isTrue(known));
  };
  const isReached = await waitUntil(look, { timeoutMs: settledTimeoutMs, everyMs: 5 });
  return isReached ? Math.round(performance.now() - startMs) : null;
}
