import { withMuted, withoutRaces } from '../lab/edit-plan.ts';
import type { RunPlan } from '../plan/run-plan.ts';
import { type Experiment, type Experimenter, type Failed, odds } from './experimenter.ts';
import { freshPlan, liveSteps, type Round, withFreshWaits, withUsualLoad } from './fresh-plans.ts';
import { courseOf, likelySteps } from './last-step.ts';
import { canSpareData, withoutDataLoss } from './milder-twins.ts';
import { asHappened, atAnyMoment } from './without-cues.ts';

/** `rounds`: the candidates, the smallest first. `last`: the index of the last step that the stored run needs. */
export type FreshSearch = Readonly<{
  stored: RunPlan;
  rounds: readonly Round[];
  last: number;
  lab: Experimenter;
  /** Whether no twin has shown that `last` is needed. Each candidate then gets only one run (default: false). */
  isGuess?: boolean;
  /** Whether each run has all its repetitions (default: false). */
  isThorough?: boolean;
  /** Whether a twin has passed with a kill in place of `last` (default: false). */
  isLossShown?: boolean;
  /** Whether kills must not take the place of power failures, because they would lead to another bug (default: false). */
  keepsDataLoss?: boolean;
}>;

type Try = Readonly<{ failing: number; seed: number; isWhole: boolean }>;

/** So many runs measure how often the result fails: `quick` if those fail early, and up to `most` while none has failed. */
const measuring = { quick: 2, least: 3, most: 8, firstSeed: 1000 } as const;
/** Up to `most` runs without faults are made, until luck explains their passing with at most this `chance`. */
const controls = { most: 4, chance: 0.1, firstSeed: 2000 } as const;
/** A result with more steps is hard to understand, so dropping steps comes before the measurement. */
const stepsWanted = 4;
/** Steps that are not needed mislead. So the first cuts, which are the largest, are made in any case. */
const firstCuts = 3;

/** Looks for steps that suffice in a fresh cluster. Its fields hold what is known so far, also after an interrupt. */
export class EnoughSteps {
  /** The smallest round that has failed, with that run. */
  best: Readonly<{ round: Round; run: Failed; rounds: number }> | null = null;
  /** The cheapest failing run of that round. */
  cheapest: Failed | null = null;
  /** The runs before the first failure. */
  inVain = 0;
  /** The runs of `best` with seeds that played no part in choosing it. */
  readonly measured: Experiment[] = [];
  /** A run that has failed with all steps muted. */
  withoutFault: Failed | null = null;
  /** The number of such runs that have passed. */
  passedWithoutFault = 0;
  #hasPassedWithKills = false;
  #search: FreshSearch;
  #seedsUsed = 0;
  #cuts = 0;
  /** The most repetitions that a run has needed to fail. */
  #slowest = 0;

  constructor(search: FreshSearch) {
    this.#search = search;
  }

  /** @throws OutOfTime */
  async find(): Promise<void> {
    await this.findAny();
    await this.#simplify(withoutRaces, 'these faults without holds of threads');
    await this.#simplify(withUsualLoad, 'these faults with fewer operations');
    await this.#dropSteps();
    await this.#dropDataLoss();
    await this.#tryWithoutFault(this.best?.run.plan.seed);
    if (this.withoutFault === null) await this.#dropCues();
  }

  /** Whether `best` has passed with kills in place of its power failures. That proves nothing if it sometimes passes with them too. */
  get needsDataLoss(): boolean {
    return this.#hasPassedWithKills && this.measured.every(hasFailed);
  }

  /** Whether all measured runs have failed, and too soon for a failure that needs no fault. */
  get isReliable(): boolean {
    return !this.#mayBeChance() && this.measured.length >= measuring.quick && this.measured.every(hasFailed);
  }

  /** Whether the budget has room for so many more runs like the best, beside those that measure it. */
  hasRoomFor(runs: number): boolean {
    return this.best !== null && this.#search.lab.left() >= (runs + measuring.least) * this.best.run.cost;
  }

