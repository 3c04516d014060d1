import { type Ballot, claimsWhere, type PickClaim, type VoteIndex } from '#checker';
import { counted } from '#foundation';
import { nodeSetSize } from '#quorums';
import type { CountedRun } from './claimed-run.ts';
import { claimsAbout, type SomeClaims } from './claims-about.ts';
import type { Preparation } from './preparations.ts';

/** The picks in which a wrong rule would have overwritten a chosen value. They are `contestedPicks` among the facts in `results.json`. */
export type ContestedPicks = Readonly<{
  /** A chosen value was reported beside another one from a lower round. */
  ofRounds: number;
  /** Those of them in which a value of lower rounds had more reports than the chosen one. */
  olderInMajority: number;
  /** The votes of a fast round were split, and the chosen value had as few reports as it can have. */
  splitVotes: number;
  /**
   * Most leaders count their own vote first, so it tells the order. These are the picks of `ofRounds` whose leader had an older vote, or the
   * chosen one, and those of `splitVotes` whose leader had a losing vote. None counts if the claims do not show the leader.
   */
  olderFirst: number;
  chosenFirst: number;
  dissentFirst: number;
}>;

export const noContestedPicks: ContestedPicks = {
  ofRounds: 0,
  olderInMajority: 0,
  splitVotes: 0,
  olderFirst: 0,
  chosenFirst: 0,
  dissentFirst: 0,
};

export const pickKinds: readonly (keyof ContestedPicks)[] = Object.keys(noContestedPicks) as (keyof ContestedPicks)[];

/** A pick, and the phase 1 that its reports came from. */
export type LoggedPick = PickClaim & Pick<Preparation, 'from' | 'election'>;

/** A ballot, and the reporters whose last vote it has. */
type Report = Readonly<{ ballot: Ballot; by: number }>;

/**
 * Counts the picks for which a phase-1 quorum reported a chosen value and another one. A pick does not count if the reporters are not known
 * exactly, or if one of them had learned the result, because then the leader may not have looked at the votes. The
 * proposer of a register always looks at them. Pure.
 */
export function countContestedPicks(run: CountedRun, votes: VoteIndex, picks: Iterable<LoggedPick>): ContestedPicks {
  const counts = { ...noContestedPicks };
  if (votes.unread !== 0 || run.ambiguity !== null) return counts;
  const everybody = votes.nodes.setOf(run.nodes);
  const { areRegisters = false } = run;
  const leaders = leadersOf(run);
  // The rule has nothing to choose in an instance with one ballot.
  const open = claimsWhere(picks, ({ instance }) => votes.ballots(instance).length > 1);
  const contested = open.flatMap((pick) => {
    const reporters = votes.nodes.setOf(pick.reporters);
    const reports = lastVotes(votes.ballots(pick.instance), reporters, pick.round);
    const chosen = chosenValue(pick, votes, areRegisters);
    const rivals = reports.filter(({ ballot }) => ballot.value !== chosen);
    const newest = reports.find(({ ballot }) => ballot.value === chosen);
    if (newest === undefined || rivals.length === 0) return [];
    return { pick, reporters, reports, rivals, newest };
  });
  const claims = claimsAbout(run, new Set(contested.map(({ pick }) => pick.instance)));
  for (const { pick, reporters, reports, rivals, newest } of contested) {
    const { election } = pick;
    const isExact = election !== undefined || isMinimal(reporters, reporters, (set) => run.family.isPhase1(set));
    if (!isExact || (!areRegisters && pick.reporters.some((node) => knowsResult(claims, node, pick)))) continue;
    const older = rivals.filter(({ ballot }) => ballot.round < newest.ballot.round);
    const leader = votes.nodes.setOf(election === undefined ? (leaders.get(pick.round) ?? []) : [election.node]);
    const isLeaderIn = (some: readonly Report[]): boolean => some.some(({ by }) => (by & leader) !== 0);
    const isSplit =
      newest.ballot.roundKind === 'fast' &&
      rivals.some(({ ballot }) => ballot.round === newest.ballot.round) &&
      isMinimal(newest.by | (everybody & ~reporters), newest.by, (set) => run.family.isFast(set));
    const is: Record<keyof ContestedPicks, boolean> = {
      ofRounds: older.length > 0,
      olderInMajority: older.some(
        ({ ballot }) => reportsOf(ballot.value, older) > reportsOf(newest.ballot.value, reports),
      ),
      splitVotes: isSplit,
      olderFirst: isLeaderIn(older),
      chosenFirst: older.length > 0 && isLeaderIn([newest]),
      dissentFirst: isSplit && isLeaderIn(rivals),
    };
    for (const kind of pickKinds) counts[kind] += Number(is[kind]);
  }
  return counts;
}

