import { inOrder, type Job } from '#foundation';
import type { RunPlan } from '../../plan/run-plan.ts';
import { withMuted } from '../laboratory/edit-plan.ts';
import type { Experiment, Experimenter, Failed } from './experiments.ts';
import { freshPlan, liveSteps, type Round, withFreshWaits } from './fresh-plans.ts';
import { losesData, withoutDataLoss } from './milder-twins.ts';
import { asHappened, atAnyMoment } from './without-cues.ts';

/** `rounds`: the candidates, the smallest first. `last`: the index of the last step that the stored run needs. */
export type FreshSearch = Readonly<{
  stored: RunPlan;
  rounds: readonly Round[];
  last: number;
  lab: Experimenter;
  workers: number;
  /** Whether kills must not take the place of power failures, because they would lead to another bug (default: false). */
  keepsDataLoss?: boolean;
}>;

/** So many runs measure how often the result fails: as many as the budget allows, within these limits. */
const measuring = { least: 3, most: 8 } as const;
/** A result with more steps is hard to understand, so dropping steps comes before the measurement. */
const stepsWanted = 4;
/** Steps that are not needed mislead. So the first cuts, which are the largest, come before the measurement too. */
const firstCuts = 2;

/** Looks for steps that suffice in a fresh cluster. Its fields hold what is known so far, also after an interrupt. */
export class EnoughSteps {
  /** The smallest round that has failed, with that run. */
  best: Readonly<{ round: Round; run: Failed; rounds: number }> | null = null;
  /** The runs before the first failure. */
  inVain = 0;
  /** The runs of `best` with seeds that played no part in choosing it. */
  readonly measured: Experiment[] = [];
  /** A run that has failed with all steps muted. */
  withoutFault: Failed | null = null;
  /** The number of such runs that have passed. */
  passedWithoutFault = 0;
  /** Whether `best` has passed with kills in place of its power failures. */
  needsDataLoss = false;
  readonly #search: FreshSearch;
  #seedsUsed = 0;
  #cuts = 0;

  constructor(search: FreshSearch) {
    this.#search = search;
  }

  /** @throws OutOfTime */
  async find(): Promise<void> {
    await this.#findAny();
    await this.#dropSteps();
    await this.#tryWithoutFault(this.best?.run.plan);
    if (this.withoutFault !== null) return;
    await this.#dropDataLoss();
    await this.#dropCues();
  }

  /** Whether the budget has room for so many more runs like the best, beside those that measure it. */
  hasRoomFor(runs: number): boolean {
    return this.best !== null && this.#search.lab.left() >= (runs + measuring.least) * this.best.run.cost;
  }

  /** Runs the best round with new seeds. @throws OutOfTime */
  async measure(): Promise<void> {
    const { best } = this;
    const { stored, lab, workers } = this.#search;
    if (best === null) return;
    const job = (): Job<Experiment> => {
      const { plan } = freshPlan(stored, best.round, this.#nextSeed());
      return () => lab.run(plan, `those faults with seed ${plan.seed}`);
    };
    // A run that fails ends early, so a passing one may cost much more. The batches do not depend on the number of workers.
    for (let batch = 2; batch > 0 && this.withoutFault === null; ) {
      for await (const ended of inOrder(Array.from({ length: batch }, job).values(), workers))
        this.measured.push(ended);
      // The rarer a failure is, the less does one passing run without faults prove.
      for (const { outcome, plan } of this.measured.slice(-batch))
        if (outcome === 'passes') await this.#tryWithoutFault(plan);
      const meanCost = this.measured.reduce((sum, { cost }) => sum + cost, 0) / this.measured.length;
      batch = Math.min(2, measuring.most - this.measured.length, Math.floor(lab.left() / meanCost));
    }
  }

  async #findAny(): Promise<void> {
    const { rounds, lab } = this.#search;
    // Each candidate gets a second seed if there is time for it, and the first gets one run in any case.
    // The clients write more during some waits, so the second try keeps those that were in vain.
    for (const round of [...rounds.map(asHappened), ...rounds]) {
      if (this.inVain > 0 && lab.left() <= 0) return;
      if (
        await this.#fails(
          round,
          round.live.length === 1
            ? 'only the last fault, in a fresh cluster'
            : `only the last ${round.live.length} faults, in a fresh cluster`,
        )
      )
        return;
      this.inVain += 1;
    }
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
  async #tryWithoutFault(plan: RunPlan | undefined): Promise<void> {
    if (plan === undefined || this.withoutFault !== null) return;
    const calm = withMuted(plan, () => true);
    const run = await this.#search.lab.run(calm, 'a fresh cluster without any fault', { keepsMessages: true });
    if (run.outcome === 'fails') this.withoutFault = run;
    if (run.outcome === 'passes') this.passedWithoutFault += 1;
  }

  /** The seed stays, so that little else changes. */
  async #dropDataLoss(): Promise<void> {
    if (this.best === null || this.#search.keepsDataLoss === true) return;
    const { round, run } = this.best;
    if (!liveSteps(round).some(losesData)) return;
    const steps = round.steps.map((one) => ({ ...one, step: withoutDataLoss(one.step) }));
    const outcome = await this.#try({ ...round, steps }, 'with kills in place of these power failures', run.plan.seed);
    this.needsDataLoss = outcome === 'passes';
  }

  async #dropCues(): Promise<void> {
    const { best } = this;
    if (best === null) return;
    const happened = asHappened(best.round);
    const loose = atAnyMoment(happened, Math.ceil(this.#search.stored.nemesisIntervalMs / 2));
    if (loose !== happened && this.hasRoomFor(1)) {
      // A cue that makes the failure much more likely is worth keeping, so one failure without it is too little.
      const question = 'these faults at other moments';
      if ((await this.#fails(loose, question)) && (await this.#fails(loose, question))) return;
      this.best = best;
    }
    if (happened !== best.round) await this.#try(happened, 'without the events that never came', best.run.plan.seed);
  }

  #mayDrop(): boolean {
    const isLong = (this.best?.round.live.length ?? 0) > stepsWanted;
    const isFirst = this.#cuts++ < firstCuts;
    return this.hasRoomFor(isLong ? 1 - measuring.least : isFirst ? 2 - measuring.least : 1);
  }

  async #fails(round: Round, question: string): Promise<boolean> {
    return (await this.#try(round, question, this.#nextSeed())) === 'fails';
  }

  async #try(round: Round, question: string, seed: number): Promise<Experiment['outcome']> {
    const { plan, rounds } = freshPlan(this.#search.stored, round, seed);
    const run = await this.#search.lab.run(plan, question);
    if (run.outcome === 'fails') this.best = { round: withFreshWaits(round, run.waits), run, rounds };
    return run.outcome;
  }

  /** Far from the stored seed, whose neighbours the hunt has used. */
  #nextSeed(): number {
    return (this.#search.stored.seed + 500_000 + ++this.#seedsUsed) % 2 ** 31;
  }
}
