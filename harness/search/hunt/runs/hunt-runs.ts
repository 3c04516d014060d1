import { readHistory } from '#checker';
import { invariant, OperatingError, StoreFull, SystemClock, UsageError } from '#foundation';
import { clockObstacleIn, NotSimulated } from '#harness/cluster';
import type { Coverage } from '#harness/coverage';
import {
  checkSubject,
  type Evidence,
  evidenceOfRun,
  evidenceOfVerdict,
  faultWindows,
  fingerprintOfSentence,
  type PromiseFacts,
  partsOfWindow,
  ruleOf,
  verdictAmongMany,
} from '#harness/judge';
import {
  type CoverageOption,
  type RunPlan,
  type SimulationOptions,
  simulatedWith,
  type TestedSystem,
} from '#harness/plan';
import type { ReportedRun } from '#harness/run';
import { readSimulationRecord, runFiles } from '#harness/stored';
import type { AuditFinding } from '#interfaces';
import { policy } from '#nemesis';
import type { Confirmation } from '../../explain/confirm-failure.ts';
import type { ClusterGovernor } from '../../lab/cluster-governor.ts';
import type { AskedClusters } from '../../lab/clusters-max.ts';
import { mutedNames } from '../../lab/edit-plan.ts';
import { Laboratory, type LaboratoryContext, type OpenTest } from '../../lab/laboratory.ts';
import { failureKey } from '../../lab/related-violations.ts';
import { type RunCost, runCost } from '../../lab/run-cost.ts';
import { type RunDifference, runDifference } from '../../lab/run-difference.ts';
import type { Attempt } from '../../lab/search.ts';
import { type SideFailure, sideFailure } from '../../lab/side-failures.ts';
import { isWholeSimulation } from '../../replay/replay-simulation.ts';
import type { Combination } from './combination.ts';
import { propertySituation } from './hunted-properties.ts';
import { type PerformedFaults, performedFaults } from './performed-faults.ts';
import { reachedSituations } from './reached-situations.ts';
import { type Tried, triedIn } from './tried.ts';
import { unknownKind } from './unknown-kind.ts';
import { withoutFrozenClock } from './without-frozen-clock.ts';

/** `number` counts from 1. `freshCount`: the number of situations that no earlier run had reached. */
export type HuntedPlan = Omit<PlanAttempt, 'reached'> &
  Readonly<{ number: number; one: Combination; freshCount: number }>;

/** `second`: the plan was simulated twice. `difference` null: both runs were the same. */
export type PlanAttempt = Attempt &
  Readonly<{
    /** The situations that occurred in the run. Equal situations have equal texts. */
    reached: readonly string[];
    reproduce?: string;
    /** As `--environment`. Absent: it was not judged. */
    environment?: string;
    /** Whether the plan could not run, for example because a node did not start (default: false). */
    isRefused?: boolean;
    /** The other runs that were made for this one, and have failed in another way (default: none). */
    aside?: readonly SideFailure[];
    tried?: Tried;
    /** As in `RunFacts` (default: none, because the run was not judged). */
    promises?: readonly PromiseFacts[];
    /** As in `SimulationEnd`, and in `RunFacts`. */
    hasBusyThreads?: boolean;
    lacksHolds?: boolean;
    /** Whether it has held a thread (default: false). */
    hasHolds?: boolean;
    /** Whether it has tried to make the check of `eventually` fail (default: false). */
    hasSabotaged?: boolean;
    /** The subjects that it has seen at work, and those that it owes to the hunt (default: none). */
    proved?: readonly string[];
    missingProofs?: readonly Readonly<{ subject: string; why: string }>[];
    /** What it adds to the verdict of the hunt (default: only its own verdict). */
    evidence?: Evidence;
    hasLeaderChange?: boolean;
    /** The names of the faults that it has injected. */
    injected?: readonly string[];
    /** The names of the faults that it has left out, to avoid a finding (default: none). */
    muted?: readonly string[];
    /** The names of the faults that no run of the hunt can have, as has turned out (default: none). */
    unusable?: readonly string[];
    /** Why the clocks of its nodes could not be changed. Absent: nothing was in the way. */
    clockObstacle?: string;
    /** The jumps of wall clocks that it has made, and those that a node has read. Absent: it was not judged. */
    jumps?: Readonly<Record<'made' | 'read', number>>;
    cost?: RunCost;
    /** Only of a dense run. */
    performed?: PerformedFaults;
    second?: Readonly<{ directory: string; difference: RunDifference | null }>;
  }>;

type Comparable = PlanAttempt & Readonly<{ directory: string }>;

