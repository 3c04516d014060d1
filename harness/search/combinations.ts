import { durationMs, seededRng, shellQuoted, suggestion, UsageError } from '#foundation';
import type { Rng } from '#interfaces';
import { namedFaults, type SurvivedFault, survivedFaults } from '#nemesis';
import { traitsOf, usualEnvironment } from '../plan/environment-traits.ts';
import { prepareRun } from '../plan/prepare-run.ts';
import { askedRate, type RunRequest, runOptions } from '../plan/run-options.ts';
import type { RunPlan } from '../plan/run-plan.ts';
import type { TestedSystem } from '../plan/tested-system.ts';
import { type Avoided, avoiding } from './explain/avoidance.ts';
import type { HuntSearch } from './search.ts';

/** The options of `run` that the user has given. `set`: `key=value` each. */
export type FixedOptions = Omit<RunRequest, 'seed' | 'timeLimit'> &
  Readonly<{ set?: readonly string[]; nodes?: string; quorums?: string }>;

/** The drawn part of a run. `faults`: entries of `--nemesis`. The seed decides the nodes that they hit, and their severity. */
export type Combination = Readonly<{
  workload: string;
  set: readonly string[];
  faults: readonly string[];
  intervalS: number;
  /** Whether a simulation has the whole rate of `run` (default: false). */
  isBusy?: boolean;
  /** The further options of a dense run. They replace the interval and the load. */
  dense?: RunRequest & Readonly<{ nodes?: string }>;
  /** The same for a run with windows. */
  options?: RunRequest;
  /** The triggers of earlier findings, whose steps are muted (default: none). */
  avoided?: readonly Avoided[];
  seed: number;
}>;

type DrawnKinds = Readonly<{ turn?: number; wishes?: readonly ((kind: SurvivedFault) => boolean)[] }>;

/** A system that cannot survive the first fault may not survive the second either. `hunt.faults` can still offer it. */
const excludedWith: ReadonlyMap<string, string> = new Map([
  ['kill', 'stop'],
  ['pause', 'stall'],
  ['link', 'connection'],
]);

/** Lengths of a fault window. Some systems need ten seconds to replace a leader. */
const intervalsS = [8, 10, 10, 14, 24];
/** A run has as many windows as fit into this time, up to `windowsMax`, but at least one for each fault. */
const runS = 32;
const windowsMax = 4;
/** A short hunt shortens its runs, so that this many fit into it. Its windows are at least `intervalMinS` long. */
const runsMin = 4;
const intervalMinS = 4;
const faultsPerDraw = 2;
const faultsMax = 3;
/** Operations cost more CPU time than idle simulated seconds. So most simulations have this share of the rate of `run`. */
const quietShare = 1 / 4;
/** Some definitions have a high default rate for real nodes. A simulation at that rate would take minutes. */
const simulatedRateMax = 200;
const busyChance = 1 / 4;
const calm = { nemesis: 'none', timeLimit: '3', rate: '40' } as const;

/** The combinations of workloads, settings, faults and timing that a system has to survive in an environment. Starts nothing. */
export class Combinations implements Omit<HuntSearch<Combination>, 'run'> {
  readonly workloads: readonly string[];
  /** The values to draw from, as `key=value`, for each setting that the user has not fixed. */
  readonly settings: readonly (readonly string[])[];
  /** Whether the system declares its quorums. */
  readonly hasQuorums: boolean;
  /** As in `HuntOffer`. */
  readonly keepsLoad: boolean;
  /** The names of the system's operator actions. */
  readonly actions: readonly string[];
  readonly fixed: FixedOptions & Readonly<{ environment: string }>;
  readonly #system: TestedSystem;
  /** Finding the faults of a workload and its settings takes a plan for each variant. */
  readonly #faults = new Map<string, readonly SurvivedFault[]>();
  /** The options that the user has given, but for the settings. */
  readonly #given: RunRequest;
  readonly #runMaxS: number;
  readonly #check: ((plan: RunPlan) => void) | undefined;
  /** The rate of a busy simulation; null: all runs have that of `run`. */
  readonly #busyRate: number | null;

