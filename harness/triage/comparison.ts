/** Runs pairs on both builds until their counts decide whether a violation is new. All effects go through its parts. */

import { counted } from '#foundation';
import { type Standing } from '../failure/sent-finding.ts';
import { isSameViolation, mayFollow, type Violation } from '../failure/violation.ts';
import { faultSubject } from '../judge/proofs.ts';
import { laterSeed } from '../lab/later-seed.ts';
import { type RunPlan } from '../plan/run-plan.ts';
import type { ExplainedPlan } from './explained-plan.ts';
import { countsOf, failsAlike, failsMoreOften, type Pair, ratesText } from './failure-rates.ts';
import { type Observed, type Onset } from './onset.ts';
import type { PairPlan } from './pair-plans.ts';

export type ComparisonParts = Readonly<{
  violation: Violation;
  /** Of the run that has it. */
  plan: RunPlan;
  isSimulated: boolean;
  /** Null: the time is over. */
  run(build: keyof Pair, plan: RunPlan): Promise<Observed | null>;
  /** Whether another violation of the baseline may have kept it from showing this one. */
  mayHide(other: Violation): boolean;
  /** Whether the baseline has had this very violation with any steps of that run. */
  isOnBaseline(): boolean;
  /** The plan that ends at its first violation, if no other one is to be expected. */
  shortened(plan: RunPlan): RunPlan;
  log(line: string): void;
}>;

/**
 * The runs of one `PairPlan`. `tested`: the onset in each run of the tested build. `inVain`: the last runs of the baseline that said nothing.
 * `starts`: for a damaged start, all pairs. In `any` each failed start counts, and in `own` only those with its message.
 */
type Series = {
  of: PairPlan;
  readonly faults: readonly string[] | null;
  readonly tested: (Onset | null)[];
  pairs: Pair[];
  starts: Record<'any' | 'own', Pair[]> | null;
  inVain: number;
  hasShownKind: boolean;
};

/** A comparison gives up after so many seeds. A plan is left if so many runs of the baseline in a row say nothing. */
const limits = { seeds: 48, inVain: { first: 2, explained: 6 } } as const;
/** The steps are explained as soon as no plan is expected to fail more often than this. */
const rateMin = 1 / 4;
/** A second look ends when both builds have failed with so many seeds, or after the `most` new seeds. */
const looks = { shared: 2, most: 3 } as const;

export class Comparison {
  readonly #parts: ComparisonParts;
  readonly #all: Series[] = [];
  #open: readonly Series[] = [];
  #seeds = 0;

  constructor(parts: ComparisonParts) {
    this.#parts = parts;
  }

  /** Compares before any step is dropped. Null: the failure is too rare in these plans, or the baseline fails in them too. */
  async first(plans: readonly PairPlan[]): Promise<Standing | null> {
    this.#open = plans.map((plan) => this.#begin(plan, null));
    for (let best = this.#best; best !== undefined && expectedRate(best) > rateMin; best = this.#best) {
      const standing = await this.#turn(best);
      if (standing !== null) return standing;
    }
    return null;
  }

  /** Goes on with the steps that an explanation has left. */
  async last({ plan, faults, mayExcuse, isDamagedStart }: ExplainedPlan): Promise<Standing> {
    const explained = this.#begin({ kind: 'explained', planOf: (seed) => ({ ...plan, seed }), mayExcuse }, faults);
    if (isDamagedStart) explained.starts = { any: [], own: [] };
    this.#open = [explained, ...this.#open];
    for (;;) {
      const standing = await this.#turn(this.#best ?? explained);
      if (standing !== null) return standing;
    }
  }

