/** What a hunt does with its failing runs: it finds out what is new in them, explains them, and decides whether to go on. */

import { orElse } from '#foundation';
import type { Change } from '#harness/coverage';
import type { PlannedTest, RunPlan, TestedSystem } from '#harness/plan';
import { readPlan, runFiles } from '#harness/stored';
import { avoiding } from '../explain/avoidance.ts';
import type { Confirmation, ConfirmRequest } from '../explain/confirm-failure.ts';
import { mutedNames } from '../lab/edit-plan.ts';
import { Laboratory } from '../lab/laboratory.ts';
import { runOfSystem } from '../lab/repeatable-run.ts';
import type { Attempt } from '../lab/search.ts';
import { type SideFailure, SideFailures } from '../lab/side-failures.ts';
import { Baseline } from '../triage/baseline.ts';
import { Comparisons } from '../triage/comparisons.ts';
import { hasTrigger } from '../triage/known-findings.ts';
import { OldTime } from '../triage/old-time.ts';
import { Scouts } from '../triage/scouts.ts';
import { isNew } from '../triage/suspect.ts';
import { Triage, type TriagedRun, type TriageParts } from '../triage/triage.ts';
import { FaultShares } from './fault-shares.ts';
import { HuntExplainer } from './hunt-explainer.ts';
import type { HuntLog } from './hunt-log.ts';
import type { HuntContext } from './hunt-system.ts';
import { type KnownTrigger, readKnownTriggers } from './known-triggers.ts';
import { OldTrouble } from './old-trouble.ts';
import type { OpenedHunt } from './open-hunt.ts';
import { openingCalmPlan } from './opening/opening-plans.ts';
import type { FindingGroup } from './report/findings.ts';
import type { HuntRecord } from './report/hunt-record.ts';
import type { HuntedSystem } from './report/hunt-report.ts';
import type { Combination } from './runs/combination.ts';
import type { HuntedPlan, PlanAttempt } from './runs/hunt-runs.ts';
import { TimeForRuns } from './time-for-runs.ts';

/** `leftMs`: the time until `deadline`. `save` stores the record. */
export type HuntFindingsParts = Omit<HuntContext, 'known'> &
  Pick<TriageParts, 'known' | 'entries'> &
  Pick<OpenedHunt, 'combinations' | 'isSimulated'> &
  Readonly<{ system: TestedSystem; record: HuntRecord; lab: Laboratory; deadline: AbortSignal; leftMs: () => number }> &
  Readonly<Record<'say' | 'log', (line: string) => void> & { lines: HuntLog; save: () => void }>;

export class HuntFindings implements Disposable {
  readonly baseline: Baseline | null;
  /** Null: there is no baseline, or the nodes are real. */
  readonly scouts: Scouts | null;
  readonly #parts: HuntFindingsParts;
  readonly #comparisons: Comparisons | null;
  readonly #oldTrouble: OldTrouble | null;
  readonly #oldTime: OldTime;
  readonly #time: Readonly<Record<'usual' | 'added', TimeForRuns>>;
  readonly #shares = { usual: new FaultShares(), added: new FaultShares() };
  /** Null: every violation is new. */
  readonly #triage: Triage | null;
  readonly #explainer: HuntExplainer | null;
  /** The numbers of the runs that have left out a step. */
  readonly #avoidingRuns = new Set<number>();
  /** The run that has ended the hunt. It is explained when the others have stopped. */
  #last: Readonly<{ run: HuntedPlan; findings: readonly FindingGroup[] }> | null = null;
  #hasFinished = false;
  /** The run whose turn it is. */
  #current: HuntedPlan | null = null;

  /** @throws UsageError if the baseline cannot run */
  static async open(parts: HuntFindingsParts, change: Change | null): Promise<HuntFindings> {
    const { baseline: old, combinations, say } = parts;
    if (old === undefined) return new HuntFindings(parts, null, null);
    say(`findings are compared with the baseline ${old.title}`);
    const baseline = new Baseline({ ...parts, system: old });
    const name = await baseline.identify(openingCalmPlan(combinations), change);
    return new HuntFindings(parts, baseline, name);
  }

