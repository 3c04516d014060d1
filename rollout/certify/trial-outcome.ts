import { type ClaimFacts, type ContestedPicks, firstViolation } from '#definitions';
import { evidenceOfRun, sourceLineOf, type Violation } from '#harness/judge';
import { planOfStored } from '#harness/plan';
import type { RunResults } from '#harness/report';
import { type CommandResult, verdictOfResult } from '#harness/run';
import type { NamedVerdict } from '#interfaces';
import type { HandOver, MeasuredStep } from '#nemesis';
import type { Staging } from '../rules/staged-rules.ts';
import type { Repeat } from './blame.ts';
import type { Trial } from './certificate.ts';
import { bySeverity } from './failures.ts';
import type { SceneCost } from './scene-runs.ts';
import { type RunAccount, runAccountOf } from './summed-runs.ts';

/** What one run on a definition has shown. */
export type TrialOutcome = Omit<Trial, 'what'> &
  Readonly<{
    /** Whether the nodes served clients. */
    hasServed: boolean;
    hasLeaderChange: boolean;
    /** Absent: it was no single run. */
    run?: RunAccount;
    /** Absent: the run has no claims. */
    picks?: ContestedPicks;
    claims?: Pick<ClaimFacts, 'votersMin' | 'misfit'>;
    /** Absent: it played no scenes, or its history got no verdict. */
    staging?: Staging;
    /** Absent: it played no scenes on mixed nodes, or its history got no verdict. */
    handOvers?: readonly HandOver[];
    /** The steps of a change that it has made. Absent: it made none. */
    steps?: readonly MeasuredStep[];
    /** Absent: it played no simulated scenes. */
    cost?: SceneCost;
    /** A violation of safety that does not depend on the declared quorums: in the history, or between the nodes' decisions. */
    conflict: string | null;
    /** Two values that have the votes of a declared phase-2 quorum. */
    twoChosen: string | null;
    /** Makes the same test again, with today's quorums or the new ones. Absent: it was no run. */
    repeat?: Repeat<TrialOutcome>;
  }>;

/** `leaders`: the leaders of the run in their order. Pure. */
export function trialOutcome(result: CommandResult, command: string, leaders: readonly string[]): TrialOutcome {
  const ended = { command, ...verdictOfResult(result), hasLeaderChange: new Set(leaders).size > 1 };
  if (result.kind !== 'run') return { ...ended, hasServed: false, conflict: null, twoChosen: null };
  const { facts, directory } = result.results;
  const run = runAccountOf(result.results);
  const {
    tight,
    contestedPicks: picks,
    claims,
  } = facts as Partial<Pick<Trial, 'tight'> & { contestedPicks: ContestedPicks; claims: ClaimFacts }>;
  return {
    ...ended,
    ...complaintOf(result),
    ...failureOf(result.results),
    ...crashesOf(result.results),
    directory,
    run,
    ...(run.verdict === 'valid' && { verdict: 'valid' }),
    ...(tight !== undefined && { tight: { classic: tight.classic, fast: tight.fast } }),
    ...(picks !== undefined && { picks }),
    ...(claims !== undefined && { claims }),
    hasServed: facts.ops.ok > 0,
    ...safetyViolations(facts.verdicts),
  };
}

/** A report begins with the earliest violation, which is nearest to the cause. A certificate begins with the worst. */
function failureOf({
  symptoms = [],
  facts,
}: RunResults): Partial<Pick<Trial, 'violations' | 'sentence' | 'operations' | 'exitStatus'>> {
  const violations = bySeverity(symptoms);
  const [worst] = violations;
  if (worst === undefined) return {};
  const { exit, crash } = facts.unexpectedExits.find(({ node }) => node === worst.node) ?? {};
  const hasStack = crash !== undefined && crash.frames.length > 0;
  return {
    violations,
    operations: facts.ops.ok,
    ...(worst !== symptoms[0] && { sentence: worst.sentence }),
    ...(isOnWayBack(worst, facts.windows) && { sentence: `on the way back to today's quorums: ${worst.sentence}` }),
    ...(exit !== undefined && 'code' in exit && !hasStack && { exitStatus: exit.code }),
  };
}

/**
 * Empty: the run has no violation, or one that is no crash. An alarm or an assertion of the user may tell of wrong data that no client has
 * read yet. A stall may come from the quorums, and all stalls look alike. Pure.
 */
export function crashesOf(results: RunResults): Pick<Trial, 'hasOnlyCrashes' | 'crashLines' | 'complaint'> {
  const { symptoms: violations = [], facts } = results;
  const hasOnlyCrashes =
    violations.length > 0 &&
    violations.every(({ family }) => family === 'report') &&
    facts.alarms.every(({ isGeneric }) => isGeneric === true) &&
    facts.verdicts.every(({ verdict }) => verdict.kind !== 'invalid');
  if (!hasOnlyCrashes) return {};
  const judgement = { ...results, plan: planOfStored(results.plan) };
  const complaint =
    facts.verdicts[0]?.verdict.kind === 'valid'
      ? evidenceOfRun({ judgement, violations, ops: [] }).complaint
      : 'the history of a run with a crash got no verdict';
  const crashes = [...facts.unexpectedExits.flatMap(({ crash }) => crash ?? []), ...(facts.loggedCrashes ?? [])];
  const crashLines = [...new Set(crashes.flatMap((crash) => sourceLineOf(crash) ?? []))];
  return { hasOnlyCrashes, ...(crashLines.length > 0 && { crashLines }), ...(complaint !== null && { complaint }) };
}

/** The heal of a change undoes it. A crash there speaks against the rollback. Wrong data may have an earlier cause. Pure. */
export function isOnWayBack(
  { family, atMs }: Pick<Violation, 'family' | 'atMs'>,
  windows: readonly Pick<RunResults['facts']['windows'][number], 'kind' | 'outcome' | 'endMs'>[],
): boolean {
  const change = windows.find(({ kind, outcome }) => kind === 'quorums' && outcome === 'effective');
  return family === 'report' && change !== undefined && atMs !== null && atMs >= change.endMs;
}

/** Empty: the command was no run, or neither the system nor its check has complained in it. Pure. */
export function complaintOf(result: CommandResult): Pick<Trial, 'complaint'> {
  if (result.kind !== 'run' || result.results.verdict !== 'unknown') return {};
  const judgement = { ...result.results, plan: planOfStored(result.results.plan) };
  const { complaint } = evidenceOfRun({ judgement, violations: [], ops: [] });
  return complaint === null ? {} : { complaint };
}

/**
 * The first verdict is that on the history. Other complaints about votes show no harm: a quorum may be miscounted, and a rule broken,
 * without a second value.
 */
export function safetyViolations([history, ...ofVotes]: readonly NamedVerdict[]): Pick<
  TrialOutcome,
  'conflict' | 'twoChosen'
> {
  return {
    conflict:
      history?.verdict.kind === 'invalid'
        ? `${history.checker}: ${history.verdict.evidence[0]}`
        : firstViolation(ofVotes, 'conflict'),
    twoChosen: firstViolation(ofVotes, 'two-chosen'),
  };
}
