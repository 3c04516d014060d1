import type { RoundKind } from '#cluster-node';
import { invariant, OperatingError } from '#foundation';
import { waitOnClock } from '#harness/cluster';
import type { Cluster, Steering } from '#interfaces';

const patienceMs = 10_000;
const statusTimeoutMs = 1_000;

/**
 * Makes `leader` the leader of an open round of this kind, and then ends the steering. The cluster has to be steered.
 * @throws OperatingError LEADER_NOT_IN_PLACE
 */
export async function putLeaderInPlace(
  cluster: Cluster,
  leader: string,
  { kind, signal }: Readonly<{ kind: RoundKind; signal: AbortSignal }>,
): Promise<void> {
  const steering = steeringOf(cluster);
  const patience = { timeoutMs: patienceMs, signal };
  await steering.beginRound(leader, kind);
  const elected = await waitOnClock(
    cluster.clock,
    async () => {
      steering.gate.release(() => true);
      return (await cluster.status(leader, statusTimeoutMs))?.leads === true;
    },
    patience,
  );
  if (elected) {
    await steering.letGo();
    if (await waitOnClock(cluster.clock, () => leadsRound(cluster, leader, kind), patience)) return;
  }
  throw notInPlace(leader, kind);
}

function notInPlace(leader: string, kind: RoundKind): OperatingError {
  return new OperatingError(
    'LEADER_NOT_IN_PLACE',
    `${leader} does not lead a ${kind} round after ${patienceMs} ms. Try again on a less busy machine.`,
  );
}

/** Whether `node` reports that it leads a round of this kind. */
async function leadsRound(cluster: Cluster, node: string, kind: RoundKind): Promise<boolean> {
  const status = await cluster.status(node, statusTimeoutMs);
  return status?.leads === true && status.round?.kind === kind;
}

/** The first of `nodes` that reports that it is the leader; null if none does. */
export async function leaderAmong(cluster: Cluster, nodes: readonly string[]): Promise<string | null> {
  const reports = await Promise.all(nodes.map((node) => cluster.status(node, statusTimeoutMs)));
  return reports.find((report) => report?.leads === true)?.node ?? null;
}

/** @throws InvariantViolation when the cluster is not steered */
function steeringOf({ steering }: Cluster): Steering {
  invariant(steering !== undefined && steering !== null, 'choosing the leader needs a steered cluster');
  return steering;
}