/** For example `12 contested picks: 8 between rounds (4 with the older value in the majority), 4 of split votes`. */
export function contestedText({ ofRounds, olderInMajority, splitVotes }: ContestedPicks): string {
  const parts = [
    ...(ofRounds === 0 ? [] : [`${ofRounds} between rounds (${olderInMajority} with the older value in the majority)`]),
    ...(splitVotes === 0 ? [] : [`${splitVotes} between the split votes of a fast round`]),
  ];
  return `${counted(ofRounds + splitVotes, 'contested pick')}${parts.length === 0 ? '' : `: ${parts.join(', and ')}`}`;
}

/** For each round, the only node that counted its votes, or nobody. It is the leader, unless an election names another. */
function leadersOf({ traces }: CountedRun): ReadonlyMap<number, readonly string[]> {
  const leaders = new Map<number, readonly string[]>();
  for (const { node, events } of traces) {
    const rounds = new Set<number>();
    for (const event of events) if (event.kind === 'decided') rounds.add(event.round);
    for (const round of rounds) leaders.set(round, leaders.has(round) ? [] : [node]);
  }
  return leaders;
}

/** The last vote of each reporter before `round`; the highest round first. */
function lastVotes(ballots: readonly Ballot[], reporters: number, round: number): readonly Report[] {
  let left = reporters;
  return ballots
    .filter((ballot) => ballot.round < round)
    .toSorted((one, other) => other.round - one.round)
    .flatMap((ballot) => {
      const by = ballot.voters & left;
      left &= ~by;
      return by === 0 ? [] : [{ ballot, by }];
    });
}

/** In a register, only the last chosen value counts. */
function chosenValue({ instance, round }: PickClaim, votes: VoteIndex, isRegister: boolean): string | undefined {
  const chosen = votes
    .ballots(instance)
    .filter((ballot) => ballot.round < round && votes.isQuorum(ballot, ballot.voters));
  return (isRegister ? chosen.toSorted((one, other) => other.round - one.round) : chosen)[0]?.value;
}

function reportsOf(value: string, reports: readonly Report[]): number {
  return reports.reduce((sum, { ballot, by }) => sum + (ballot.value === value ? nodeSetSize(by) : 0), 0);
}

/** Whether the node has logged a choice for the instance before it promised the round. */
function knowsResult({ journals, traces }: SomeClaims, node: string, { instance, round, from }: LoggedPick): boolean {
  const events = traces.find((trace) => trace.node === node)?.events ?? [];
  if (events.some((event) => event.kind === 'decided' && event.instance === instance && event.round < round))
    return true;
  const records = journals.flatMap((journal) => (journal.node === node ? journal.records : []));
  const learned = records.findIndex((record) => record.kind === 'chosen' && record.instance === instance);
  // Without a leader, other instances have rounds with the same number.
  const joined = records.findIndex(
    (record) =>
      'round' in record &&
      from <= record.round &&
      record.round <= round &&
      (record.kind === 'promise' || record.instance === instance),
  );
  return learned !== -1 && (joined === -1 || learned < joined);
}

/** Whether `set` is a quorum, and stops being one if any one of `members` is removed. */
function isMinimal(set: number, members: number, isQuorum: (set: number) => boolean): boolean {
  for (let left = members; left !== 0; left &= left - 1) if (isQuorum(set & ~(left & -left))) return false;
  return isQuorum(set);
}
