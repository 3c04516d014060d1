import { isDeepStrictEqual } from 'node:util';
import type { ReplicaDescription } from '#cluster-node';
import { type ExploreScope, isNarrow } from './explore-scope.ts';
import type { ExploredNode } from './explored-node.ts';
import { mayBegin } from './relevant-state.ts';

/**
 * True if `explored` can do everything after a crash that it could do before, so that the exploration can skip the crash. `before`
 * is the description of the node before the crash.
 *
 * The simple case is an equal description. Otherwise, consider a node that will start no more rounds and send no more
 * commands. Besides the values that it believes chosen, it loses only:
 * - its role as coordinator with the recoveries in it, its partial counts, and the fast round that it had opened. These
 *   only make it react to messages. Without the crash it could behave in the same way by not receiving those messages,
 *   since promises and votes for a 2a do not need them.
 * - its hints about where to continue, which are lower after a crash. They affect votes in a later fast round, and
 *   proposals and ANY messages of this node. So there must be no second fast round, and the node must have nothing more
 *   to send. In the only instance it votes at most once per round anyway.
 *
 * A node that would propose a losing command again is an exception. Its vote in instance 2 is outside the scope, so it can learn the
 * decision only after a crash.
 */
export function isHarmlessCrash(scope: ExploreScope, explored: ExploredNode, before: ReplicaDescription): boolean {
  const after = explored.describe();
  if (isDeepStrictEqual(after, before)) return true;
  const isFastOnce = scope.rounds.filter(({ kind }) => kind === 'fast').length <= 1;
  if (!isNarrow(scope) || !isFastOnce || !isPassive(scope, explored, after)) return false;
  const mayProposeAgain = explored.hasIssuedCommand || before.coordinator.mode !== 'idle';
  if (mayProposeAgain && before.learner.chosen.length === 0) return false;
  return isDeepStrictEqual(after.learner.chosen, before.learner.chosen);
}

/**
 * True if `crashed`, which crashed during an event, has the same disk as `finished`, which handled the whole event. A crash right
 * after the event then leads to the same state. It only adds messages, which may be lost anyway.
 */
export function isLikeCrashAfter(scope: ExploreScope, crashed: ExploredNode, finished: ExploredNode): boolean {
  if (!isNarrow(scope) || crashed.violation !== null) return false;
  return (
    isDeepStrictEqual(crashed.votes, finished.votes) &&
    isDeepStrictEqual(crashed.describe(), finished.describeRestarted())
  );
}

function isPassive(scope: ExploreScope, explored: ExploredNode, described: ReplicaDescription): boolean {
  const asks = scope.homes.includes(explored.node) && !explored.hasIssuedCommand;
  return !mayBegin(scope, explored, described) && !asks;
}
