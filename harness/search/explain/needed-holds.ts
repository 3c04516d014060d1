/**
 * A run has thousands of holds, and each shifts all that follows. So the search only cuts holds from the end, which shows the last one that
 * is needed. A race becomes much more likely when threads are held only at its site, and that tells it from a mere shift of the timing.
 */
import { counted } from '#foundation';
import type { RunPlan } from '#harness/plan';
import { policy, scheduleOf } from '#nemesis';
import { varied, withFirstHolds, withoutRaces } from '../lab/edit-plan.ts';
import { type Experiment, type Experimenter, type Failed, odds, type Passed } from './experimenter.ts';
import { fewest } from './last-step.ts';

/** The numbers of the likeliest sites that are tried alone. */
const firstTries = [8, 32];
/** So many cuts are tried whatever the budget says. */
const freeCuts = 10;
const seeds = { least: 2, most: 4, offset: 600_000 } as const;
const afterSignMs = 500;

/** Looks for the holds that a failure needs. Its fields hold what is known so far, also after an interrupt. */
export class NeededHolds {
  /** The failing run with the fewest sites. */
  best: Readonly<{ run: Failed; sites: readonly string[] }> | null = null;
  /** The runs without any hold. */
  readonly controls: Experiment[] = [];
  /** The runs of `best` with seeds that played no part in choosing it. */
  readonly measured: Experiment[] = [];
  /** Two runs that differ only in the last hold. */
  twins: Readonly<{ failing: Failed; passing: Passed }> | null = null;
  /** Whether the runs have no other fault. */
  readonly isAlone: boolean;
  readonly #subject: Failed;
  readonly #plan: RunPlan;
  readonly #lab: Experimenter;
  #cuts = 0;

  /** `plan`: that of `subject`, or one with fewer faults. */
  constructor(subject: Failed, plan: RunPlan, lab: Experimenter) {
    this.#subject = subject;
    this.#plan = plan;
    this.#lab = lab;
    this.isAlone = !hasOtherFaults(plan);
  }

  /** The run that shows that no hold is needed. */
  get withoutHolds(): Failed | null {
    return this.controls.find((run) => run.outcome === 'fails') ?? null;
  }