  /**
   * For a violation that the baseline has at the same step. That may be chance, and the explained steps may be an easier trigger. Null: it
   * stays old. `ifLate`: the answer if the time ends before the baseline has run those steps.
   */
  async secondLook(explained: ExplainedPlan, ifLate: Standing | null = null): Promise<Standing | null> {
    const look = await this.#look(explained);
    if (look !== 'alone') return look === 'late' ? ifLate : null;
    const standing = await this.last({ ...explained, mayExcuse: true });
    const { nowFirst, baselineKeptUp } = countsOf(this.#pairs);
    // The tested build has just failed alone, so without any pair nothing speaks for the baseline.
    const isDoubtful = standing.is === 'undecided' && (nowFirst > baselineKeptUp || this.#pairs.length === 0);
    return standing.is === 'new' || isDoubtful ? standing : null;
  }

  /** Whether the counts need the pairs of a branch. */
  get dependsOnBranch(): boolean {
    return !failsMoreOften(this.#all.flatMap(({ of, pairs }) => (of.kind === 'branch' ? [] : pairs)));
  }

  /** For a violation that a branch has shown to be new. The change may only have turned the luck towards an old bug. Null: it stays new. */
  async recheck(explained: ExplainedPlan): Promise<Standing | null> {
    const { run, shortened, log } = this.#parts;
    for (const seed of [explained.plan.seed, this.#nextSeed()]) {
      if (this.#onsetIn(await run('baseline', shortened({ ...explained.plan, seed })), 'explained') === null) continue;
      log('  the baseline fails with the explained steps too, so the comparison begins again with them');
      for (const series of this.#all) series.pairs = [];
      this.#open = [];
      return this.last(explained);
    }
    return null;
  }

  /** The short steps with which the tested build has failed most often, and the baseline never. */
  get newRound(): PairPlan['round'] {
    const counted = this.#all.map(({ of, pairs }) => ({ round: of.round, ...countsOf(pairs) }));
    return counted
      .filter(({ round, now, baseline }) => round !== undefined && now > 0 && baseline === 0)
      .toSorted((one, other) => other.now - one.now)[0]?.round;
  }

  get #pairs(): readonly Pair[] {
    return this.#all.flatMap(({ pairs }) => pairs);
  }

  get #best(): Series | undefined {
    return this.#open.toSorted((one, other) => expectedRate(other) - expectedRate(one))[0];
  }

  #begin(of: PairPlan, faults: Series['faults']): Series {
    const series = { of, faults, tested: [], pairs: [], starts: null, inVain: 0, hasShownKind: false };
    this.#all.push(series);
    return series;
  }

  /** Whether the tested build ever fails alone. The baseline runs only after a failure, so these pairs do not count. */
  async #look({ plan, isOwnSeedNew }: ExplainedPlan): Promise<'alone' | 'never' | 'late'> {
    const { run, shortened } = this.#parts;
    for (let look = isOwnSeedNew ? 0 : 1, shared = 0; look <= looks.most && shared < looks.shared; look++) {
      const seeded = shortened(look === 0 ? plan : { ...plan, seed: this.#nextSeed() });
      const now = look === 0 ? undefined : await run('now', seeded);
      if (now && this.#onsetIn(now, 'explained') === null) continue;
      const old = now === null ? null : await run('baseline', seeded);
      if (old === null) return shared === 0 ? 'late' : 'never';
      if (this.#onsetIn(old, 'explained') === null) return 'alone';
      shared += 1;
    }
    return 'never';
  }

  /** One more seed. Null: nothing is decided yet. */
  async #turn(series: Series): Promise<Standing | null> {
    const { run, shortened, violation, log } = this.#parts;
    const { of, tested } = series;
    if (this.#seeds >= limits.seeds) return this.#giveUp('these counts may be chance');
    const steps = tested.flatMap((onset) => onset?.step ?? []);
    const whole = of.planOf(this.#nextSeed(), steps.length === 0 ? null : Math.max(...steps));
    const plan = of.kind === 'explained' ? whole : shortened(whole);
    const now = await run('now', plan);
    if (now === null) return this.#giveUp('the time ended');
    const onset = this.#onsetIn(now, of.kind);
    tested.push(onset);
    // Most short sequences never fail. So the baseline joins only after the first failure, which therefore does not count.
    if (of.kind === 'short' && steps.length === 0) {
      const faults = counted(of.round?.live.length ?? 0, 'fault');
      log(`  ${faults} in a fresh cluster, seed ${plan.seed}: it ${onset === null ? 'passes' : 'fails'}`);
      return null;
    }
    const old = await run('baseline', plan);
    if (old === null) return this.#giveUp('the time ended');
    if (old.lacksHolds === true && plan.races !== 'all' && series.pairs.length === 0) {
      // The baseline may have the same race in a function with another name.
      series.of = { ...of, planOf: (seed) => ({ ...plan, seed, races: 'all' }) };
      return null;
    }
    const baseline = this.#onsetIn(old, of.kind);
    const faults = series.faults ?? now.proved.filter((subject) => subject.startsWith(faultSubject('')));
    const doubt = baseline === null ? this.#doubt(old, faults) : null;
    if (doubt === null || failedStartIn(old) !== null) {
      series.starts?.any.push({ now: failedStartIn(now), baseline: failedStartIn(old) });
      series.starts?.own.push({ now: onset, baseline });
    }
    const asStarts = this.#byStarts(series);
    if (asStarts !== null) return asStarts;
    series.inVain = doubt === null ? 0 : series.inVain + 1;
    if (of.kind === 'explained' && series.inVain >= limits.inVain.explained)
      return this.#giveUp(`${counted(series.inVain, 'run')} of the baseline did not count: ${doubt}`);
    if (of.kind !== 'explained' && series.inVain >= limits.inVain.first) this.#close(series);
    if (doubt !== null) {
      log(`  seed ${plan.seed}: the run of the baseline does not count: ${doubt}`);
      return null;
    }
    series.pairs.push({ now: onset, baseline });
    series.hasShownKind ||= (old.violations ?? []).some((one) => isSameViolation(violation, one));
    const [own, ofBaseline] = [onset, baseline].map((one) => (one === null ? 'does not have it' : 'has it'));
    log(`  seed ${plan.seed}: this build ${own}, and the baseline ${ofBaseline}`);
    return this.#answer(series);
  }

  /** Which message a damaged start has is chance, so all count. But only a baseline that has had this very message can excuse it. */
  #byStarts({ starts }: Series): Standing | null {
    if (starts === null) return null;
    const evidence = `${ratesText(starts.any)}, counting each start that fails`;
    if (failsMoreOften(starts.any) && countsOf(starts.any).baseline === 0) return { is: 'new', evidence };
    const { nowFirst, baselineKeptUp } = countsOf(starts.own);
    const isOld = failsAlike(starts.any) && this.#parts.isOnBaseline() && nowFirst <= baselineKeptUp + 1;
    return isOld ? { is: 'baseline', evidence } : null;
  }

  async #answer(series: Series): Promise<Standing | null> {
    const { of, pairs, hasShownKind } = series;
    if (failsMoreOften(this.#pairs)) return this.#afterControls();
    const isAlike = failsAlike(pairs);
    if (isAlike && of.mayExcuse && hasShownKind) return { is: 'baseline', evidence: ratesText(pairs) };
    if (of.kind === 'explained')
      return isAlike ? this.#giveUp('its steps are not known, so the baseline may fail for another reason') : null;
    const { nowFirst, baselineFirst, baselineKeptUp } = countsOf(pairs);
    const keepsUp = baselineFirst > 0 || baselineKeptUp > 1 || baselineKeptUp > nowFirst;
    // The baseline has some bug with these steps, and only fewer steps can tell whether it is this one.
    if (isAlike || (!of.mayExcuse && keepsUp)) this.#open = [];
    return null;
  }

  /** A branch begins in a state that was selected for a failure. Null: the baseline fails near that state too, so only other pairs count. */
  async #afterControls(): Promise<Standing | null> {
    const branch = this.#all.find(({ of, pairs }) => of.controls !== undefined && pairs.length > 0);
    for (const control of this.dependsOnBranch ? (branch?.of.controls ?? []) : []) {
      const old = await this.#parts.run('baseline', this.#parts.shortened(control));
      if (old === null) return this.#giveUp('the time ended before the baseline had run from an earlier moment');
      if (branch === undefined || this.#onsetIn(old, 'branch') === null) continue;
      this.#parts.log('  the baseline fails too if it is varied from an earlier moment, so these runs do not count');
      branch.pairs = [];
      this.#close(branch);
      return null;
    }
    return { is: 'new', evidence: this.#evidence };
  }

  get #evidence(): string {
    const used = this.#all.filter(({ pairs }) => pairs.length > 0);
    const isBranched = used.length > 0 && used.every(({ of }) => of.kind === 'branch');
    return `${ratesText(this.#pairs)}${isBranched ? ', from the moment at which the builds part' : ''}`;
  }

  /** Which check sees wrong data first is chance. So until the steps are explained, all wrong data counts, in both builds. So does each failed start. */
  #onsetIn(observed: Observed | null, kind: PairPlan['kind']): Onset | null {
    const { violation } = this.#parts;
    const isKin = (one: Violation): boolean =>
      (mayFollow(one, violation) && mayFollow(violation, one)) ||
      (one.isAtStart === true && violation.isAtStart === true);
    const { violations = [], onsets = [] } = observed ?? {};
    const at = violations.findIndex((one) => isSameViolation(violation, one) || (kind !== 'explained' && isKin(one)));
    return onsets[at] ?? null;
  }

  /** Why a run of the baseline does not show that it lacks the violation; null: it does. */
  #doubt(
    { verdict, violations = [], proved, sentence, hasEndedEarly }: Observed,
    faults: readonly string[],
  ): string | null {
    const { violation, mayHide } = this.#parts;
    // A run goes on after a wrong answer, so a crash would still have shown.
    const others = violations.filter(({ family }) => family !== 'data' || violation.family !== 'report');
    if (verdict === 'unknown' || hasEndedEarly || others.some(mayHide)) return sentence;
    // The simulator sees every look at a clock. A build that never looks survives a wrong one.
    const isImmune = (subject: string): boolean => this.#parts.isSimulated && subject === faultSubject('clock');
    return faults.every((subject) => proved.includes(subject) || isImmune(subject))
      ? null
      : 'a step took no effect there';
  }

  #close(series: Series): void {
    this.#open = this.#open.filter((other) => other !== series);
  }

  #giveUp(why: string): Standing {
    return { is: 'undecided', evidence: `${this.#evidence}; ${why}` };
  }

  #nextSeed(): number {
    return laterSeed(this.#parts.plan, this.#seeds++);
  }
}

function failedStartIn({ violations = [], onsets }: Observed): Onset | null {
  return onsets[violations.findIndex(({ isAtStart }) => isAtStart === true)] ?? null;
}

/** By the rule of succession, so a plan that has not run yet has one half. */
function expectedRate({ tested }: Series): number {
  return (tested.filter((onset) => onset !== null).length + 1) / (tested.length + 2);
}
