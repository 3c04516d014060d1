import { invariant } from '#foundation';
import type { Ease } from '#harness/judge';
import type { RunPlan } from '#harness/plan';
import { endingWith, withMuted, withoutRaces } from '../lab/edit-plan.ts';
import { compareEase } from './compare-ease.ts';
import { Controls, chanceOfProof } from './controls.ts';
import { type Experiment, type Experimenter, type Failed, odds, type Passed } from './experimenter.ts';
import { freshPlan, liveSteps, type Round, withFreshWaits, withUsualLoad } from './fresh-plans.ts';
import { courseOf, isOwnTwin, likelySteps } from './last-step.ts';
import { canSpareData, withoutDataLoss } from './milder-twins.ts';
import { and } from './node-names.ts';
import { stepNames } from './step-names.ts';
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
  /** That of an entry of `known`. The measurement goes on until it tells whether the failure comes more easily (default: none). */
  listed?: Ease | undefined;
  /** Plans with a round that have failed already. `isOnce`: they are the stored plan with other seeds, and do not repeat it (default: none). */
  proven?: Readonly<{ round: Round | undefined; plans: readonly RunPlan[]; isOnce?: boolean }> | undefined;
}>;

type Try = Readonly<{ failing: number; seed: number; isWhole: boolean }>;

/** So many runs measure how often the result fails: `quick` if those fail early, and up to `most` while none has failed. */
const measuring = { quick: 2, least: 3, most: 8, firstSeed: 1000 } as const;
/** At `most` so many runs without faults are made, and one more for each measured run that has passed. */
const calmRuns = { most: 4, firstSeed: 2000 } as const;
/** A result with more steps is hard to understand, so dropping steps comes before the measurement. */
const stepsWanted = 4;
/** Steps that are not needed mislead. So the first cuts, which are the largest, are made in any case. */
const firstCuts = 3;
const provenRunsMax = 2;

