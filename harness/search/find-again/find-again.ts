/** The one search for a stored failure that does not simply repeat: it is from real nodes, another architecture or another build. */

import { counted, errorLine, invariant, OperatingError, StoreFull, shownPath, UsageError } from '#foundation';
import { CannotSimulate, consent } from '#harness/cluster';
import type { Ease, Violation } from '#harness/judge';
import { type RunPlan, simulatedWith, simulatorName } from '#harness/plan';
import { type Explained, readExplained } from '#harness/report';
import { runFiles } from '#harness/stored';
import type { Place } from '#interfaces';
import { faultName } from '#nemesis';
import type { Avoided } from '../explain/avoidance.ts';
import { explainStored } from '../explain/explain-stored.ts';
import { shortLine } from '../lab/answer-parts.ts';
import { Laboratory, type LaboratoryContext, storedAttempt, type Trial } from '../lab/laboratory.ts';
import { readPlaces } from '../lab/reached-places.ts';
import { mayFollow, saysLittle, type WantedViolation } from '../lab/related-violations.ts';
import { type RepeatableRun, storedFailure } from '../lab/repeatable-run.ts';
import { placeKey } from '../lab/retest-demands.ts';
import type { Attempt } from '../lab/search.ts';
import { servedAttempt } from '../lab/served-attempt.ts';
import { type SideFailure, SideFailures, sideFailure } from '../lab/side-failures.ts';
import { attemptText } from '../lab/tally.ts';
import { counterpart, signOf } from './counterpart.ts';
import { type Course, courseOf } from './course.ts';
import { type ExactLink, readExactLink, writeExactLink } from './exact-run.ts';
import { type LikelyPlan, planOfRivals, plansOfRealRun, plansOfSimulation } from './likely-plans.ts';
import { hasPlaces, withLocalPlaces } from './local-places.ts';
import { listedTriggers, OtherBugs } from './other-bugs.ts';
import { SearchProgress } from './search-progress.ts';
import { isDoubtful, rivalsOf, type Tie, tieOf } from './tie.ts';
import { tieOfTrigger } from './tie-of-trigger.ts';

/**
 * `tries`: the most runs (default: `usualFindingTries`, or more while they are cheap). `workers`: for the explanation. `kind`: that of the
 * wanted violation (default: as in `storedFailure`). With it, the search stores nothing in the run, and avoids no listed bug.
 */
export type FindRequest = LaboratoryContext &
  Readonly<{
    tries?: number | undefined;
    workers: number;
    kind?: string;
    /** A simulated run that an earlier search has found, and whose explanation is unfinished. It has to repeat here (default: none). */
    begun?: RepeatableRun | undefined;
    /** That of an entry of `known`, with which the failure will be compared (default: none). */
    listedEase?: Ease | undefined;
  }>;

/** A simulated run with the stored failure. `name`: its plan, in words. `explained` null: no experiments were made. */
export type FoundRun = Readonly<{
  run: RepeatableRun;
  name: string;
  attempt: Attempt;
  tie: Tie;
  explained: Explained | null;
  ease?: Ease | undefined;
  isDoubtful?: boolean;
  /** Whether its tie is loose, and its trigger is not kin to the faults that came closest to the stored violation (default: false). */
  isApart?: boolean;
}>;

/** `obstacle`: why the system cannot be simulated here; null: it can. `others`: the first run of each other failure. */
export type Searched = Readonly<{
  found: FoundRun | null;
  attempts: readonly Attempt[];
  others: readonly SideFailure[];
  obstacle: string | null;
  /** A run in which other faults of the same time have failed so too. */
  rival?: Attempt | undefined;
  /** The triggers of other bugs, as far as the search knows them. */
  avoided?: readonly Avoided[];
}>;

export const usualFindingTries = 20;
/** The search for a failure of real nodes ends after so many runs, or at this cost, which takes about a minute and a half. */
const budget = { runs: 80, cost: 2_500_000 } as const;
/** Runs that another bug has spoiled do not count, until all runs have taken so many times the budget. */
const spoiledTimes = 3;
/** A failure that is only loosely tied to the stored one waits for so many runs of the likelier faults. */
const closerRuns = 9;
/** If its trigger is of another kind than those, it is likely a common bug, and a rare one needs more runs to show. */
const rarerRuns = 36;
const rivalRuns = 3;
const whyLoose =
  'It may be another bug, because it does not need the very fault that came closest to the stored violation.';
export const whyAside = 'It came up in the search for the stored failure, and may be another bug.';
export const whyUntied = 'Its trigger did not come near the stored violation, so it may be another bug.';

