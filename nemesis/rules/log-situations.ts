/** The situations of a log, and of proposals that come after a choice. All are pure, and false in doubt. */
import { common, except, meets } from './node-lists.ts';
import type { Attempt } from './seen-attempts.ts';
import type { Situation, Surroundings } from './situations.ts';

/** A fast round has chosen a write. Another value of that round then reaches one of its voters, which a later phase 1 asks. */
export function lateFastProposal(afterRestart: boolean): Situation {
  return ([write, late, ...later], around) => {
    if (!write.isFast || write.outcome !== 'ok' || late === undefined || !isFastRival(late, write, around))
      return false;
    const reached = common(late.waves[0]?.reached ?? [], write.voters);
    const voters = afterRestart ? common(reached, late.restarted) : reached;
    return [late, ...later].some(({ promisers }) => meets(promisers, voters));
  };
}

/** The same, and that phase 1 also asks the node that has proposed the other value. */
export const lateSplitVotes: Situation = (attempts, around) => {
  const [write, late, next] = attempts;
  if (late === undefined || next?.outcome !== 'ok' || !lateFastProposal(false)(attempts, around)) return false;
  return next.promisers.includes(late.node) && !meets(next.promisers, write.senders);
};

/** An old leader asks for the vote of a node that has only promised the round of its successor. */
export const proposalOfOldLeader: Situation = ([successor, old]) =>
  old?.hasLed === true &&
  old.node !== successor.node &&
  old.promisers.length === 0 &&
  old.request === 'write' &&
  meets(except(successor.promisers, successor.knowing), old.waves[0]?.reached ?? []);

/** A candidate gets the promises for an earlier attempt, after its promisers have voted for a successful write. */
export const oldPromises: Situation = ([write, next]) =>
  write.request === 'write' && write.outcome === 'ok' && meets(next?.latePromisers ?? [], write.voters);

/** A follower lacks a vote in a fast round, asks again, and is answered again. A leader's further waves may be only heartbeats. */
export const repeatedFastVote: Situation = ([{ request, hasLed, senders, asked, waves }], { quorums, hasLeader }) => {
  const [first, second] = waves;
  if (!hasLeader || hasLed || request !== 'write' || senders.length > 1 || first?.goesOn !== false) return false;
  return quorums.has('fast') && !quorums.hold('fast', asked) && common(first.heard, second?.heard ?? []).length > 1;
};

/** A phase-1 quorum has a vote for a chosen value, from a node that has none for the instance before it. */
export const voteBehindHole: Situation = ([first, write, next], around) =>
  isBehindHole(first, write, around) &&
  next?.outcome === 'ok' &&
  meets(next.promisers, write.asked) &&
  !next.promisers.includes(write.node);

/** The same, and no node of the quorum has a vote for that instance. */
export const holeInQuorum: Situation = (attempts, around) =>
  voteBehindHole(attempts, around) && !meets(attempts[2]?.promisers ?? [], attempts[0].knowing);

/** A voter of a successful write gets a read chosen in the next instance, and has not been told that the write is chosen. */
export const readBehindHole: Situation = ([write, read], { quorums, hasLeader }) =>
  hasLeader &&
  write.isFast &&
  write.request === 'write' &&
  read?.request === 'read' &&
  read.resumes === null &&
  read.promisers.length === 0 &&
  read.waves.length === 1 &&
  write.voters.includes(read.node) &&
  quorums.hold('fast', read.asked) &&
  !meets(read.asked, write.senders);

/** The hole shows in that the write has the answers of a whole quorum, and still cannot be applied. */
function isBehindHole(first: Attempt, write: Attempt | undefined, around: Surroundings): write is Attempt {
  const { quorums, hasLeader } = around;
  return (
    hasLeader &&
    first.outcome === 'open' &&
    write?.request === 'write' &&
    write.outcome === 'open' &&
    write.resumes === null &&
    write.promisers.length === 0 &&
    first.knowing.includes(write.node) &&
    quorums.hold(quorums.has('fast') ? 'fast' : 'classic', write.asked) &&
    !meets(except(write.asked, write.senders), first.knowing)
  );
}

/** A restart may have lost the messages of an open request. Without a leader, a read may propose nothing. */
function isFastRival(late: Attempt, write: Attempt, { hasLeader }: Surroundings): boolean {
  if (write.knowing.includes(late.node) || (late.resumes !== null && late.restarted.length > 0)) return false;
  if (!hasLeader) return late.request === 'write';
  return late.promisers.length === 0 && (late.isFast || late.hasLed || late.resumes !== null);
}