/** Looks for steps that suffice in a fresh cluster. Its fields hold what is known so far, also after an interrupt. */
export class EnoughSteps {
  /** The smallest round that has failed, with that run. */
  best: Readonly<{ round: Round; run: Failed; rounds: number }> | null = null;
  /** The failing run of that round whose twins cost least. */
  cheapest: Failed | null = null;
  /** The runs before the first failure. */
  inVain = 0;
  /** The runs of `best` with seeds that played no part in choosing it. */
  readonly measured: Experiment[] = [];
  /** A run that has failed with all steps muted. */
  withoutFault: Failed | null = null;
  /** The run of `cheapest` with all steps muted; null: it was not made, or has not passed. */
  calmTwin: Passed | null = null;
  readonly #controls = new Controls();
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
    await this.#simplify(withoutRaces, 'these faults without thread delays');
    await this.#simplify(withUsualLoad, 'these faults with fewer operations');
    await this.#dropSteps();
    await this.#dropDataLoss();
    await this.#dropCues();
  }

  /** The number of runs that have passed with all steps muted. */
  get passedWithoutFault(): number {
    return this.#controls.withoutFault;
  }

  /** Whether a run has passed without some or all of the steps of `best`. */
  get hasControl(): boolean {
    return this.#controls.rounds(this.best?.round.live ?? []) > 0;
  }

  /** Whether `best` has passed with kills in place of its power failures. That proves nothing if it sometimes passes with them too. */
  get needsDataLoss(): boolean {
    return this.#hasPassedWithKills && this.measured.every(hasFailed);
  }

  /** Whether several measured runs have failed, and too soon for a failure that needs no fault. */
  get isReliable(): boolean {
    return this.#missingRounds() === 0 && this.measured.filter(hasFailed).length >= measuring.quick;
  }

  /** The steps of `best`, and how often they have failed in the measured runs. Null: there are none. */
  get ease(): Ease | null {
    const { measured, best } = this;
    if (best === null) return null;
    const tries = measured.reduce(
      (sum, run) => sum + (run.outcome === 'fails' ? roundsToFail(run, best.rounds) : best.rounds),
      0,
    );
    return { failed: measured.filter(hasFailed).length, tries, steps: stepNames(best.round, best.run.plan) };
  }

  /** Whether the failure is rare, and too few runs without faults have passed to show that it needs any. */
  get mayNeedNoFault(): boolean {
    const { failed = 0, tries = 0 } = this.ease ?? {};
    return 2 * failed < Math.max(1, tries) && this.#missingRounds(chanceOfProof) > 0;
  }

  /** Whether each step of `best` was shown to be needed. */
  get isMinimal(): boolean {
    return this.best !== null && this.#controls.needsEach(this.best.round.live);
  }

  /** Whether the budget has room for so many more runs like the best, beside those that measure it. */
  hasRoomFor(runs: number): boolean {
    return this.best !== null && this.#search.lab.left() >= (runs + measuring.least) * this.best.run.cost;
  }

  /** Runs the best round with new seeds, and then without its faults. @throws OutOfTime */
  async measure(): Promise<void> {
    const { best, measured } = this;
    const { stored, lab, isGuess = false } = this.#search;
    if (best === null) return;
    while (
      measured.length < measuring.quick ||
      (measured.length < this.#wantedRuns() && lab.left() > 0) ||
      this.#mayBeEasier()
    ) {
      const { plan, rounds } = freshPlan(stored, best.round, this.#seed(measuring.firstSeed + measured.length));
      // After a guess, one of these runs becomes the failing twin.
      const how = { failing: odds.likely, keepsMessages: isGuess };
      const run = await lab.run(plan, `those faults with seed ${plan.seed}`, how);
      measured.push(run);
      if (run.outcome !== 'fails') continue;
      if (costOfTwins(run) < costOfTwins(this.cheapest ?? run)) this.cheapest = run;
      // The short run is the cheapest of those with all repetitions, because a fix has to survive them all.
      const shown = this.best ?? best;
      if (shown.rounds < rounds || run.cost < shown.run.cost) this.best = { ...best, run, rounds };
    }
    const most = calmRuns.most + measured.filter(({ outcome }) => outcome === 'passes').length;
    for (let count = 0; count < most && this.withoutFault === null; count++) {
      const isWanted = this.#missingRounds() > 0 && lab.left() > 0;
      if (isWanted || (count === 0 && !this.hasControl)) await this.#tryWithoutFault(best.round, count);
    }
  }

  #wantedRuns(): number {
    const { measured } = this;
    if (!measured.some(hasFailed)) return measuring.most;
    // That a run with kills has passed proves little if the failure comes late with power failures too.
    const isClear = measured.every(hasFailed) && !this.#hasPassedWithKills;
    return isClear || measured.every(hasFailedEarly) ? measuring.quick : measuring.least;
  }

  #missingRounds(chance?: number): number {
    const { failed: failures = 0, tries: rounds = 0 } = this.ease ?? {};
    return this.#controls.missingRounds(this.best?.round.live ?? [], { failures, rounds }, chance);
  }

  #mayBeEasier(): boolean {
    const [{ ease }, { listed }] = [this, this.#search];
    return ease !== null && listed !== undefined && compareEase(ease, listed) === 'open';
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
    return this.#takeProven();
  }

  /** Steps that fail only now and then may pass all their tries. A run that has failed with them does so again. */
  async #takeProven(): Promise<boolean> {
    const { lab, proven: { round, plans = [], isOnce = false } = {} } = this.#search;
    if (round === undefined) return false;
    for (const plan of plans.slice(0, provenRunsMax)) {
      const run = await lab.run(plan, 'the run that has failed in the comparison', { failing: odds.sure });
      if (run.outcome !== 'fails') continue;
      if (isOnce && likelySteps(courseOf(run)).some(({ index }) => !round.live.includes(index))) continue;
      const rounds = isOnce ? 1 : freshPlan(plan, round, plan.seed).rounds;
      [this.best, this.cheapest] = [{ round, run, rounds }, run];
      this.#slowest = isOnce ? 1 : roundsToFail(run, rounds);
      return true;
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
          withoutText(this.best.round.live, dropped),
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

  /** A failure that needs no fault may come only after some time, so the run is well longer than those that have failed. */
  async #tryWithoutFault(round: Round, count: number): Promise<void> {
    const most = Math.max(this.#missingRounds(), 2 * this.#slowest + 1);
    const { stored, lab } = this.#search;
    // If the first step has sufficed, the run with that seed is its passing twin too.
    const { cheapest } = this;
    const isFirst = cheapest?.steps.length === 1 && roundsToFail(cheapest, this.best?.rounds ?? 1) === 1;
    const twin = count === 0 && isFirst && isOwnTwin(cheapest) ? cheapest : null;
    const { plan, rounds } = freshPlan(stored, round, twin?.plan.seed ?? this.#seed(calmRuns.firstSeed + count), most);
    // A shorter time limit could change the run before that step.
    const calm = withMuted(twin === null ? plan : endingWith(twin.plan, plan.schedule.steps.length - 1), () => true);
    const run = await lab.run(calm, 'a fresh cluster without any fault', {
      keepsMessages: true,
      failing: odds.rare,
      needsCourse: true,
    });
    if (run.outcome === 'fails') this.withoutFault = run;
    if (run.outcome !== 'passes') return;
    this.#controls.add([], rounds);
    if (twin !== null) this.calmTwin = run;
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
    invariant(this.measured.length === 0, 'the measured runs play no part in choosing the steps', { question });
    invariant(round.live.length > 0, 'a round has a step', { question });
    const most = isWhole || isThorough || this.best === null ? undefined : 2 * this.#slowest + 1;
    const { plan, rounds } = freshPlan(stored, round, seed, most);
    const run = await lab.run(plan, question, { failing });
    if (run.outcome === 'passes' && this.best !== null) this.#controls.add(round.live, rounds);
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

/** Such as `without faults 1 and 2 of these 3`. */
function withoutText(live: readonly number[], dropped: readonly number[]): string {
  const numbers = live.flatMap((index, at) => (dropped.includes(index) ? String(at + 1) : []));
  if (numbers.length > 3)
    return `without ${numbers.length} of these ${live.length} faults, from fault ${numbers[0]} on`;
  return `without ${numbers.length === 1 ? 'fault' : 'faults'} ${and(numbers)} of these ${live.length}`;
}

/** The share of its schedule that a run had behind it when its last step before the violation began. */
function shareBeforeFailure(run: Failed): number {
  return (likelySteps(courseOf(run)).at(-1)?.index ?? 0) / run.plan.schedule.steps.length;
}

/** A run that cannot be its own failing twin has to be made again. */
function costOfTwins(run: Failed): number {
  return isOwnTwin(run) ? run.cost : 2 * run.cost;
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