/** Simulates likely plans with the local build, until one has the failure of `run`. That of real nodes is explained too. @throws UsageError */
export async function findAgain(run: RepeatableRun, request: FindRequest): Promise<Searched> {
  const wanted = await storedFailure(run.files, request.kind);
  if (wanted === null) throw new UsageError(`there is nothing to look for: ${run.files.directory} did not fail.`);
  const sign = saysLittle(wanted) ? signOf(run.files, wanted) : null;
  const course = await courseOf(run, sign?.isTelling === true ? { ...wanted, place: sign.words } : wanted);
  using search = new FailureSearch(run, course, wanted, request);
  const ended = await search.find().then(
    (found) => ({ found, obstacle: null }),
    (error: unknown) => {
      if (!cannotSimulate(error) || run.isSupervised || search.attempts.length > 0) throw error;
      return { found: null, obstacle: errorLine(error) };
    },
  );
  const others = search.others.all;
  const kept = [ended.found?.attempt, ...others].map((one) => one?.directory ?? null);
  for (const directory of kept) search.lab.settle(directory, true);
  const attempts = search.attempts.map((one) => (kept.includes(one.directory) ? one : { ...one, directory: null }));
  if (ended.found !== null) search.progress?.end(ended.found.run.files);
  return { ...ended, attempts, others, rival: search.rival, avoided: search.otherBugs.avoided };
}

/** Whether only real nodes are left after this error. With the user's consent, the command moves into a container instead. */
export function cannotSimulate(error: unknown): boolean {
  return (
    (error instanceof UsageError && !(error instanceof StoreFull)) ||
    (error instanceof CannotSimulate && consent() !== true)
  );
}

class FailureSearch implements Disposable {
  readonly lab: Laboratory;
  readonly attempts: Attempt[] = [];
  readonly others = new SideFailures();
  readonly otherBugs: OtherBugs;
  rival: Attempt | undefined;
  readonly #run: RepeatableRun;
  readonly #defined: NonNullable<RepeatableRun['defined']>;
  readonly #course: Course;
  readonly #wanted: Violation & WantedViolation;
  readonly #request: FindRequest;
  /** Null: the search leaves none. */
  readonly progress: SearchProgress | null;
  readonly #earlierLink: ExactLink | null;
  readonly #places: Place[] = [];
  readonly #struck = new Set<string>();
  #cost = 0;
  #spoiledCost = 0;

  constructor(run: RepeatableRun, course: Course, wanted: Violation & WantedViolation, request: FindRequest) {
    invariant(run.defined !== undefined, 'only the failure of a definition is looked for');
    this.lab = new Laboratory(request);
    this.otherBugs = new OtherBugs(course);
    this.#run = run;
    this.#defined = run.defined;
    this.#course = course;
    this.#wanted = wanted;
    this.#request = request;
    const goesOn = !run.isSupervised && request.kind === undefined;
    this.progress = goesOn ? new SearchProgress(run.files, this.otherBugs, request.runner.say) : null;
    this.#earlierLink = request.begun === undefined ? readExactLink(run.files) : null;
  }

