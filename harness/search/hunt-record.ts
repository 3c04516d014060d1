import type { Combination } from './combinations.ts';
import { failureKind } from './failure-kind.ts';
import type { HuntedCases } from './hunt-cases.ts';
import { type HuntedPlan, type HuntedSystem, huntedSystem } from './hunt-report.ts';
import type { PlanAttempt } from './hunt-runs.ts';
import type { Attempt } from './search.ts';
import { nothingTried, triedTogether } from './tried.ts';
import { type FinishedRun, type Untried, untried } from './untried.ts';

/** `kinds`: the entries of `--nemesis` that the hunt can draw. */
type Offer = Readonly<{
  combinations: Readonly<{ workloads: readonly string[] }>;
  kinds: readonly string[];
  isSimulated: boolean;
}>;

type Ending = Pick<HuntedSystem, 'firstSeed' | 'durationMs' | 'isInterrupted'> &
  Readonly<{ store: string; runsMax: number | null }>;

/** The first runs that ended `unknown` are kept, so that the user can see why. */
const unknownKeptMax = 3;
/** A hunt that continues keeps the first run of so many kinds of failure. */
const failuresKeptMax = 20;

/** What a hunt remembers of its runs, wherever they ran. Pure. */
export class HuntRecord {
  readonly #name: string;
  readonly #offer: Offer;
  readonly #finished: FinishedRun[] = [];
  readonly #unknown: HuntedPlan[] = [];
  readonly #failures = new Map<string, { first: HuntedPlan; count: number }>();
  readonly #repeats = { twice: 0, different: 0, first: null as HuntedPlan | null };
  #tried = nothingTried;
  #lastNewsRun = 0;

  /** `name`: of the system. */
  constructor(name: string, offer: Offer) {
    this.#name = name;
    this.#offer = offer;
  }

  get untried(): Untried {
    return untried({ faults: this.#offer.kinds, workloads: this.#offer.combinations.workloads }, this.#finished);
  }

  isNewFailure(ended: Attempt): boolean {
    const failures = this.#failures;
    return ended.verdict === 'invalid' && failures.size < failuresKeptMax && !failures.has(failureKind(ended));
  }

  /** The directories that the report will name if this run is added next. */
  keptDirectories(ended: HuntedPlan): readonly string[] {
    const { directory, second } = ended;
    if (directory === null) return [];
    if (second?.difference && this.#repeats.first === null) return [directory, second.directory];
    return this.isNewFailure(ended) || this.#isEarlyUnknown(ended) ? [directory] : [];
  }

  add(ended: HuntedPlan): void {
    const { number, verdict, news, second, one, injected, tried = nothingTried } = ended;
    if (this.#isEarlyUnknown(ended)) this.#unknown.push(ended);
    this.#finished.push({ faults: one.faults, workload: one.workload, injected });
    this.#tried = triedTogether(this.#tried, tried);
    if (news > 0) this.#lastNewsRun = number;
    if (second !== undefined) this.#repeats.twice += 1;
    if (second?.difference) {
      this.#repeats.different += 1;
      this.#repeats.first ??= ended;
    }
    if (this.isNewFailure(ended)) this.#failures.set(failureKind(ended), { first: ended, count: 0 });
    const known = verdict === 'invalid' ? this.#failures.get(failureKind(ended)) : undefined;
    if (known !== undefined) known.count += 1;
  }

  report(hunted: HuntedCases<Combination, PlanAttempt>, { runsMax, ...ending }: Ending): HuntedSystem {
    return huntedSystem(hunted, {
      failures: [...this.#failures.values()],
      unknown: this.#unknown,
      tried: this.#tried,
      lastNewsRun: this.#lastNewsRun,
      untried: this.untried,
      hasAllRuns: this.#finished.length === runsMax,
      repeats: this.#offer.isSimulated ? { ...this.#repeats, name: this.#name } : null,
      ...ending,
    });
  }

  #isEarlyUnknown({ verdict }: Attempt): boolean {
    return verdict === 'unknown' && this.#unknown.length < unknownKeptMax;
  }
}