  /**
   * `huntMs`: the time limit of the hunt; null: it does not limit a run. `check` throws a UsageError for a plan that cannot run here.
   * @throws UsageError if the options or the offer of the definition are wrong
   */
  constructor(
    system: TestedSystem,
    fixed: FixedOptions & Readonly<{ environment: string }>,
    huntMs: number | null,
    check?: (plan: RunPlan) => void,
  ) {
    this.#check = check;
    this.#runMaxS = (huntMs ?? Number.POSITIVE_INFINITY) / 1000 / runsMin;
    this.#system = system;
    this.fixed = fixed;
    this.#given = Object.fromEntries(
      Object.entries(fixed).filter(([name, value]) => name !== 'set' && value !== undefined),
    );
    const { settings = {}, without = [] } = system.hunt ?? {};
    this.settings = Object.entries(settings)
      .filter(([key]) => fixed.set?.some((given) => given.startsWith(`${key}=`)) !== true)
      .map(([key, values]) => values.map((value) => `${key}=${value}`));
    const { workloads, customFaults = {}, actions = {}, defaults, can } = system.plan(fixed, 'register');
    this.actions = Object.keys(actions);
    this.keepsLoad = system.hunt?.keepsLoad === true;
    this.hasQuorums = can.has('quorums');
    const lowersRate = traitsOf(fixed.environment).isVirtual && fixed.rate === undefined && !this.keepsLoad;
    const rate = lowersRate ? askedRate(defaults?.rate ?? runOptions.rate.default ?? '') : 0;
    this.#busyRate = rate === 0 ? null : Math.min(rate === 'max' ? simulatedRateMax : rate, simulatedRateMax);
    refuseUnknownNames(system, workloads, { custom: Object.keys(customFaults), actions: this.actions });
    const wanted =
      fixed.workload === undefined ? workloads.filter((name) => !without.includes(name)) : [fixed.workload];
    const [first] = wanted;
    if (first === undefined)
      throw new UsageError(`"hunt.without" of ${system.name} leaves no workload; give --workload.`);
    const plain = { set: [], faults: [], intervalS: 10, seed: 0 };
    this.workloads = wanted.filter((workload) => this.refusal({ ...plain, workload }) === null);
    if (this.workloads.length === 0) this.plan({ ...plain, workload: first }); // throws the reason
  }

  /**
   * Consecutive turns take the kinds of faults in order, so a short hunt meets all of them. The turn is the seed, unless it is given. Only
   * the kinds of the first of the `wishes` that has any are taken.
   */
  draw(seed: number, { turn: number = seed, wishes = [] }: DrawnKinds = {}): Combination {
    const rng = seededRng(seed).fork('combination');
    const workload = rng.pick(this.workloads);
    const set = this.settings.map((values) => rng.pick(values));
    const load = this.#busyRate !== null && { isBusy: rng.fork('load').fraction() < busyChance };
    const base = { workload, set, faults: [], intervalS: rng.pick(intervalsS), ...load, seed };
    const all = this.faults(base);
    const kinds = wishes.map((isWished) => all.filter(isWished)).find(({ length }) => length > 0) ?? all;
    const isLong = traitsOf(this.fixed.environment).isVirtual && base.intervalS * faultsPerDraw > runS;
    const chosen = Array.from({ length: Math.min(isLong ? 1 : faultsPerDraw, kinds.length) }, (_kind, place) => {
      const turn = (number % 2 ** 32) * faultsPerDraw + place;
      // Each pass has another order, so that all pairs of kinds meet.
      const pass = seededRng(Math.floor(turn / kinds.length)).shuffled(kinds);
      return pass[turn % kinds.length] ?? [];
    }).flat();
    return chosen.reduce<Combination>((one, kind) => this.#withFault(one, kind, rng), base);
  }

  /** Keeps the workload and one fault at least. It changes the seed, and the timing, a setting or the other faults. */
  vary(one: Combination, seed: number): Combination {
    const rng = seededRng(seed).fork('variation');
    const same = { ...one, seed };
    const kinds = this.faults(one);
    const changes = [(): Combination => ({ ...same, intervalS: rng.pick(intervalsS) })];
    const withOther = (kept: number) => (): Combination =>
      this.#withFault({ ...same, faults: rng.shuffled(one.faults).slice(0, kept) }, rng.pick(kinds), rng);
    if (kinds.length > 0) changes.push(withOther(1), withOther(faultsMax - 1));
    if (this.settings.length > 0) {
      const place = rng.int(0, this.settings.length - 1);
      const other = { ...same, set: one.set.with(place, rng.pick(this.settings[place] ?? [])) };
      // With another setting, the system may not have to survive the same faults.
      if (JSON.stringify(this.faults(other)) === JSON.stringify(kinds)) changes.push(() => other);
    }
    const varied = rng.pick(changes)();
    return this.refusal(varied) === null ? varied : same;
  }

  /** The kinds of faults that can be drawn with this workload and these settings; none if the user has fixed the faults. */
  faults({ workload, set }: Pick<Combination, 'workload' | 'set'>): readonly SurvivedFault[] {
    if (this.fixed.nemesis !== undefined) return [];
    const key = JSON.stringify([workload, set]);
    const faults = this.#faults.get(key) ?? this.#possibleFaults({ workload, set });
    this.#faults.set(key, faults);
    return faults;
  }

  #possibleFaults({ workload, set }: Pick<Combination, 'workload' | 'set'>): readonly SurvivedFault[] {
    const { faults = [], without = [] } = this.#system.hunt ?? {};
    const one = { workload, set, faults: [], intervalS: 10, seed: 0 };
    const { can } = this.#system.plan(this.#request(one), 'register');
    const isPossible = (entry: string): boolean => this.refusal({ ...one, faults: [entry] }) === null;
    const relatives = without.flatMap((word) => excludedWith.get(word) ?? []);
    const survived = survivedFaults(can, [...without, ...relatives]);
    // A crash is a kill at a system call. Only `check` knows whether this machine may trace.
    const hasCrash = this.#check !== undefined && survived.some(({ whole }) => whole === 'kill');
    const crashes = hasCrash && ![...faults, ...without].some((name) => name.startsWith('crash')) ? ['crash'] : [];
    const actions = this.actions.filter((name) => ![...faults, ...without].includes(name));
    return [...survived, ...[...faults, ...crashes, ...actions].map((whole) => ({ whole, variants: [] }))]
      .map(({ whole, variants }) => ({
        whole: whole !== null && isPossible(whole) ? whole : null,
        variants: variants.filter(isPossible),
      }))
      .filter(({ whole, variants }) => whole !== null || variants.length > 0);
  }

  /** Whether the nodes are killed and restarted, but the definition neither offers nor excludes power failures. */
  lacksPower(one: Combination): boolean {
    const { faults = [], without = [] } = this.#system.hunt ?? {};
    return this.faults(one).some(({ whole }) => whole === 'kill') && ![...faults, ...without].includes('power');
  }

  /** @throws UsageError */
  plan(one: Combination): RunPlan {
    const plan = prepareRun(undefined, this.#request(one), this.#system);
    this.#check?.(plan);
    return one.avoided === undefined ? plan : avoiding(plan, one.avoided);
  }

  /** A short run of the same clients, without faults. @throws UsageError */
  calmPlan(one: Combination): RunPlan {
    const { when: _when, episodes: _episodes, omit: _omit, ...request }: RunRequest = this.#request(one);
    return prepareRun(undefined, { ...request, ...calm, seed: String(one.seed) }, this.#system);
  }

  /** The options of `run` that were drawn, without the long list of episodes. */
  text(one: Combination): string {
    const request = this.#request(one);
    const { workload, nemesis, nemesisInterval, timeLimit, seed, rate } = request;
    const set = one.set.flatMap((setting) => ['--set', setting]);
    const timing = ['--nemesis-interval', nemesisInterval, '--time-limit', timeLimit];
    const load = rate === undefined || rate === this.fixed.rate ? [] : ['--rate', rate];
    const dense = Object.entries({ ...one.options, ...one.dense })
      .filter(
        ([name]) => !['nemesisInterval', 'timeLimit', 'rate', 'episodes', ...Object.keys(this.fixed)].includes(name),
      )
      .flatMap(([name, value]) => [`--${name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`, value]);
    const words = ['--workload', workload, ...set, '--nemesis', nemesis, ...timing, ...load, ...dense, '--seed', seed];
    return words.map(shellQuoted).join(' ');
  }

  /** Adds an entry of `kind`, if it can be planned with the others. */
  #withFault(one: Combination, { whole, variants }: SurvivedFault, rng: Rng): Combination {
    const entry = whole !== null && (variants.length === 0 || rng.fraction() < 0.5) ? whole : rng.pick(variants);
    const aimed = rng.fraction() < 1 / 3 ? [`${entry}@leader`, entry] : [entry];
    const larger = aimed.map((fault) => ({ ...one, faults: [...new Set([...one.faults, fault])] }));
    return larger.find((candidate) => this.refusal(candidate) === null) ?? one;
  }

  #request({ workload, set, faults, intervalS, isBusy = false, dense, options, seed }: Combination) {
    const fittingS = Math.min(intervalS, Math.max(intervalMinS, Math.floor(this.#runMaxS / faultsPerDraw)));
    const { nemesis = faults.join(',') || 'none', nemesisInterval = String(fittingS) } = this.fixed;
    const intervalMs = durationMs('--nemesis-interval', nemesisInterval, { bare: 'seconds' });
    // A simulated cluster starts at little cost, and a short failing run shrinks quickly.
    const wantedMax = traitsOf(this.fixed.environment).isVirtual ? faultsPerDraw : windowsMax;
    const windows = Math.max(
      nemesis.split(',').length,
      Math.min(wantedMax, Math.floor((Math.min(runS, this.#runMaxS) * 1000) / intervalMs)),
    );
    const { when: _when, episodes: _episodes, ...ofAll } = this.fixed;
    return {
      ...ofAll,
      ...(this.#busyRate !== null && { rate: String(Math.ceil(this.#busyRate * (isBusy ? 1 : quietShare))) }),
      workload,
      set: [...set, ...(this.fixed.set ?? [])],
      nemesis,
      nemesisInterval,
      timeLimit: String((windows * Math.round(intervalMs)) / 1000),
      seed: String(seed),
      ...((dense ?? options) !== undefined && { ...options, ...dense, ...this.#given }),
    };
  }

  /** Why the combination cannot run; null: it can. */
  refusal(one: Combination): UsageError | null {
    try {
      this.plan(one);
      return null;
    } catch (error) {
      if (error instanceof UsageError) return error;
      throw error;
    }
  }
}

/** The combinations in the given environment, or else in the one that `run` prefers. Asks no Docker engine. @throws UsageError */
export function likelyCombinations(
  system: TestedSystem,
  fixed: FixedOptions,
  huntMs: number | null = null,
): Combinations {
  return new Combinations(system, { environment: usualEnvironment(system), ...fixed }, huntMs);
}

/** A misspelt name would silently change what is tested. @throws UsageError */
function refuseUnknownNames(
  system: TestedSystem,
  workloads: readonly string[],
  { custom, actions }: Readonly<Record<'custom' | 'actions', readonly string[]>>,
): void {
  const { faults = [], without = [] } = system.hunt ?? {};
  const bundled = namedFaults.flatMap(({ word, variants }) => [word, ...variants.map((one) => `${word}:${one}`)]);
  const lists = [
    ['faults', faults, [...bundled, ...custom, ...actions]],
    ['without', without, [...workloads, ...bundled, ...actions]],
  ] as const;
  for (const [key, names, known] of lists) {
    const unknown = names.find((name) => !known.includes(name));
    if (unknown === undefined) continue;
    throw new UsageError(`"hunt.${key}" of ${system.name}: "${unknown}" is unknown; ${suggestion(unknown, known)}`);
  }
}