  /** Runs the best round with new seeds. @throws OutOfTime */
  async measure(): Promise<void> {
    const { best } = this;
    const { stored, lab } = this.#search;
    const { measured } = this;
    const wantsMore = (): boolean =>
      measured.length <
      (measured.every(hasFailedEarly) ? measuring.quick : measured.some(hasFailed) ? measuring.least : measuring.most);
    while (
      best !== null &&
      this.withoutFault === null &&
      wantsMore() &&
      (measured.length < measuring.quick || lab.left() > 0)
    ) {
      const { plan, rounds } = freshPlan(stored, best.round, this.#seed(measuring.firstSeed + measured.length));
      const run = await lab.run(plan, `those faults with seed ${plan.seed}`, { failing: odds.likely });
      measured.push(run);
      if (run.outcome === 'fails' && run.cost < (this.cheapest ?? run).cost) this.cheapest = run;
      // The short run is the cheapest of those with all repetitions, because a fix has to survive them all.
      const shown = this.best ?? best;
      if (run.outcome === 'fails' && (shown.rounds < rounds || run.cost < shown.run.cost))
        this.best = { ...best, run, rounds };
      // The rarer a failure is, the less does one passing run without faults prove.
      if (run.outcome === 'passes') await this.#tryWithoutFault(plan.seed);
    }
    for (let count = this.passedWithoutFault; count < controls.most && this.#mayBeChance() && lab.left() > 0; count++)
      await this.#tryWithoutFault(this.#seed(controls.firstSeed + count));
  }

  /** If the faults do not matter, each failure falls into the measured runs with their share of all repetitions that were made. */
  #mayBeChance(): boolean {
    const { measured, passedWithoutFault } = this;
    const rounds = this.best?.rounds ?? 1;
    const made = measured.reduce((sum, run) => sum + (run.outcome === 'fails' ? roundsToFail(run, rounds) : rounds), 0);
    return (made / (made + passedWithoutFault * rounds)) ** measured.filter(hasFailed).length > controls.chance;
  }

  /** The first part of `find`. True: a candidate has failed. @throws OutOfTime */
  async findAny(): Promise<boolean> {
    const { rounds, lab, isGuess = false } = this.#search;
    // Each candidate gets a second seed if there is time for it, and the first gets one run in any case.
    // The clients write more during some waits, so the second try keeps those that were in vain.
    for (const round of [...rounds.map(asHappened), ...(isGuess ? [] : rounds)]) {
      if (this.inVain > 0 && lab.left() <= 0) break;
      if (
        await this.#fails(
          round,
          round.live.length === 1
            ? 'only the last fault, in a fresh cluster'
            : `only the last ${round.live.length} faults, in a fresh cluster`,
          odds.likely,
        )
      )
        return true;
      this.inVain += 1;
    }
    return false;
  }

  /** Keeps a change of the plan for all later runs, if the best round fails with it too. */
  async #simplify(change: (plan: RunPlan) => RunPlan, question: string): Promise<void> {
    const before = this.#search;
    const stored = change(before.stored);
    if (this.best === null || stored === before.stored) return;
    this.#search = { ...before, stored };
    if (!(await this.#fails(this.best.round, question))) this.#search = before;
  }

  /** Large cuts come first. The last step goes last: if a run fails without it, it was only a coincidence. */
  async #dropSteps(): Promise<void> {
    const { last } = this.#search;
    const others = (): readonly number[] => this.best?.round.live.filter((index) => index !== last) ?? [];
    const drop = async (dropped: readonly number[]): Promise<void> => {
      const live = this.best?.round.live.filter((index) => !dropped.includes(index)) ?? [];
      if (this.best !== null && live.length > 0 && this.#mayDrop())
        await this.#fails(
          { ...this.best.round, live },
          `only ${live.length} of these ${this.best.round.live.length} faults`,
          dropped.includes(last) ? odds.unlikely : odds.likely,
        );
    };
    for (let size = Math.ceil(others().length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
      const all = others();
      for (let from = 0; from < all.length; from += size) await drop(all.slice(from, from + size));
    }
    // A step may have been kept only because one run without it passed by chance.
    for (const index of others().length >= stepsWanted ? others() : []) await drop([index]);
    await drop([last]);
  }

  /** A rare failure that needs no fault comes with any steps, sooner or later. */
  async #tryWithoutFault(seed: number | undefined): Promise<void> {
    if (seed === undefined || this.best === null || this.withoutFault !== null) return;
    const calm = withMuted(freshPlan(this.#search.stored, this.best.round, seed).plan, () => true);
    const run = await this.#search.lab.run(calm, 'a fresh cluster without any fault', {
      keepsMessages: true,
      failing: odds.rare,
    });
    if (run.outcome === 'fails') this.withoutFault = run;
    if (run.outcome === 'passes') this.passedWithoutFault += 1;
  }

