/**
 * A rare failure that needs no fault comes with any steps, sooner or later. So the steps are believed only if runs without them pass for so
 * many repetitions that luck hardly explains it. A run that has passed with a part of the steps counts too.
 */

/** `failures`: of the measured runs, which have made `rounds` repetitions until they failed or ended. */
export type Measured = Readonly<{ failures: number; rounds: number }>;

/** Luck may explain the result with at most this chance. */
const chanceMax = 0.1;
/** An explanation of a rare failure says that it may need no fault, unless the chance is this small. */
export const chanceOfProof = 0.01;
/** Steps stay because the runs without them have passed, so those runs are selected, and count only with this weight. */
const weightOfPart = 0.5;

/** The passing runs with which the steps that are enough are compared. */
export class Controls {
  readonly #passed: Readonly<{ live: readonly number[]; rounds: number }>[] = [];

  /** The number of runs without any fault. */
  get withoutFault(): number {
    return this.#passed.filter(({ live }) => live.length === 0).length;
  }

  /** Takes a run that has passed with these steps. */
  add(live: readonly number[], rounds: number): void {
    this.#passed.push({ live, rounds });
  }

  /** Whether a run has passed without each one of the `enough` steps, and with all the others. */
  needsEach(enough: readonly number[]): boolean {
    const isWithout = (left: number, live: readonly number[]): boolean =>
      enough.every((index) => live.includes(index) === (index !== left));
    return enough.every((left) => this.#passed.some(({ live }) => isWithout(left, live)));
  }

  /** The repetitions that have passed without some of the `enough` steps. Any other step may have hidden the failure. */
  rounds(enough: readonly number[]): number {
    return this.#passed
      .filter(({ live }) => live.length < enough.length && live.every((index) => enough.includes(index)))
      .reduce((sum, { live, rounds }) => sum + rounds * (live.length === 0 ? 1 : weightOfPart), 0);
  }

  /**
   * The number of further repetitions that have to pass; 0: none. If the faults do not matter, each failure falls into the measured runs
   * with their share of all repetitions that were made.
   */
  missingRounds(enough: readonly number[], { failures, rounds }: Measured, chance: number = chanceMax): number {
    if (failures === 0) return Number.POSITIVE_INFINITY;
    return Math.max(0, Math.ceil(rounds * (chance ** (-1 / failures) - 1) - this.rounds(enough)));
  }
}
