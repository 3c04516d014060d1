import { type ReplicaDescription, roundNumber, roundOwner } from '#cluster-node';
import { type ExploreScope, isNarrow } from './explore-scope.ts';
import type { ExploredNode } from './explored-node.ts';

/** The only instance in a narrow scope. */
const first = 1;

/**
 * The part of a node's state that its future depends on. Nodes for which it is equal are treated as one.
 *
 * In general this is everything that `Replica.describe` returns. In a narrow scope it is less, because nodes vote only
 * in instance 1 and every sent message may arrive again. These parts are left out:
 * - The state of a classic coordinator that has sent its 2a in instance 1, or knows that the instance is decided:
 *   everything that it would still do concerns higher instances.
 * - A fast round of another node that this node has opened without voting in it. ANY can arrive again, right before the
 *   proposal, command or recovery that needs the open round (`grouped-deliveries.ts`). The open round of an active
 *   coordinator is kept, since it prevents the coordinator from proposing. After a vote it matters whether the acceptor
 *   remembers the value that it voted for.
 * - The rounds that it has seen, except whether they prevent its own next round. Its reaction to rounds of other nodes
 *   depends on its promise.
 * - Where to continue after instance 1, the commands that its clients wait for, and executed commands, which follow
 *   from the chosen values.
 */
export function relevantState(scope: ExploreScope, explored: ExploredNode, described: ReplicaDescription): unknown {
  if (!isNarrow(scope)) return described;
  const { acceptor, learner, office } = described;
  const coordination = coordinatorState(described);
  const begins = mayBegin(scope, explored, described);
  return [
    learner.chosen,
    learner.tallies,
    Math.min(learner.highestSeen, first),
    acceptor.promised,
    acceptor.highestPromised,
    acceptor.instances.filter(([instance]) => instance === first),
    openRound(acceptor, explored.node, coordination !== null),
    Math.min(acceptor.cursor, first + 1),
    coordination,
    begins && scope.numbers === null ? roundNumber(office.highestRound) : begins,
  ];
}

/** The relevant state after a crash. null: the node cannot crash any more. */
export function stateAfterCrash(scope: ExploreScope, explored: ExploredNode): unknown {
  if (!isNarrow(scope)) return explored.describeDisk();
  return explored.crashes < scope.crashes ? relevantState(scope, explored, explored.describeRestarted()) : null;
}

/** False if all planned rounds of the node have started, or if it has seen a higher round than its next one. */
export function mayBegin(scope: ExploreScope, explored: ExploredNode, { office }: ReplicaDescription): boolean {
  if (scope.rounds.filter(({ node }) => node === explored.node).length <= explored.roundsBegun) return false;
  const number = nextNumber(scope, explored);
  return number === null || roundNumber(office.highestRound) < number;
}

/** The number of its next round. null: not fixed in advance. */
export function nextNumber(
  { rounds, numbers }: ExploreScope,
  { node, roundsBegun }: Readonly<{ node: number; roundsBegun: number }>,
): number | null {
  const own = rounds.flatMap((round, index) => (round.node === node ? [numbers?.[index] ?? null] : []));
  return own[roundsBegun] ?? null;
}

function coordinatorState({ coordinator }: ReplicaDescription): unknown {
  const { mode, round, next, reports, recovers, rest } = coordinator;
  if (mode === 'idle' || (mode === 'classic' && next > first)) return null;
  return [mode, round, Math.min(next, first + 1), reports, recovers, rest];
}

function openRound({ open, instances }: ReplicaDescription['acceptor'], self: number, isKept: boolean): unknown {
  if (open === null) return null;
  const [, state] = instances.find(([instance]) => instance === first) ?? [];
  if (state?.vote?.round === open.round) return 'voted';
  if (!isKept && roundOwner(open.round) !== self) return null;
  return (state?.promised ?? 0) > open.round || open.from > first ? 'of no use here' : open;
}
