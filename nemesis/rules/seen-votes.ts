/** What the elections of scenes show about the count of votes. No message is read, so it is told from the round trips. All is pure. */
import type { NamedQuorums } from '../quorum/named-quorums.ts';
import type { PlayedScene, PlayedWave } from '../scenes/scene.ts';
import { meets, type Nodes } from './node-lists.ts';

export type SeenVotes = Readonly<{
  wins: readonly SeenWin[];
  /** What nodes did with a write of their old leader after they had got the first requests of a candidate. */
  oldWrites: readonly ('accepted' | 'refused')[];
}>;

/** An election that a candidate has won while each of its messages was steered. */
export type SeenWin = Readonly<{
  /** The winner, and then the nodes that have answered its last requests. */
  answered: Nodes;
  /** Whether those are no phase-1 quorum. */
  isShort: boolean;
  /** The number of its round trips that a phase-1 quorum has answered. */
  fullTrips: number;
}>;

/** A timer can split a round trip, and a leader can lose its lease. So an explanation has to be seen so much more often than its opposite. */
const explanationFactor = 3;

export function seenVotes(played: PlayedScene, quorums: NamedQuorums): SeenVotes {
  return { wins: winsIn(played, quorums), oldWrites: oldWritesIn(played) };
}

export function joinedVotes(all: readonly SeenVotes[]): SeenVotes {
  return { wins: all.flatMap(({ wins }) => wins), oldWrites: all.flatMap(({ oldWrites }) => oldWrites) };
}

/** The suspect wins, unless other scenes show that they are chance, or that the vote comes before the last round trip. */
export function unexplainedWins(votes: SeenVotes): readonly SeenWin[] {
  const suspect = votes.wins.filter(isSuspect);
  const isChance = votes.wins.length - suspect.length >= explanationFactor * suspect.length;
  return isChance || firstTripBinds(votes) ? [] : suspect;
}

/** Whether the first round trip of a candidate may be a pre-vote. It may, until scenes show that it is the vote. */
export function mayPreVote(votes: SeenVotes): boolean {
  const atOnce = votes.wins.filter(({ fullTrips, isShort }) => fullTrips + Number(isShort) === 1);
  return 2 * atOnce.length <= votes.wins.length && !firstTripBinds(votes);
}

/**
 * The waves of a candidate, by round trip. A receipt or a timer may end a wave early, so a round trip lasts until a phase-1 quorum has
 * answered. The last one has the remaining waves, and may be empty.
 */
export function roundTrips(
  node: string,
  waves: readonly PlayedWave[],
  quorums: NamedQuorums,
): readonly (readonly PlayedWave[])[] {
  const end = waves.findIndex((_, last) =>
    quorums.hold('leader-change', [node, ...answeredIn(waves.slice(0, last + 1))]),
  );
  return end < 0 ? [waves] : [waves.slice(0, end + 1), ...roundTrips(node, waves.slice(end + 1), quorums)];
}

export function answeredIn(waves: readonly PlayedWave[]): Nodes {
  return [...new Set(waves.flatMap(({ lateFrom = [], heard }) => [...lateFrom, ...heard]))];
}

/** Whether too few nodes may have elected the winner. After two full round trips, it has had its pre-vote and its vote. */
export function isSuspect({ isShort, fullTrips }: SeenWin): boolean {
  return isShort && fullTrips < 2;
}

/** A node that has voted refuses the old leader, and one that has only given a pre-vote does not. */
function firstTripBinds({ oldWrites }: SeenVotes): boolean {
  const refusals = oldWrites.filter((end) => end === 'refused').length;
  return refusals >= explanationFactor * Math.max(1, oldWrites.length - refusals);
}

/** A node that led before any answer arrived has won earlier, and so does not count. */
function winsIn({ scene, steps }: PlayedScene, quorums: NamedQuorums): readonly SeenWin[] {
  const earlier = new Map<string, readonly PlayedWave[]>();
  return steps.flatMap(({ outcome, waves = [], hasTalked }, place) => {
    const step = scene.steps[place];
    if (step?.kind !== 'turn' || step.request !== 'lead') return [];
    const all = [...(earlier.get(step.node) ?? []), ...waves];
    earlier.set(step.node, outcome === 'open' ? all : []);
    if (outcome !== 'ok' || hasTalked === true || answeredIn(waves).length === 0) return [];
    const trips = roundTrips(step.node, all, quorums).map((trip) => [step.node, ...answeredIn(trip)]);
    const answered = trips.findLast(({ length }) => length > 1) ?? [];
    return { answered, isShort: !quorums.hold('leader-change', answered), fullTrips: trips.length - 1 };
  });
}

/** It looks for the steps of `writeBeforeVote`. A leader that has given up before them shows nothing. */
function oldWritesIn({ scene, steps }: PlayedScene): SeenVotes['oldWrites'] {
  return steps.flatMap(({ isLed }, place) => {
    const [request, write, turn] = [steps[place + 1], steps[place + 2], scene.steps[place + 2]];
    if (isLed !== true || write === undefined || turn?.kind !== 'turn' || turn.request !== 'write') return [];
    const reached = request?.waves?.flatMap((wave) => wave.reached) ?? [];
    if (!meets(reached, [turn.node, ...answeredIn(write.waves ?? [])])) return [];
    return write.outcome === 'ok' ? 'accepted' : 'refused';
  });
}