  /** The seed stays, so that little else changes. */
  async #dropDataLoss(): Promise<void> {
    if (this.best === null || this.#search.keepsDataLoss === true) return;
    const { round, run } = this.best;
    if (!canSpareData(liveSteps(round), run.plan)) return;
    const steps = round.steps.map((one) => ({ ...one, step: withoutDataLoss(one.step) }));
    const { isLossShown = false, isGuess = false, last } = this.#search;
    // A twin asks the same about the trigger, so a shorter run is enough then.
    const hasTwin = isGuess ? round.live.length === 1 : isLossShown && round.live.includes(last);
    const how = { failing: odds.unlikely, seed: run.plan.seed, isWhole: !hasTwin };
    const outcome = await this.#try({ ...round, steps }, 'with kills in place of these power failures', how);
    this.#hasPassedWithKills = outcome === 'passes';
  }

  async #dropCues(): Promise<void> {
    const { best, cheapest } = this;
    if (best === null) return;
    const happened = asHappened(best.round);
    const loose = atAnyMoment(happened, Math.ceil(this.#search.stored.nemesisIntervalMs / 2));
    if (loose !== happened && this.hasRoomFor(1)) {
      // A cue that makes the failure much more likely is worth keeping, so one failure without it is too little.
      const question = 'these faults at other moments';
      if ((await this.#fails(loose, question)) && (await this.#fails(loose, question))) return;
      [this.best, this.cheapest] = [best, cheapest];
    }
    if (happened !== best.round)
      await this.#try(happened, 'without the events that never came', {
        failing: odds.likely,
        seed: best.run.plan.seed,
        isWhole: true,
      });
  }

  #mayDrop(): boolean {
    const isLong = (this.best?.round.live.length ?? 0) > stepsWanted;
    const isFirst = this.#cuts++ < firstCuts;
    return isFirst || this.hasRoomFor(isLong ? 1 - measuring.least : 1);
  }

  async #fails(round: Round, question: string, failing: number = odds.likely): Promise<boolean> {
    return (
      (await this.#try(round, question, { failing, seed: this.#seed(++this.#seedsUsed), isWhole: false })) === 'fails'
    );
  }

  /** A passing run costs all its repetitions. So unless it `isWhole`, it gets only about twice as many as a failure has needed. */
  async #try(round: Round, question: string, { failing, seed, isWhole }: Try): Promise<Experiment['outcome']> {
    const { stored, lab, isThorough = false } = this.#search;
    const most = isWhole || isThorough || this.best === null ? undefined : 2 * this.#slowest + 1;
    const { plan, rounds } = freshPlan(stored, round, seed, most);
    const run = await lab.run(plan, question, { failing });
    if (run.outcome !== 'fails') return run.outcome;
    this.best = { round: withFreshWaits(round, run.waits), run, rounds };
    this.cheapest = run;
    this.#slowest = Math.max(this.#slowest, roundsToFail(run, rounds));
    return run.outcome;
  }

  /** Far from the stored seed, whose neighbours the hunt has used. */
  #seed(number: number): number {
    return (this.#search.stored.seed + 500_000 + number) % 2 ** 31;
  }
}

/** The share of its schedule that a run had behind it when its last step before the violation began. */
function shareBeforeFailure(run: Failed): number {
  return (likelySteps(courseOf(run)).at(-1)?.index ?? 0) / run.plan.schedule.length;
}

function roundsToFail(run: Failed, rounds: number): number {
  return 1 + Math.floor(rounds * shareBeforeFailure(run));
}

function hasFailedEarly(run: Experiment): boolean {
  return run.outcome === 'fails' && shareBeforeFailure(run) < 1 / 2;
}

function hasFailed({ outcome }: Experiment): boolean {
  return outcome === 'fails';
}
