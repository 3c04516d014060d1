/** The situations in which a node that breaks a rule of Paxos can do harm. All are pure, and false in doubt. */
import type { NamedQuorums } from '../quorum/named-quorums.ts';
import { areAll, common, except, meets, type Nodes } from './node-lists.ts';
import { type Attempt, isMinimal } from './seen-attempts.ts';

/** `isOrdered`: no message can overtake an earlier one between the same two nodes. */
export type Surroundings = Readonly<{ quorums: NamedQuorums; hasLeader: boolean; isOrdered: boolean }>;

/** An attempt, and those that follow it. */
export type Story = readonly [Attempt, ...Attempt[]];

/** Whether the situation begins with the first of these attempts. */
export type Situation = (attempts: Story, around: Surroundings) => boolean;

type Loss = 'restarted' | 'powerless';

/** A proposer that was overtaken asks for the vote of a node that has promised the higher round. */
export const lateProposal: Situation = ([old, newer, late]) =>
  isOvertaken(old, newer) && meets(newer.promisers, lateVoters(old, late));

/** The same, but the node has voted in the higher round without being asked for a promise. */
export const lateProposalToVoter: Situation = ([old, newer, late], { isOrdered }) => {
  if (isOrdered || !isOvertaken(old, newer) || newer.waves.some(({ lateTo }) => lateTo !== undefined)) return false;
  const prepared = [...newer.senders, ...newer.waves.slice(0, -1).flatMap(({ reached }) => reached)];
  return meets(except(newer.voters, prepared), lateVoters(old, late));
};

/** The only nodes that can refuse the next proposer have promised, have not voted, and restart. That proposer then has to try again. */
export function lostPromise(loss: Loss): Situation {
  return ([one, next], { hasLeader }) => {
    if (next === undefined || next.node === one.node || !isRefused(next, hasLeader)) return false;
    // The refusal shows that an attempt in doubt has got its promises.
    const promisers = one.promisers.length > 0 || hasLeader ? one.promisers : (one.waves.at(-2)?.heard ?? []);
    const voters = [...one.senders, ...(hasLeader ? one.waves : one.waves.slice(-1)).flatMap(({ reached }) => reached)];
    const witnesses = common([...next.senders, ...(next.waves[0]?.heard ?? [])], one.told);
    return areAll(witnesses, common(except(promisers, voters), next[loss]));
  };
}

/** The only nodes that can tell the next request of a successful write restart. */
export function lostVote(loss: Loss): Situation {
  return ([write, next]) => areAll(witnessesOf(write, next), next?.[loss] ?? []);
}

/** Those nodes lose their power just after their vote. */
export const powerAtAnswer: Situation = ([write, next], { hasLeader }) =>
  areAll(
    witnessesOf(write, next),
    (hasLeader ? write.waves : write.waves.slice(-1)).flatMap(({ failed = [] }) => failed),
  );

/** A proposer restarts after others have got its proposal, and then proposes another value. */
export function lostRound(loss: Loss): Situation {
  return ([one, next]) =>
    next?.node === one.node &&
    next[loss].includes(one.node) &&
    except(one.voters, next.restarted).length > 0 &&
    next.promisers.length > 0 &&
    next.request === 'write';
}

/** A node that has missed a successful write runs phase 1. */
export const unawareProposer: Situation = ([write, next]) =>
  witnessesOf(write, next).length > 0 &&
  next !== undefined &&
  next.promisers.length > 0 &&
  !meets(next.senders, write.knowing);

/** Only the last promise of a phase-1 quorum reports a successful write. */
export const lastPromiseMatters: Situation = ([write, next], { quorums }) =>
  witnessesOf(write, next).length > 0 &&
  next !== undefined &&
  next.promisers.length > 1 &&
  isMinimal(quorums, 'leader-change', next.promisers) &&
  !meets(next.promisers.slice(0, -1), write.knowing);

