import type { Combination } from './combinations.ts';
import type { HuntedCases } from './hunt-cases.ts';
import { type HuntedPlan, type HuntedSystem, huntedSystem } from './hunt-report.ts';
import type { PlanAttempt } from './hunt-runs.ts';
import type { Attempt } from './search.ts';
import { nothingTried, triedTogether } from './tried.ts';
import { type OfferedFaults, Unproved } from './unproved.ts';
import { type FinishedRun, type Untried, untried } from './untried.ts';

type Offer = OfferedFaults &
  Readonly<{
    combinations: Readonly<{ workloads: readonly string[] }>;
    isSimulated: boolean;
  }>;

type Ending = Pick<HuntedSystem, 'firstSeed' | 'durationMs' | 'isInterrupted'> &
  Readonly<{ store: string; runsMax: number | null }>;

/** The first runs that ended `unknown` are kept, so that the user can see why. */
const unknownKeptMax = 3;
/** A hunt that continues keeps the first run of so many kinds of failure. */
const failuresKeptMax = 20;
/** Failures that look alike may have different causes. So the commands of this many later ones are kept, without their files. */
const laterMax = 5;

/** What a hunt remembers of its runs, wherever they ran. Pure. */
export class HuntRecord {
  readonly #name: string;
  readonly #offer: Offer;
  readonly #finished: FinishedRun[] = [];
  readonly #unknown: HuntedPlan[] = [];
  readonly #failures = new Map<string, { first: HuntedPlan; count: number; later: HuntedPlan[] }>();
  readonly #repeats = { twice: 0, different: 0, first: null as HuntedPlan | null };
  readonly #unproved: Unproved;
  #tried = nothingTried;
  #lastNewsRun = 0;

  /** `name`: of the system. */
  constructor(name: string, offer: Offer) {
    this.#name = name;
    this.#offer = offer;
    this.#unproved = new Unproved(offer);
  }

  get untried(): Untried {
    return untried({ faults: this.#offer.kinds, workloads: this.#offer.combinations.workloads }, this.#finished);
  }

  /** The faults that the next runs should prefer. Those of the definition come first, because the hunt is not `valid` without them. */
  get wantedFaults(): readonly string[] {
    const { declared, idle } = this.#unproved;
    const untriedOnes = declared.filter((name) => !idle.includes(name));
    return untriedOnes.length > 0 ? untriedOnes : [...this.untried.faults, ...declared];
  }

  isNewFailure(ended: Attempt): boolean {
    const failures = this.#failures;
    return ended.verdict === 'invalid' && failures.size < failuresKeptMax && !failures.has(keyOf(ended));
  }

  /** The directories that the report will name if this run is added next. */
  keptDirectories(ended: HuntedPlan): readonly string[] {
    const { directory, second } = ended;
    if (directory === null) return [];
    if (second?.difference && this.#repeats.first === null) return [directory, second.directory];
    return this.isNewFailure(ended) || this.#isEarlyUnknown(ended) ? [directory] : [];
  }

  add(ended: HuntedPlan): void {
    const { number, verdict, freshCount, second, one, injected, tried = nothingTried } = ended;
    if (this.#isEarlyUnknown(ended)) this.#unknown.push(ended);
    this.#finished.push({ faults: one.faults, workload: one.workload, injected });
    this.#unproved.add(ended);
    this.#tried = triedTogether(this.#tried, tried);
    if (freshCount > 0) this.#lastNewsRun = number;
    if (second !== undefined) this.#repeats.twice += 1;
    if (second?.difference) {
      this.#repeats.different += 1;
      this.#repeats.first ??= ended;
    }
    if (this.isNewFailure(ended)) this.#failures.set(keyOf(ended), { first: ended, count: 0, later: [] });
    const known = verdict === 'invalid' ? this.#failures.get(keyOf(ended)) : undefined;
    if (known === undefined) return;
    if (++known.count > 1 && known.later.length < laterMax) known.later.push(ended);
  }

  report(hunted: HuntedCases<Combination, PlanAttempt>, { runsMax, ...ending }: Ending): HuntedSystem {
    return huntedSystem(hunted, {
      failures: [...this.#failures.values()],
      unknown: this.#unknown,
      tried: this.#tried,
      lastNewsRun: this.#lastNewsRun,
      untried: this.untried,
      unproved: this.#unproved.owed,
      idleFaults: this.#unproved.idle,
      missedFaults:
        this.#finished.length === runsMax
          ? this.untried.faults.filter((name) => this.#unproved.declared.includes(name))
          : this.untried.faults,
      hasAllRuns: this.#finished.length === runsMax,
      repeats: this.#offer.isSimulated ? { ...this.#repeats, name: this.#name } : null,
      ...ending,
    });
  }

  #isEarlyUnknown({ verdict }: Attempt): boolean {
    return verdict === 'unknown' && this.#unknown.length < unknownKeptMax;
  }
}

function keyOf({ fingerprint, kind = '' }: Attempt): string {
  return `${fingerprint} ${kind}`;
}