/** `matters`: whether a run needs a second one. `confirm` may give a cheaper proof of its failure. `givenUp` is as in `once`, for the first run. */
type Repetition = Readonly<{
  matters: (first: PlanAttempt) => boolean;
  confirm: (first: PlanAttempt) => Promise<Confirmation | null>;
  givenUp?: AbortSignal | undefined;
}>;

/** `givenUp` ends the faults, as the time limit does. The run is still judged, and counts only if it has a violation. */
type Extras = Readonly<{ coverage?: Coverage | null; givenUp?: AbortSignal | undefined; isAlone?: boolean }>;

/** Gets each run before it counts. @throws if its environment cannot be trusted */
export type Vet = (ended: Attempt) => Promise<void>;

type HuntRunsContext = Required<LaboratoryContext> &
  Readonly<{
    coverage?: Coverage | null;
    vet?: Vet | undefined;
    clusters?: ClusterGovernor | null;
    askedClusters?: AskedClusters | undefined;
  }>;

/** After this many runs without a report, the system cannot run here. */
const brokenMax = 3;
/** A plan whose run the machine has spoiled is tried again after each of these pauses, in which an engine may come back. The last try has no neighbours. */
const repeatPausesMs = [1000, 10_000];

/** Runs the plans of a hunt. */
export class HuntRuns {
  readonly #system: TestedSystem;
  readonly #context: HuntRunsContext;
  readonly #lab: Laboratory;
  /** The definitions of the clusters beside the first one, by their lanes. */
  readonly #others: (TestedSystem | undefined)[] = [];
  #hasRun = false;
  #hasCoveredRun = false;
  #broken = 0;

  constructor(system: TestedSystem, lab: Laboratory, context: HuntRunsContext) {
    this.#lab = lab;
    this.#system = system;
    this.#context = context;
  }