  async find(): Promise<FoundRun | null> {
    const begun = await this.#begun();
    if (begun === null && this.#request.begun !== undefined) this.#link(null);
    const finished = begun?.tie.isClose === true ? await this.#explained(begun) : null;
    if (finished !== null) return finished;
    let loose = begun?.tie.isClose === false ? begun : null;
    let waited = 0;
    const plans = await this.#plans();
    for (const likely of this.progress?.unused(plans, this.lab) ?? plans) {
      if (this.#isSpent || this.lab.isOver) break;
      const isTooWide = loose !== null && loose.isApart !== true && likely.isNarrow !== true;
      if (isTooWide && this.#course.plan.schedule.kind !== 'scenes') continue;
      const found = await this.#try(likely);
      if (found !== null && this.#run.isSupervised) return found;
      if (found?.tie.isClose === true && (likely.mayStray !== true || !saysLittle(this.#course.violation))) {
        const confirmed = await this.#explained(found);
        // Another run may give the steps that this one has not.
        const lacksSteps = confirmed?.explained?.enough === null && !confirmed.explained.needsNoFault;
        const better = lacksSteps && loose?.tie.isClose === true ? await this.#explained(loose) : null;
        if (better?.explained?.enough) return better;
        if (confirmed !== null && loose?.tie.isClose === false) this.#setAside(loose.attempt, whyAside);
        if (confirmed !== null) return confirmed;
      } else if (found !== null && (loose === null || this.#isLikelier(found, loose)))
        [loose, waited] = [found, loose?.isApart === true ? 0 : waited];
      if (loose !== null && waited++ >= (loose.isApart === true ? rarerRuns : closerRuns)) break;
    }
    // The next search gives the rare failure its chance.
    const isEarly = loose?.isApart === true && this.lab.isOver && (this.progress?.count ?? Infinity) < rarerRuns;
    return loose && (isEarly ? this.#setAside(loose.attempt, whyAside) : this.#explained(loose));
  }

  [Symbol.dispose](): void {
    this.lab[Symbol.dispose]();
  }

  #isLikelier({ tie }: FoundRun, other: FoundRun): boolean {
    const isOfNearest = this.#course.nearest.some((step) => step === tie.step);
    return (tie.isClose && !other.tie.isClose) || (isOfNearest && other.isApart === true);
  }

  get #isSpent(): boolean {
    const [{ tries }, runs] = [this.#request, this.attempts.length];
    const exceeds = (all: number, spoiled: number, most: number): boolean =>
      all - spoiled >= most || all >= spoiledTimes * most;
    if (tries !== undefined) return runs >= tries;
    if (this.#run.isSupervised) return exceeds(runs, this.otherBugs.spoiled, usualFindingTries);
    return exceeds(runs, this.otherBugs.spoiled, budget.runs) || exceeds(this.#cost, this.#spoiledCost, budget.cost);
  }

  async #plans(): Promise<Iterable<LikelyPlan>> {
    const [run, system] = [this.#run, await this.#defined.system()];
    const { store, tries = spoiledTimes * usualFindingTries, kind } = this.#request;
    if (kind === undefined) this.otherBugs.adopt(listedTriggers(this.#course, system, store));
    if (run.isSupervised) return plansOfSimulation(run, tries);
    const test = await run.open(await run.placed(run.plan, simulatorName));
    return plansOfRealRun(test, system, this.#course);
  }

  async #begun(): Promise<FoundRun | null> {
    const { begun: run } = this.#request;
    const attempt = run && storedAttempt(run.files);
    const violation = attempt && this.#counterpart(attempt);
    if (run === undefined || attempt === undefined || violation === undefined) return null;
    const tie = tieOf(this.#course, await courseOf(run, violation));
    const name = 'the plan that an earlier search has found';
    return tie && { run, name, attempt: { ...attempt, ...told(violation) }, tie, explained: null };
  }

  /** Null: the run has not failed in a way that is tied to the stored failure. */
  async #try(likely: LikelyPlan): Promise<FoundRun | null> {
    const { otherBugs } = this;
    const isKept = likely.isNarrow === true || likely.isExplained === true;
    const careful = isKept ? likely.plan : otherBugs.avoiding(likely.plan, likely.turn);
    const name = careful === likely.plan ? likely.name : `${likely.name}, without the triggers of other bugs`;
    const costBefore = this.#cost;
    const { attempt, judged } = (await this.#simulate({ ...likely, name, plan: otherBugs.outlasting(careful) })) ?? {};
    if (attempt === undefined || !judged) return null;
    const spoil = async (): Promise<void> => {
      await otherBugs.meet(attempt);
      if (attempt.verdict === 'invalid') this.#spoiledCost += this.#cost - costBefore;
    };
    this.progress?.see(judged.files);
    const violation = this.#counterpart(attempt);
    if (violation === undefined) {
      await spoil();
      this.lab.settle(attempt.directory, this.others.addOthers(attempt, [], whyAside));
      return null;
    }
    const run = this.#defined.runAt(judged.files.directory);
    const course = await courseOf(run, violation);
    const tie = likely.isExplained
      ? { isClose: true, sentence: 'It has the steps that explain the stored failure.' }
      : tieOf(this.#course, course);
    if (tie === null) {
      await spoil();
      return this.#setAside(attempt);
    }
    // A run that has outlasted wrong data may only show its consequences.
    const [first] = attempt.violations ?? [];
    const mayBeConsequence =
      otherBugs.spoiled > 0 && first !== undefined && first !== violation && mayFollow(violation, first);
    const isApart = !tie.isClose && this.#request.kind === undefined && otherBugs.isApart(course);
    if (isApart) await spoil();
    const own = mayBeConsequence ? { ...tie, isClose: false } : tie;
    return { run, name, attempt: { ...attempt, ...told(violation) }, tie: own, explained: null, isApart };
  }

  async #simulate({ name, plan: planned, turn }: LikelyPlan): Promise<Trial | null> {
    const { runner } = this.#request;
    const stored = readPlaces(this.#run.files).map(({ place }) => place);
    const hasStruck = (one: Place): boolean => this.#struck.has(placeKey(one));
    const plan = withLocalPlaces(planned, { stored, local: this.#places, hasStruck }, turn);
    runner.show?.({ doing: `simulation ${this.attempts.length + 1}: ${name}` });
    const open = async (one: RunPlan) =>
      simulatedWith(await this.#run.open(one), { listsPlaces: hasPlaces(one) && 'calls' });
    const trial = await this.lab.run(plan, open, { mustStart: this.attempts.length === 0 });
    const ended = await servedAttempt(trial);
    if (trial === null || ended === null) return null;
    this.attempts.push(trial.attempt);
    this.#cost += ended.cost;
    (runner.log ?? runner.say)(
      shortLine(`${name}, seed ${plan.seed}: ${attemptText(ended, this.#counterpart(ended) ?? this.#wanted)}`),
    );
    if (trial.judged !== null) this.#places.push(...readPlaces(trial.judged.files).map(({ place }) => place));
    for (const key of ended.met ?? []) this.#struck.add(key);
    return trial;
  }

  /** So far the faults before the violation were only suspects. Null: the experiments have shown another trigger. An error only leaves a doubt. */
  async #explained(found: FoundRun): Promise<FoundRun | null> {
    return this.#examined(found).catch((error: unknown) => {
      if (!(error instanceof OperatingError) || error instanceof CannotSimulate) throw error;
      this.#request.runner.say(`an error has stopped the experiments: ${errorLine(error)}`);
      return { ...found, explained: readExplained(found.run.files), isDoubtful: true };
    });
  }

  async #examined(found: FoundRun): Promise<FoundRun | null> {
    const { runner, store, workers, listedEase, deadline = new AbortController().signal } = this.#request;
    this.progress?.hold();
    this.#link(found);
    runner.say(shortLine(`it fails in the simulator too: ${shownPath(found.run.files.directory)}`));
    runner.show?.({ doing: 'experiments with the simulated failure' });
    const place = { runner, store, workers, deadline, listedEase };
    const { ease } = (await explainStored(found.run, place, this.others, found.attempt.kind)) ?? {};
    const explained = readExplained(found.run.files);
    const tie = explained === null ? found.tie : await tieOfTrigger(this.#course, explained, found.tie);
    if (tie === null) {
      this.#link(null);
      const result = explained?.directories.result ?? null;
      if (result !== null) await this.otherBugs.meet(storedAttempt(runFiles(result)));
      return this.#setAside(found.attempt);
    }
    const sentence = tie.isClose ? tie.sentence : `${whyLoose} ${tie.sentence}`;
    const rivals = rivalsOf(this.#course, tie, explained?.needs);
    const whole = await this.#besideRivals({ ...tie, sentence }, rivals);
    const isUnproved = !explained?.trigger && explained?.needsNoFault !== true;
    return {
      ...found,
      tie: whole,
      explained,
      ease,
      isDoubtful: isUnproved || rivals.length > 0 || isDoubtful(this.#course, tie, explained?.enough?.steps.length),
    };
  }

  /** The stored run points to the simulated one before the experiments begin, so no end of this process loses it. Null takes that back. */
  #link(found: FoundRun | null): void {
    const link = found && { directory: found.run.files.directory, tie: found.tie.sentence, isDoubtful: true };
    if (this.#request.kind === undefined) writeExactLink(this.#run.files, link ?? this.#earlierLink);
  }

  /** Says whether other faults of the same time fail like that too. */
  async #besideRivals(tie: Tie, rivals: Course['steps']): Promise<Tie> {
    if (rivals.length === 0) return tie;
    const plan = await this.#run.placed(this.#run.plan, simulatorName);
    const names = [...new Set(rivals.map(({ fault }) => faultName(fault)))].join(', ');
    const saying = (end: string): Tie => ({
      ...tie,
      sentence: `${tie.sentence} Other faults came in that time (${names}), ${end}.`,
    });
    let turn = 0;
    for (; turn < rivalRuns && this.attempts.length < (this.#request.tries ?? Infinity); turn++) {
      const { attempt } = (await this.#simulate(planOfRivals(plan, rivals, turn))) ?? {};
      if (attempt === undefined) break;
      if (this.#counterpart(attempt) !== undefined) {
        this.rival = attempt;
        this.lab.settle(attempt.directory, true);
        this.#setAside(attempt, 'It has other faults of the stored run, and may be the true cause.');
        return saying('and they fail so too. It is not known which was the cause');
      }
      this.lab.settle(attempt.directory, this.others.addOthers(attempt, [], whyAside));
    }
    return saying(turn === 0 ? 'and were not tried alone' : `but did not fail so in ${counted(turn, 'run')}`);
  }

  #counterpart(attempt: Attempt): Violation | undefined {
    return counterpart(this.#run.files, this.#wanted, attempt);
  }

  #setAside(attempt: Attempt, why = whyUntied): null {
    const { runner } = this.#request;
    if (why === whyUntied) (runner.log ?? runner.say)(`  ${why}`);
    this.lab.settle(attempt.directory, this.others.add(sideFailure(attempt, why)));
    return null;
  }
}

function told({ kind, sentence, exitWords }: Violation): Pick<Attempt, 'kind' | 'sentence' | 'exitWords'> {
  return { kind, sentence, exitWords };
}