  /** True: the likeliest sites alone have failed. `tries`: how many of `firstTries` it makes. @throws OutOfTime */
  async #findAny(tries: number = firstTries.length): Promise<boolean> {
    const { sites = [] } = this.#subject.holds ?? {};
    for (const count of firstTries.slice(0, tries)) if (this.best === null) await this.#fails(sites.slice(0, count));
    return this.best !== null;
  }

  /** Makes the first run of the search. True: it has failed. @throws OutOfTime */
  async begin(): Promise<boolean> {
    const subject = this.#subject;
    if (hasOtherFaults(subject.plan)) return this.#findAny(1);
    return (await this.#withFirst(subject, untilSign(subject), subject.holds?.beforeSign ?? 0)).outcome === 'fails';
  }

  /** Whether a few sites are enough, without the other faults of the subject. @throws OutOfTime */
  async failsAlone(): Promise<boolean> {
    if (!(await this.begin())) await this.#tryLastHolds();
    return this.best !== null;
  }

  /** @throws OutOfTime */
  async find(): Promise<void> {
    await this.#control(this.#plan.seed);
    if (this.withoutHolds === null && this.twins === null) await this.#tryLastHolds();
    if (this.withoutHolds !== null || !(await this.#findAny())) return;
    while (await this.#dropSites());
    const site = this.twins?.failing.holds?.last?.site ?? '';
    if (this.best?.sites.includes(site) === false) await this.#findTwins(this.best.run);
    await this.#measure();
  }

  /** The last hold that is needed may only help one that came just before it. */
  async #tryLastHolds(): Promise<void> {
    await this.#findTwins(this.best?.run ?? this.#subject);
    const { log = [], last = null } = this.twins?.failing.holds ?? {};
    if (last === null || (await this.#fails([last.site])) || this.best !== null) return;
    const latest = log.flatMap(({ node, site }) => (node === last.node ? site : [])).toReversed();
    await this.#fails([...new Set(latest)].slice(0, firstTries[0]));
  }

  /** False: no cut has failed. */
  async #dropSites(): Promise<boolean> {
    const { sites = [] } = this.best ?? {};
    const parts = (count: number): readonly (readonly string[])[] => [
      ...Map.groupBy(sites, (_, at) => Math.floor((at * count) / sites.length)).values(),
    ];
    // A race may need two holds, one of each half.
    const larger = parts(4).map((part) => sites.filter((site) => !part.includes(site)));
    for (const kept of sites.length < 2 ? [] : [...parts(2), ...larger.toReversed()])
      if ((this.#cuts++ < freeCuts || this.#lab.left() > 0) && (await this.#fails(kept))) return true;
    return false;
  }

  async #fails(sites: readonly string[]): Promise<boolean> {
    const plan = { ...this.#plan, races: sites.toSorted(), isEdited: true };
    const run = await this.#lab.run(
      plan,
      `with thread delays at only ${counted(sites.length, 'point')}${this.isAlone ? ', and no other fault' : ''}`,
    );
    if (run.outcome !== 'fails') return false;
    this.best = {
      run,
      sites: [...new Set([...(run.holds?.sites ?? []), ...sites])].filter((site) => sites.includes(site)),
    };
    return true;
  }

  #withFirst({ holds }: Failed, plan: RunPlan, most: number): Promise<Experiment> {
    const { log = [], beforeSign = 0 } = holds ?? {};
    return this.#lab.run(
      withFirstHolds(plan, log.slice(0, most)),
      `with the first ${most} of ${counted(log.length, 'thread delay')}`,
      {
        keepsMessages: true,
        failing: most >= beforeSign ? odds.sure : odds.likely,
      },
    );
  }

  async #findTwins(run: Failed): Promise<void> {
    const { plan, holds } = run;
    for (const [whole, count] of [
      [untilSign(run), holds?.beforeSign ?? 0],
      [plan, holds?.log.length ?? 0],
    ] as const) {
      const first = (most: number): Promise<Experiment> => this.#withFirst(run, whole, most);
      const all = await first(count);
      if (all.outcome !== 'fails') continue;
      const { failing, passing, count: needed } = await fewest({ count, failing: all }, first);
      if (needed === 0) this.controls.push(failing);
      this.twins = passing && { failing, passing };
      return;
    }
  }

  /** One run without holds may have missed an ordinary bug by chance. So each seed also runs without holds. */
  async #measure(): Promise<void> {
    const { best, measured } = this;
    const isSure = (): boolean => measured.every(({ outcome }) => outcome === 'fails');
    while (best !== null && this.withoutHolds === null && measured.length < (isSure() ? seeds.least : seeds.most)) {
      const seed = (this.#plan.seed + seeds.offset + measured.length) % 2 ** 31;
      measured.push(
        await this.#lab.run({ ...best.run.plan, seed }, `those thread delays with seed ${seed}`, {
          failing: odds.likely,
        }),
      );
      await this.#control(seed);
    }
  }

  async #control(seed: number): Promise<void> {
    const plan = withFirstHolds(withoutRaces({ ...this.#plan, seed }), []);
    this.controls.push(
      await this.#lab.run(plan, 'without any thread delay', { keepsMessages: true, failing: odds.rare }),
    );
  }
}

function untilSign({ plan, violation: { atMs } }: Failed): RunPlan {
  if (plan.schedule.steps.length > 0 || atMs === null) return plan;
  return { ...plan, timeLimitMs: Math.min(plan.timeLimitMs, Math.ceil(atMs + afterSignMs)) };
}

/** Whether a plan has a fault that is no hold. */
export function hasOtherFaults({ schedule }: RunPlan): boolean {
  return schedule.steps.some(({ plan, isMuted }) => {
    const fault = plan.on === 'nodes' ? plan.fault : plan;
    return isMuted !== true && !('kind' in fault && fault.kind === 'stall' && fault.variant === 'code');
  });
}

/** The same clients without any step, and busy enough to meet each other. */
export function calmPlan(plan: RunPlan): RunPlan {
  const { timeLimitMs, rate } = policy.races.calm;
  if (plan.schedule.steps.length === 0) return plan;
  const ratePerSecond = plan.ratePerSecond === 'max' ? 'max' : Math.max(plan.ratePerSecond, rate);
  return { ...varied(plan, []), schedule: scheduleOf([]), timeLimitMs, ratePerSecond };
}