  /** Like `once`, but simulates the plan a second time if the first run `matters`, and compares the runs. Only the first has coverage. */
  async twice(plan: RunPlan, repetition: Repetition, unwanted: AbortSignal): Promise<PlanAttempt | null> {
    const { coverage = null } = this.#context;
    const all: PlanAttempt[] = [];
    const runs = {
      run: (other: RunPlan) => this.once(other, unwanted),
      discard: ({ directory }: PlanAttempt) => this.#lab.settle(directory, false),
    };
    const result = await this.#compared(plan, repetition, async (covered) => {
      const givenUp = all.length === 0 ? repetition.givenUp : undefined;
      const attempt = await this.once(plan, unwanted, { coverage: covered ? coverage : null, givenUp });
      const instead = attempt !== null && all.length === 0 ? await withoutFrozenClock(plan, attempt, runs) : null;
      if (attempt !== null && instead !== null) runs.discard(attempt);
      const counted = instead ?? attempt;
      if (counted !== null) all.push(counted);
      return counted;
    });
    if (result === null) return null;
    const others = all.filter((one) => one.verdict === 'invalid' && failureKey(one) !== failureKey(result));
    const why =
      coverage?.isInUse === false
        ? 'It is no finding, because it failed only with the breakpoints that measure coverage, and the program notices those.'
        : 'It is not counted, because other simulations of the same plan did not repeat it.';
    return others.length === 0 ? result : { ...result, aside: others.map((one) => sideFailure(one, why)) };
  }

  async #compared(
    plan: RunPlan,
    { matters, confirm }: Repetition,
    run: (isCovered: boolean) => Promise<PlanAttempt | null>,
  ): Promise<PlanAttempt | null> {
    const { coverage = null } = this.#context;
    const first = await run(true);
    if (first === null || !matters(first) || !isComparable(first)) return first;
    const confirmed = await confirm(first);
    if (confirmed !== null)
      return confirmed.twin === null ? first : { ...first, second: { directory: confirmed.twin, difference: null } };
    const second = await run(false);
    if (second === null || !isComparable(second)) return first;
    const differ = (one: Comparable, other: PlanAttempt | null): boolean =>
      other === null ||
      !isComparable(other) ||
      runDifference(runFiles(one.directory), runFiles(other.directory), plan.nodes) !== null;
    // If only the runs with breakpoints differ, the program has noticed them.
    if (coverage?.isInUse === true && differ(first, second)) {
      const third = await run(false);
      if (!differ(second, third) && (!coverage.isInUse || differ(second, await run(true)))) {
        coverage.giveUp();
        return { ...second, second: { directory: third?.directory ?? first.directory, difference: null } };
      }
    }
    const [one, other] =
      second.verdict === 'invalid' && first.verdict !== 'invalid' ? [second, first] : [first, second];
    const difference = runDifference(runFiles(one.directory), runFiles(other.directory), plan.nodes);
    return { ...one, second: { directory: other.directory, difference } };
  }

  /** Runs a plan, and repeats it if the machine has spoiled the run: it may be the only one with its faults. Null: the hunt is over. */
  async once(plan: RunPlan, unwanted: AbortSignal, extras: Extras = {}): Promise<PlanAttempt | null> {
    const { runner, deadline } = this.#context;
    let ended = await this.#attempt(plan, unwanted, extras);
    for (const pauseMs of repeatPausesMs) {
      if (ended?.evidence?.spoiled === undefined) break;
      runner.say(`repeating a run: ${ended.sentence}`);
      this.#lab.settle(ended.directory, false);
      await new SystemClock().sleep(pauseMs, AbortSignal.any([runner.stop, deadline, unwanted])).catch(() => undefined);
      ended = await this.#attempt(plan, unwanted, { ...extras, isAlone: pauseMs === repeatPausesMs.at(-1) });
    }
    if (ended !== null) await this.#context.vet?.(ended);
    return ended?.evidence?.spoiled === undefined ? ended : { ...ended, injected: [], proved: [], missingProofs: [] };
  }

  /** A machine may refuse a kind of fault, so an error is `unknown`, unless no run works at all. */
  async #attempt(plan: RunPlan, unwanted: AbortSignal, extras: Extras): Promise<PlanAttempt | null> {
    const { runner, deadline } = this.#context;
    const { coverage = null, givenUp, isAlone = false } = extras;
    const timeUp = givenUp === undefined ? deadline : AbortSignal.any([deadline, givenUp]);
    const isOver = (): boolean => runner.stop.aborted || timeUp.aborted || unwanted.aborted;
    if (isOver()) return null;
    let hasBreakpoints = false;
    const change = plan.schedule.kind === 'dense' ? coverage?.change : null;
    const hasFunctions = plan.seed % policy.places.functionsEvery === 0;
    const covered = (option: CoverageOption): SimulationOptions => ({
      listsPlaces: plan.schedule.kind === 'dense' && { hasFunctions, beneath: change?.callers ?? [] },
      coverage: async (...asked) => {
        const answer = await option(...asked);
        hasBreakpoints ||= answer.addresses.length > 0;
        const addresses = answer.addresses.length === 0 ? [] : (change?.marks(answer.id) ?? []);
        const everyMs = policy.change.sampledEvery * plan.nemesisIntervalMs;
        const isSampled = addresses.length > 0 && addresses.length <= policy.change.sampledMax;
        return isSampled ? { ...answer, sampled: { addresses, everyMs } } : answer;
      },
    });
    const open: OpenTest = async (_plan, lane = 0) => {
      const { askedClusters: asked } = this.#context;
      const system = lane === 0 ? this.#system : (this.#others[lane] ??= await asked?.load());
      invariant(system !== undefined, 'each cluster at the same time has a definition of its own');
      return simulatedWith(system.open(plan), coverage === null ? {} : covered(coverage.option));
    };
    const trial = await this.#lab.perform(plan, open, { abandon: unwanted, timeUp, isAlone });
    const { attempt, judged, error, isCrowded = false } = trial;
    const spoiled = (sentence: string): PlanAttempt => {
      const run = { ...attempt, verdict: 'unknown', reasonId: 'spoiledRun', sentence } as const;
      if (isCrowded) this.#context.clusters?.thinOut();
      return { ...run, kind: 'spoiled', reached: [], evidence: evidenceOfVerdict(run) };
    };
    if (judged !== null) {
      this.#hasRun = true;
      this.#hasCoveredRun ||= hasBreakpoints;
      const ended = await planAttempt(attempt, judged);
      // A run that was cut short counts only if it has made all its checks. Otherwise it says nothing for or against the system.
      const lacksCheck =
        ended.verdict === 'unknown' || (ended.missingProofs ?? []).some(({ subject }) => isCheck(subject));
      const isCut =
        judged.judgement.facts.isInterrupted &&
        (givenUp?.aborted === true || (lacksCheck && !ended.evidence?.complaint));
      const saysNothing = runner.stop.aborted || unwanted.aborted || isCut;
      if (ended.verdict !== 'invalid' && saysNothing) return null;
      if (!isCrowded || ended.verdict !== 'unknown') return ended;
      return isOver() ? null : spoiled(ended.sentence);
    }
    if (isOver()) return null;
    // A program that checks its own code may not even start with breakpoints.
    if (coverage !== null && hasBreakpoints && !this.#hasCoveredRun) {
      const plain = await this.once(plan, unwanted);
      if (plain !== null && isComparable(plain)) coverage.giveUp();
      return plain;
    }
    if (attempt.reasonId === 'spoiledRun' || isCrowded) return spoiled(attempt.sentence);
    this.#broken += 1;
    if (error instanceof NotSimulated || error instanceof StoreFull) throw error;
    if (!(error instanceof OperatingError) || (!this.#hasRun && this.#broken >= brokenMax)) {
      this.#lab.settle(attempt.directory, true); // the message may name its logs
      throw error;
    }
    return {
      ...attempt,
      kind: fingerprintOfSentence(attempt.sentence),
      reached: [],
      ...clockObstacleOf([error.message]),
      isRefused: error instanceof UsageError,
      evidence: evidenceOfVerdict(attempt, { isComplaint: error instanceof UsageError }),
    };
  }
}

