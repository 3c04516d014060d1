import { Budget, type BudgetOptions, type Limit } from '../linearizability/budget.ts';

/** The limits of a transaction check, and its progress callback. Without a clock there is no time limit. */
export type EffortOptions = Partial<Omit<BudgetOptions, 'stepsMax'>>;

/** Thrown when a limit is reached. Only the check catches it, and keeps the anomalies found so far. */
export class LimitReached extends Error {
  override readonly name = 'LimitReached';
  readonly limit: Limit;

  constructor(limit: Limit) {
    super(`the ${limit} limit was reached`);
    this.limit = limit;
  }
}

/** Steps between two clock reads. A step takes tens of nanoseconds. */
const stepsPerLook = 65_536;

/** The stages of a check, in order. Each counts as an equal share of the progress. */
export const stages = ['transactions', 'versions', 'anomalies', 'dependencies', 'cycles'] as const;
export type Stage = (typeof stages)[number];

/** Counts the steps and the array bytes of a transaction check, and stops the check at a limit. */
export class Effort {
  readonly #budget: Budget;
  readonly #total: number;
  #stepsLeft = stepsPerLook;
  #stage: Stage = 'transactions';

  /** `total`: the number of transactions. */
  constructor({ now, timeLimitMs, memoryLimitBytes, onProgress }: EffortOptions, total: number) {
    this.#budget = new Budget({
      now: now ?? (() => 0),
      timeLimitMs: timeLimitMs ?? Number.POSITIVE_INFINITY,
      memoryLimitBytes: memoryLimitBytes ?? Number.POSITIVE_INFINITY,
      ...(onProgress && { onProgress }),
    });
    this.#total = total;
    this.#budget.expect(total);
  }

  get stage(): Stage {
    return this.#stage;
  }

  /** Begins a stage. @throws LimitReached */
  begin(stage: Stage): void {
    this.#stage = stage;
    this.#look();
  }

  /** Counts steps. @throws LimitReached */
  spend(steps: number): void {
    this.#stepsLeft -= steps;
    if (this.#stepsLeft < 0) this.#look();
  }

  /** Accounts for arrays that are about to be allocated. @throws LimitReached */
  reserve(bytes: number): void {
    if (!this.#budget.reserve(bytes)) throw new LimitReached('memory');
  }

  /** Releases reserved bytes. */
  release(bytes: number): void {
    this.#budget.release(bytes);
  }

  #look(): void {
    this.#stepsLeft = stepsPerLook;
    const done = Math.floor((this.#total * stages.indexOf(this.#stage)) / stages.length);
    const limit = this.#budget.limitReached(done);
    if (limit !== null) throw new LimitReached(limit);
  }
}