  private constructor(parts: HuntFindingsParts, baseline: Baseline | null, baselineName: string | null) {
    const { system, memory, known, combinations, record, timeLimitMs } = parts;
    const explains = parts.isSimulated && parts.explains === true;
    const open = async (plan: RunPlan): Promise<PlannedTest> => system.open(plan);
    const onNew = (run: TriagedRun): void => void (this.#current && this.hold(asRunOfHunt(run, this.#current)));
    this.#parts = parts;
    this.baseline = baseline;
    this.#time = { usual: new TimeForRuns(timeLimitMs), added: new TimeForRuns(timeLimitMs) };
    const oldTime = new OldTime(timeLimitMs);
    this.#oldTime = oldTime;
    const triggers = readKnownTriggers(memory?.from, system.name);
    const remembered = triggers
      .filter(({ fingerprints }) => baselineName !== null && fingerprints.includes(baselineName))
      .map(({ kind }) => kind);
    const scouts = baseline && combinations.canCompare ? new Scouts({ baseline, lab: parts.lab, open }) : null;
    const canEndEarly = combinations.canCompareEnds;
    this.scouts = scouts;
    this.#comparisons = baseline && new Comparisons({ ...parts, baseline, scouts, remembered, oldTime, canEndEarly });
    const triage = new Triage({ ...parts, open, explains, known, baseline: this.#comparisons, onNew });
    this.#triage = baseline === null && known.length === 0 ? null : triage;
    this.#oldTrouble = baseline && new OldTrouble({ baseline, triage, record });
    const shared = { triggers, baselineName, triage, comparisons: this.#comparisons, oldTime, hunt: this };
    this.#explainer = explains ? new HuntExplainer({ ...parts, ...shared }) : null;
  }

  get goesOn(): boolean {
    return this.#last === null;
  }

  hasTimeFor({ isAdded = false }: Pick<Combination, 'isAdded'>): boolean {
    const { leftMs, record, known } = this.#parts;
    const needsExperiments = this.baseline !== null || known.some(hasTrigger);
    return !needsExperiments || leftMs() > this.#time[isAdded ? 'added' : 'usual'].reserveMs(record.proofs.owesTurn);
  }

  get avoidance(): Pick<HuntedSystem, 'avoided' | 'avoidedSteps' | 'avoidingRuns'> {
    const { avoidedFindings: avoided = [], avoidedSteps = [] } = this.#explainer ?? {};
    return avoided.length === 0 ? {} : { avoided, avoidedSteps, avoidingRuns: this.#avoidingRuns.size };
  }

  /** A run avoids nothing if a kind of fault would lose its share, or if it would leave out a fault that still has to take effect. */
  avoiding(one: Combination): Combination {
    const { combinations, record } = this.#parts;
    const isAdded = one.isAdded === true;
    if (this.#explainer === null || this.avoidance.avoided === undefined) return one;
    const careful = this.#explainer.avoiding(one);
    const { avoided = [], ...whole } = careful;
    if (combinations.refusal(whole) !== null) return careful;
    const drawn = combinations.plan(whole);
    const muted = avoiding(drawn, avoided);
    const isOwed = !isAdded && mutedNames(muted).some((name) => record.owedFaults.includes(name));
    const isAllowed = this.#shares[isAdded ? 'added' : 'usual'].allows(drawn, isOwed ? drawn : muted);
    return isAllowed && !isOwed ? careful : whole;
  }

  /** Takes the triggers that the other parts of the hunt have learned. */
  adopt(triggers: readonly KnownTrigger[]): void {
    this.#explainer?.adopt(triggers);
  }

  /** Stores a run that is not counted yet, and keeps its files for good, if it is the first to fail in its way. True: it is. */
  hold(run: HuntedPlan): boolean {
    const { record, lab, save } = this.#parts;
    if (!record.pending.add(run)) return false;
    lab.settle(run.directory, true);
    save();
    return true;
  }

  /** Takes a run that ended when the hunt had stopped at a finding. */
  leaveOut(number: number, ended: PlanAttempt): void {
    const { record, lab, save } = this.#parts;
    const own = new SideFailures();
    own.addOthers(ended, [], 'It is not counted, because it ended when the hunt had stopped at its first finding.');
    const isNamed = record.isNewFailure(ended) && own.all.map((failure) => this.setAside(failure)).includes(true);
    if (isNamed) lab.settle(ended.directory, true);
    for (const failure of ended.aside ?? []) lab.settle(failure.directory, record.setAside(failure));
    record.pending.settle(number, ended);
    save();
  }

  /** Takes the failure of a run that the hunt does not count. True: its files have to stay. */
  setAside(failure: SideFailure): boolean {
    return [this.#triage?.addStray(failure), this.#parts.record.setAside(failure)].includes(true);
  }

  /** Confirms a failure by the beginning of its explanation, or leaves that to its comparison with the baseline. Null: it needs a second run. */
  async confirm(ended: Attempt, request: ConfirmRequest): Promise<Confirmation | null> {
    const { continues = false, record, system } = this.#parts;
    if (this.#comparisons !== null && !request.mustRepeat && ended.directory !== null)
      return (await this.#comparisons.mayStandAlone(runOfSystem(ended.directory, system))) ? null : { twin: null };
    // If the hunt may go on, it is not known yet which violation gets an explanation.
    if (continues || this.#triage !== null || record.hasDiffered) return null;
    return (await this.#explainer?.confirm(ended, request)) ?? null;
  }

  [Symbol.dispose](): void {
    this.#explainer?.[Symbol.dispose]();
  }

  /** The run, in which each violation has its standing. */
  async triaged(ended: HuntedPlan): Promise<HuntedPlan> {
    this.#current = ended;
    this.#time[ended.one.isAdded === true ? 'added' : 'usual'].learn(ended.tookMs);
    const { directory, violations = [] } = ended;
    if (this.#triage === null || directory === null) return ended;
    const run =
      violations.length === 0 ? ended : { ...ended, violations: await this.#triage.sort({ directory, violations }) };
    return (await this.#oldTrouble?.sorted(run)) ?? run;
  }

  /** Takes the findings of a run that the record has counted. */
  async follow(run: HuntedPlan, findings: readonly FindingGroup[]): Promise<void> {
    const { continues = false, record } = this.#parts;
    const { races = 'none' } = this.#parts.combinations.fixed;
    const isForRaces = races !== 'none' || (run.hasHolds ?? run.one.holdsThreads) === true;
    const avoidsRace = isForRaces && run.one.avoided?.some(({ kind }) => kind === 'race') === true;
    if (avoidsRace || (run.muted ?? []).length > 0) this.#avoidingRuns.add(run.number);
    // No further run can decide a finding if the baseline is the tested build.
    const ends = ({ violation }: FindingGroup): boolean =>
      isNew(violation) || violation.standing?.reasonId === 'sameFiles';
    if (!continues && findings.some(ends)) this.#last ??= { run, findings };
    // Once the hunt has its answer, the time belongs to the explanation of that.
    else if (this.goesOn || this.#hasFinished) await this.#explainer?.explain(run, findings, true);
    for (const { violation, explanations } of findings)
      if (violation.standing?.is === 'baseline') this.#comparisons?.learn(explanations[0]?.needs ?? []);
    // If the program does not repeat, the second run of a plan may have had another bug.
    for (const failure of run.second?.difference ? (run.aside ?? []) : []) this.#triage?.addStray(failure);
    // The end of the hunt may be too short for a rare complaint. The search gets back the time that it does not need.
    if (this.goesOn && this.#parts.leftMs() < this.#oldTime.leftMs && !record.proofs.owesTurn)
      await this.#oldTrouble?.settleComplaints('spare');
    // An experiment is a run of the tested program too, so its other violations count.
    const stray = await this.#triage?.nextStray();
    if (!stray) return record.pending.settle(run.number, this.#current ?? run);
    const earlier = record.findings.all.find(({ first }) => first.directory === stray.directory)?.first;
    const other = earlier === undefined ? { ...asRunOfHunt(stray, run), kind: '' } : { ...earlier, ...stray };
    const own = record.findings.add(other);
    this.#parts.lab.settle(own.some(({ first }) => first === other) ? other.directory : null, true);
    this.#parts.save();
    await this.follow(other, own);
  }

  /** Explains the finding that has ended the hunt. The others of its run only get the explanations that were already made. */
  async finish(): Promise<void> {
    await this.#useTimeLeft();
    if (this.#last === null) return;
    const { run, findings } = this.#last;
    const explained = findings.filter(
      ({ violation }, at) => (at === 0 && isNew(violation)) || violation.failure !== undefined,
    );
    await this.#explainer?.explain(run, explained, false);
    this.#hasFinished = true;
    // The hunt may have ended at the known finding that it expected. What it has set aside must not pass for known too.
    if (!findings.some(({ violation }) => isNew(violation))) await this.follow(run, []);
  }

  /** Asks the baseline about all that would leave the hunt `unknown`. */
  async #useTimeLeft(): Promise<void> {
    if (this.#oldTrouble === null || this.#current === null || !this.goesOn) return;
    await this.#triage?.reconsider();
    await this.follow(this.#current, []);
    if (this.goesOn) await this.#oldTrouble.finish();
  }
}

/** An experiment counts with the number of the run that has led to it. The simulator may have made it for a run on real nodes. */
function asRunOfHunt(experiment: TriagedRun, { reproduce: _reproduce, ...run }: HuntedPlan): HuntedPlan {
  const plan = orElse(() => readPlan(runFiles(experiment.directory)), null);
  return { ...run, ...experiment, ...(plan && { environment: plan.environment }) };
}