/** Only the last voter of a successful write can tell the next request of it. */
export const lastVoteMatters: Situation = ([write, next], { quorums }) =>
  write.voters.length > 1 &&
  !write.isFast &&
  isMinimal(quorums, 'classic', write.voters) &&
  areAll(witnessesOf(write, next), write.voters.slice(-1));

/** A phase-1 quorum reports a chosen value, and another value of a lower round. */
export const votesOfTwoRounds: Situation = ([old, newer, next], around) =>
  isOvertaken(old, newer) && areDifferent(old, newer, around) && hearsLoser(old.voters, newer, next, around);

/** A node begins a round without having heard of the round of another one, and both ask the same acceptor. */
export const unawareRivals: Situation = ([one, next], { hasLeader }) =>
  next?.resumes === null &&
  next.promisers.length > 0 &&
  !meets(next.senders, one.told) &&
  meets(one.promisers, next.promisers) &&
  (hasLeader || [one, next].some(({ request }) => request === 'write'));

/** A proposer has begun another request when it gets the answers that were held back in its last one. */
export const oldAnswers: Situation = ([one, ...later]) => {
  const next = later.find(({ node }) => node === one.node);
  const held = except(one.told, one.asked);
  return next?.resumes === null && meets(held, next.waves[0]?.lateFrom ?? []);
};

/** An answer arrives twice while its receiver waits for further ones. */
export const repeatedAnswer: Situation = ([{ senders, waves }], { quorums }) =>
  waves.some(({ copies = 0, heard, goesOn }) => {
    const isNeeded = (['leader-change', 'classic', 'fast'] as const).some((path) =>
      isMinimal(quorums, path, [...senders, ...heard]),
    );
    return goesOn && isNeeded && heard.length > 1 && copies >= heard.length;
  });

/** A write goes on after a read has found its value, and another write has replaced it. */
export const retriedWrite: Situation = ([write, read, ...later], around) => {
  const place = later.findIndex(
    ({ resumes, waves }) => resumes === write && waves.some(({ heard }) => heard.length > 0),
  );
  return findsOpenWrite(write, read, around) && place > 0 && later.slice(0, place).some(isWritten);
};

/** A node that has voted for a write that lost answers a read. */
export const loserIsRead: Situation = ([old, newer], around) =>
  isOvertaken(old, newer) &&
  (old.request === 'write' || (around.hasLeader && newer.request === 'write')) &&
  !meets(old.voters, newer.asked) &&
  meets(acceptors(old.voters, around), newer.readers);

/** A second value of a fast round reaches a node that has voted for the first. */
export const secondFastProposal: Situation = ([one, next], around) =>
  areColliding(one, next, around) && meets(one.told, next.waves[0]?.reached ?? []);

/** A learner hears the votes of a classic quorum in a fast round, while another value has votes too. A phase 1 follows. */
export const classicQuorumInFastRound: Situation = ([one, next, ...later], around) =>
  areColliding(one, next, around) &&
  later.some(({ promisers }) => promisers.length > 0) &&
  around.quorums.hold('classic', except([...next.senders, ...(next.waves[0]?.heard ?? [])], one.told));

/** A phase-1 quorum reports the value that a fast round has chosen, and another value of that round. */
export const splitVotes: Situation = ([one, next, last], around) => {
  if (!areColliding(one, next, around) || next.waves.length > 1) return false;
  const second = except(next.told, one.told);
  if (around.quorums.hold('fast', one.told)) return hearsLoser(second, one, last, around);
  return around.quorums.hold('fast', second) && hearsLoser(one.told, { ...next, told: second }, last, around);
};

/** A node that has missed a successful write gets a read. */
export const unawareReader: Situation = ([write, read]) =>
  isWritten(write) && read?.request === 'read' && read.resumes === null && !write.knowing.includes(read.node);

/** A read finds an unfinished write, and the next read asks none of its voters. */
export const unfinishedWriteIsRead: Situation = ([write, read, next], around) =>
  findsOpenWrite(write, read, around) &&
  next?.request === 'read' &&
  next.outcome === 'ok' &&
  !meets(next.asked, write.voters);

