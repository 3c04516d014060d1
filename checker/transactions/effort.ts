import { Budget, type BudgetOptions, type Limit } from '../linearizability/budget.ts';

/** The limits of a transaction check, and its callbacks. Without a clock there is no time limit. */
export type EffortOptions = Partial<Omit<BudgetOptions, 'stepsMax'>> &
  Readonly<{ onViolation?: (sentence: string) => void }>;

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
export const stages = ['transactions', 'versions', 'anomalies', 'dependencies', 'cycles', 'order'] as const;
export type Stage = (typeof stages)[number];

/** The part of the remaining time, and the number of steps, that a part of a check may take. Default: all. */
export type Share = Readonly<{ timeShare?: number; stepsMax?: number }>;

/** Counts the steps and the array bytes of a transaction check, and stops the check at a limit. */
export class Effort {
  readonly #budget: Budget;
  readonly #now: () => number;
  readonly #total: number;
  #stepsLeft = stepsPerLook;
  #stepsBefore = 0;
  #stepsMax = Number.POSITIVE_INFINITY;
  #deadlineMs = Number.POSITIVE_INFINITY;
  #stage: Stage = 'transactions';
  /** Tells of a certain violation, before the check goes on to look for more. */
  readonly announce: (sentence: string) => void;

  /** `total`: the number of transactions. */
  constructor({ now = () => 0, timeLimitMs, memoryLimitBytes, onProgress, onViolation }: EffortOptions, total: number) {
    this.announce = onViolation ?? (() => undefined);
    this.#budget = new Budget({
      now,
      timeLimitMs: timeLimitMs ?? Number.POSITIVE_INFINITY,
      memoryLimitBytes: memoryLimitBytes ?? Number.MAX_SAFE_INTEGER,
      ...(onProgress && { onProgress }),
    });
    this.#now = now;
    this.#total = total;
    this.#budget.expect(total);
  }

  get steps(): number {
    return this.#stepsBefore + stepsPerLook - this.#stepsLeft;
  }

  /** Runs `part` within its share, and then releases the bytes that it reserved. Returns its result, or the limit that it reached. */
  attempt<Result>(
    { timeShare = 1, stepsMax = Number.POSITIVE_INFINITY }: Share,
    part: () => Result,
  ): Result | LimitReached {
    const outer = { stepsMax: this.#stepsMax, deadlineMs: this.#deadlineMs, freeBytes: this.#budget.freeBytes };
    this.#stepsMax = Math.min(outer.stepsMax, this.steps + stepsMax);
    if (timeShare < 1)
      this.#deadlineMs =
        (1 - timeShare) * this.#now() + timeShare * Math.min(outer.deadlineMs, this.#budget.deadlineMs);
    try {
      this.look();
      return part();
    } catch (error) {
      if (error instanceof LimitReached) return error;
      throw error;
    } finally {
      this.#stepsMax = outer.stepsMax;
      this.#deadlineMs = outer.deadlineMs;
      this.release(outer.freeBytes - this.#budget.freeBytes);
    }
  }

  get stage(): Stage {
    return this.#stage;
  }

  /** Begins a stage. @throws LimitReached */
  begin(stage: Stage): void {
    this.#stage = stage;
    this.look();
  }

  /** Counts steps. @throws LimitReached */
  spend(steps: number): void {
    this.#stepsLeft -= steps;
    if (this.#stepsLeft < 0) this.look();
  }

  /** Accounts for arrays that are about to be allocated. @throws LimitReached */
  reserve(bytes: number): void {
    if (!this.#budget.reserve(bytes)) throw new LimitReached('memory');
  }

  /** Releases reserved bytes. */
  release(bytes: number): void {
    this.#budget.release(bytes);
  }

  /** Reads the clock. @throws LimitReached if the time or the steps are used up */
  look(): void {
    this.#stepsBefore = this.steps;
    this.#stepsLeft = stepsPerLook;
    const done = Math.floor((this.#total * stages.indexOf(this.#stage)) / stages.length);
    const limit = this.#budget.limitReached(done);
    if (limit !== null) throw new LimitReached(limit);
    if (Number.isFinite(this.#deadlineMs) && this.#now() > this.#deadlineMs) throw new LimitReached('time');
    if (this.#stepsBefore > this.#stepsMax) throw new LimitReached('steps');
  }
}
