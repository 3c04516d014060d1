import {
  type Ballot,
  countTightEvents,
  type JournalClaim,
  type PickClaim,
  type RoundKind,
  type TimedClaim,
  VoteIndex,
} from '#checker';
import type { CountedRun } from './claimed-run.ts';
import { type ContestedPicks, countContestedPicks, type LoggedPick } from './contested-picks.ts';
import { type PreparationFinder, preparationFinder } from './preparations.ts';

/** The facts that the claims of a run show. They are `claims` among the facts in `results.json`. */
export type ClaimFacts = Readonly<{
  promises: number;
  votes: number;
  choices: number;
  /** The instances in which a quorum of a classic round, or of a fast round, voted for one value. */
  decided: Readonly<{ classic: number; fast: number }>;
  /** The instances that a node counted as chosen in a fast round; without choices that name their voters, `decided.fast`. */
  fastChoices: number;
  /** The classic rounds with votes, counted once in each instance, and how often phase 1 was run. A leader runs it once for all instances. */
  ballots: number;
  preparations: number;
  /** The distinct rounds in which a value was chosen. */
  decidingRounds: number;
  /** How often a value was chosen in a later round than before: `decidingRounds` minus 1. A leader may follow itself. */
  leaderChanges: number;
  /** The fewest voters that a choice or an election counted; null: none names its voters. */
  votersMin: Readonly<Record<'phase1' | 'classic' | 'fast', number | null>>;
  /** Two lines whose rounds do not fit together, as a part of a sentence. Absent: the claims fit. */
  misfit?: string;
}>;

const roundKinds: readonly RoundKind[] = ['classic', 'fast'];

/** The facts that any system has if it logs its votes. */
export type VoteFacts = Readonly<{ claims: ClaimFacts; contestedPicks: ContestedPicks }>;

/** Counts the claims of a run, its tight events and its contested picks. Pure. */
export function claimFacts(run: CountedRun): VoteFacts & Readonly<{ tight: ClaimFacts['decided'] }> {
  const { claims, contestedPicks, timed } = countClaims(run);
  return { claims, contestedPicks, tight: countTightEvents({ ...run, familyOf: () => run.family, timed: timed() }) };
}

/** The same without the tight events, for nodes whose traces have times. Pure. */
export function voteFacts(run: CountedRun): VoteFacts {
  const { claims, contestedPicks } = countClaims(run);
  return { claims, contestedPicks };
}

function countClaims(run: CountedRun): VoteFacts & Readonly<{ timed(): readonly TimedClaim[] }> {
  const votes = new VoteIndex({ ...run, family: run.permitted });
  const decidedIn = { classic: 0, fast: 0 };
  const chosenRounds = new Set<number>();
  for (const instance of votes.instances) {
    const chosen = chosenIn(votes, instance);
    for (const { round } of chosen) chosenRounds.add(round);
    for (const kind of roundKinds) if (chosen.some(({ roundKind }) => roundKind === kind)) decidedIn[kind] += 1;
  }
  const records = recordCounts(run);
  const counted = countedDecisions(run);
  const decidingRounds = chosenRounds.size;
  const preparationOf = preparationFinder(run);
  const claims = {
    promises: records.promise + records['promise-instance'],
    votes: records.vote,
    choices: records.chosen + counted.count,
    decided: decidedIn,
    fastChoices: counted.count === 0 ? decidedIn.fast : counted.fastInstances,
    ...phaseCounts(votes, preparationOf),
    decidingRounds,
    leaderChanges: Math.max(0, decidingRounds - 1),
    votersMin: { phase1: run.elections.reduce(fewerVoters, null), ...counted.votersMin },
    ...(run.misfit !== null && { misfit: run.misfit }),
  };
  return {
    claims,
    contestedPicks: countContestedPicks(run, votes, loggedPicks(votes, preparationOf)),
    timed: () => timedClaims(votes, [...loggedPicks(votes, preparationOf)]),
  };
}

function chosenIn(votes: VoteIndex, instance: number): readonly Ballot[] {
  return votes.ballots(instance).filter((ballot) => votes.isQuorum(ballot, ballot.voters));
}

function recordCounts({ journals }: CountedRun): Readonly<Record<JournalClaim['kind'], number>> {
  const counts = { start: 0, promise: 0, 'promise-instance': 0, vote: 0, chosen: 0 };
  for (const { records } of journals) for (const { kind } of records) counts[kind] += 1;
  return counts;
}

/** Sums up the decisions that name their voters. */
function countedDecisions({
  traces,
}: CountedRun): Readonly<{ count: number; fastInstances: number; votersMin: Record<RoundKind, number | null> }> {
  const votersMin: Record<RoundKind, number | null> = { classic: null, fast: null };
  const fastInstances = new Set<number>();
  let count = 0;
  for (const { events } of traces) {
    for (const event of events) {
      if (event.kind !== 'decided') continue;
      count += 1;
      votersMin[event.roundKind] = fewerVoters(votersMin[event.roundKind], event);
      if (event.roundKind === 'fast') fastInstances.add(event.instance);
    }
  }
  return { count, fastInstances: fastInstances.size, votersMin };
}

/** Promises that no vote has followed do not count, because a proposer without a quorum asks for many. */
function phaseCounts(votes: VoteIndex, preparationOf: PreparationFinder): Pick<ClaimFacts, 'ballots' | 'preparations'> {
  const [ballots, preparations] = [new Set<string>(), new Set<string>()];
  for (const instance of votes.instances) {
    for (const { round } of votes.ballots(instance).filter(({ roundKind }) => roundKind === 'classic')) {
      ballots.add(`${round} ${instance}`);
      const { from, isCommon = false, promisers = [] } = preparationOf({ round, instance }) ?? {};
      if (promisers.length > 0) preparations.add(isCommon ? `${from}` : `${from} ${instance}`);
    }
  }
  return { ballots: ballots.size, preparations: preparations.size };
}

function fewerVoters(min: number | null, { voters }: Readonly<{ voters: readonly string[] }>): number | null {
  return Math.min(min ?? Infinity, new Set(voters).size);
}

/** Logs have no common clock. A reporter voted before it promised, so a decision comes before a pick. */
function timedClaims(votes: VoteIndex, picks: readonly PickClaim[]): readonly TimedClaim[] {
  return [
    ...[...votes.instances].flatMap((instance) =>
      chosenIn(votes, instance).map(({ round, roundKind, value, voters }): TimedClaim => {
        return { kind: 'decided', instance, round, roundKind, value, voters: votes.nodes.namesOf(voters), atNs: 0 };
      }),
    ),
    ...picks.map((pick) => ({ ...pick, atNs: 1 })),
  ];
}

/**
 * Logs have no picks. The first vote of an instance after a phase 1 shows that its leader picked a value. The reports came from the voters
 * of its election, or else from some of the nodes that promised: from all of them, if they are a minimal quorum. A later round recovers
 * the one before it, from votes that the claims do not name. Pure.
 */
function* loggedPicks(votes: VoteIndex, preparationOf: PreparationFinder): Generator<LoggedPick> {
  for (const instance of votes.instances) {
    const rounds = [...new Set(votes.ballots(instance).map(({ round }) => round))].toSorted((a, b) => a - b);
    yield* rounds.flatMap((round, place): readonly LoggedPick[] => {
      const preparation = preparationOf({ round, instance });
      if (preparation === undefined || (rounds[place - 1] ?? -1) >= preparation.from) return [];
      const { from, election, promisers } = preparation;
      return [{ kind: 'pick', instance, round, reporters: election?.voters ?? promisers, from, election }];
    });
  }
}
