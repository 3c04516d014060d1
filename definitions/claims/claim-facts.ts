import { type Ballot, countTightEvents, type PickClaim, type TimedClaim, VoteIndex } from '#checker';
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

type Chosen = Ballot & Readonly<{ instance: number }>;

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
  const chosen = [...votes.instances].flatMap((instance) =>
    votes.ballots(instance).flatMap((ballot) => (votes.isQuorum(ballot, ballot.voters) ? { ...ballot, instance } : [])),
  );
  const records = run.journals.flatMap((journal) => journal.records);
  const counted = run.traces.flatMap(({ events }) => events.filter((event) => event.kind === 'decided'));
  const countedFast = counted.filter(({ roundKind }) => roundKind === 'fast');
  const count = (...kinds: readonly string[]): number => records.filter(({ kind }) => kinds.includes(kind)).length;
  const decidedIn = (kind: string): number =>
    new Set(chosen.filter(({ roundKind }) => roundKind === kind).map(({ instance }) => instance)).size;
  const decidingRounds = new Set(chosen.map(({ round }) => round)).size;
  const preparationOf = preparationFinder(run);
  const claims = {
    promises: count('promise', 'promise-instance'),
    votes: count('vote'),
    choices: count('chosen') + counted.length,
    decided: { classic: decidedIn('classic'), fast: decidedIn('fast') },
    fastChoices: counted.length === 0 ? decidedIn('fast') : new Set(countedFast.map(({ instance }) => instance)).size,
    ...phaseCounts(votes, preparationOf),
    decidingRounds,
    leaderChanges: Math.max(0, decidingRounds - 1),
    votersMin: {
      phase1: fewestVoters(run.elections),
      classic: fewestVoters(counted.filter(({ roundKind }) => roundKind === 'classic')),
      fast: fewestVoters(countedFast),
    },
    ...(run.misfit !== null && { misfit: run.misfit }),
  };
  const picks = loggedPicks(votes, preparationOf);
  return {
    claims,
    contestedPicks: countContestedPicks(run, votes, picks),
    timed: () => timedClaims(votes, chosen, picks),
  };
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

function fewestVoters(claims: readonly Readonly<{ voters: readonly string[] }>[]): number | null {
  return claims.reduce<number | null>((min, { voters }) => Math.min(min ?? Infinity, new Set(voters).size), null);
}

/** Logs have no common clock. A reporter voted before it promised, so a decision comes before a pick. */
function timedClaims(votes: VoteIndex, chosen: readonly Chosen[], picks: readonly PickClaim[]): readonly TimedClaim[] {
  return [
    ...chosen.map(
      (ballot): TimedClaim => ({ ...ballot, kind: 'decided', voters: votes.nodes.namesOf(ballot.voters), atNs: 0 }),
    ),
    ...picks.map((pick) => ({ ...pick, atNs: 1 })),
  ];
}

/**
 * Logs have no picks. The first vote of an instance after a phase 1 shows that its leader picked a value. The reports came from the voters
 * of its election, or else from some of the nodes that promised: from all of them, if they are a minimal quorum. A later round recovers
 * the one before it, from votes that the claims do not name. Pure.
 */
function loggedPicks(votes: VoteIndex, preparationOf: PreparationFinder): readonly LoggedPick[] {
  return [...votes.instances].flatMap((instance) => {
    const rounds = [...new Set(votes.ballots(instance).map(({ round }) => round))].toSorted((a, b) => a - b);
    return rounds.flatMap((round, place): readonly LoggedPick[] => {
      const preparation = preparationOf({ round, instance });
      if (preparation === undefined || (rounds[place - 1] ?? -1) >= preparation.from) return [];
      const { from, election, promisers } = preparation;
      return [{ kind: 'pick', instance, round, reporters: election?.voters ?? promisers, from, election }];
    });
  });
}