/** An old leader that has not heard of its successor gets a read, after that successor has written. */
export const deposedLeader: Situation = (attempts, around) =>
  attempts[0].promisers.length > 0 && attempts[1]?.hasLed === true && unawareReader(attempts, around);

function isWritten({ request, outcome, resumes }: Attempt): boolean {
  return request === 'write' && outcome === 'ok' && resumes === null;
}

/** The nodes from which a successful read can have learned of the write before it. A later write may cover a loss up. */
function witnessesOf(write: Attempt, next: Attempt | undefined): Nodes {
  if (!isWritten(write) || next?.outcome !== 'ok' || next.request !== 'read' || next.resumes !== null) return [];
  return common(next.promisers.length > 0 ? next.promisers : next.asked, write.knowing);
}

/** A request that succeeds after a phase 1 has a higher round than each one that has asked for votes before. */
function isOvertaken(old: Attempt, newer: Attempt | undefined): newer is Attempt {
  return (
    old.outcome === 'open' &&
    old.voters.length > 0 &&
    newer?.outcome === 'ok' &&
    newer.node !== old.node &&
    newer.promisers.length > 0
  );
}

function lateVoters(old: Attempt, late: Attempt | undefined): Nodes {
  return late?.resumes === old ? except(late.waves[0]?.reached ?? [], old.voters) : [];
}

/** After its first answers it gave up, or began again. With a leader, only an old one is known to have the lower round. */
function isRefused(
  { waves: [first, second], resumes, outcome, hasLed, promisers }: Attempt,
  hasLeader: boolean,
): boolean {
  if (resumes !== null) return first?.goesOn === true && (outcome === 'failed' || second !== undefined);
  if (hasLeader) return hasLed && promisers.length === 0 && (outcome === 'failed' || second !== undefined);
  return outcome === 'ok' && second?.trip === 0;
}

/** A leader that finds a vote in a log proposes it again, and puts its own request behind it. */
function areDifferent(old: Attempt, newer: Attempt, { hasLeader }: Surroundings): boolean {
  return meets(old.voters, newer.promisers)
    ? !hasLeader && newer.request === 'write'
    : [old, newer].some(({ request }) => request === 'write');
}

/** Two nodes propose in a fast round, and the second has not heard of the first. Without a leader, a read may propose nothing. */
function areColliding(one: Attempt, next: Attempt | undefined, { hasLeader }: Surroundings): next is Attempt {
  if (next === undefined || one.outcome !== 'open' || one.waves.length !== 1 || one.told.includes(next.node))
    return false;
  const both = [one, next];
  return (
    both.some(({ isFast }) => isFast) &&
    both.every(
      ({ resumes, restarted, promisers }) =>
        resumes === null && restarted.length === 0 && (!hasLeader || promisers.length === 0),
    ) &&
    both.filter(({ request }) => request === 'write').length >= (hasLeader ? 1 : 2)
  );
}

/** The proposer of the winner may know that its value is chosen, so that nothing is left to pick. */
function hearsLoser(losers: Nodes, winner: Attempt, next: Attempt | undefined, around: Surroundings): boolean {
  if (next?.outcome !== 'ok' || (around.hasLeader && meets(next.senders, winner.senders))) return false;
  return meets(acceptors(except(losers, winner.told), around), next.promisers);
}

function findsOpenWrite(write: Attempt, read: Attempt | undefined, around: Surroundings): boolean {
  return (
    write.request === 'write' &&
    write.outcome === 'open' &&
    read?.request === 'read' &&
    read.outcome === 'ok' &&
    meets(acceptors(write.voters, around), read.promisers)
  );
}

function acceptors(nodes: Nodes, { quorums }: Surroundings): Nodes {
  return nodes.filter((node) => quorums.isAcceptor(node));
}