/** Adds what a hunt learns from a run. */
export async function planAttempt(attempt: Attempt, { judgement, results, files }: ReportedRun): Promise<PlanAttempt> {
  const { plan, facts, findings, proved } = judgement;
  const verdict = verdictAmongMany(findings);
  const { ops } = await readHistory(files.history);
  const growth = findings.find((one) => one.verdict === 'valid' && ruleOf(one).id === 'cost')?.sentence;
  const tried = {
    ...triedIn(ops),
    ...(growth !== undefined && { growth }),
    ...(facts.stopNotes !== undefined && { stopNotes: facts.stopNotes }),
    ...(facts.clockSpread !== undefined && { clocks: facts.clockSpread }),
  };
  const jumps = faultWindows(ops).filter((window) =>
    partsOfWindow(window).some((fault) => fault.kind === 'clock' && fault.variant !== 'rate'),
  );
  const owed = findings.flatMap(({ subject, sentence: why }) => (subject === undefined ? [] : { subject, why }));
  const situations = reachedSituations(files, ops, plan.nodes);
  return {
    ...attempt,
    verdict,
    environment: plan.environment,
    // No options give a plan with muted steps, so only its files repeat it.
    ...(plan.isEdited !== true && { reproduce: results.reproduce }),
    ...(verdict === 'unknown' && {
      kind: unknownKind(judgement),
      sentence: hiddenReason(findings) ?? attempt.sentence,
    }),
    proved,
    missingProofs: owed,
    promises: facts.promises,
    evidence: evidenceOfRun({ judgement, ops, violations: attempt.violations ?? [] }),
    hasLeaderChange: [...situations].some((situation) => situation.startsWith('leader:')),
    reached: [...situations, ...(facts.properties ?? []).map(propertySituation)],
    tried,
    ...(readSimulationRecord(files)?.hasBusyThreads && { hasBusyThreads: true }),
    ...(facts.verdicts.some(({ noticesSabotage }) => noticesSabotage !== undefined) && { hasSabotaged: true }),
    ...(facts.lacksHolds && { lacksHolds: true }),
    ...((facts.simulation?.holds?.count ?? 0) > 0 && { hasHolds: true }),
    injected: facts.windows.flatMap(({ names }) => names),
    muted: mutedNames(plan),
    ...clockObstacleOf([...findings.map(({ sentence }) => sentence), ...facts.contradictions]),
    jumps: { made: jumps.length, read: jumps.filter(({ outcome }) => outcome === 'effective').length },
    cost: runCost(files, plan, { restarts: tried.recoveries, lastNs: ops.at(-1)?.timeNs ?? 0 }),
    ...(plan.schedule.kind === 'dense' && { performed: performedFaults(ops, plan) }),
  };
}

/** Why a run is `unknown` in a hunt, if its own report begins with a subject that another run may prove. */
function hiddenReason(found: readonly AuditFinding[]): string | undefined {
  const [first, ...others] = found.filter(({ verdict }) => verdict === 'unknown');
  return first?.subject === undefined ? undefined : others.find(({ subject }) => subject === undefined)?.sentence;
}

function clockObstacleOf(sentences: readonly string[]): Pick<PlanAttempt, 'clockObstacle'> {
  const [clockObstacle] = sentences.flatMap((sentence) => clockObstacleIn(sentence) ?? []);
  return clockObstacle === undefined ? {} : { clockObstacle };
}

function isComparable(attempt: PlanAttempt): attempt is Comparable {
  return attempt.directory !== null && isWholeSimulation(runFiles(attempt.directory));
}

function isCheck(subject: string): boolean {
  return subject.startsWith(checkSubject(''));
}
