import { policy } from '#nemesis';
import type { Combination } from '../runs/combination.ts';

/** What a later run takes over from an earlier one. */
export type RunChoices = Pick<Combination, 'workload' | 'set' | 'faults'>;

/** Remembers the runs that have reached each changed function, so that a hunt can make more like them. Pure. */
export class ChangeRuns {
  /** `copies`: the runs that were drawn for it. */
  readonly #byFunction = new Map<string, { runs: number; copies: number; latest: RunChoices }>();
  #runs = 0;

  /** `names`: of the changed functions that the run has reached. */
  learn(one: RunChoices, names: readonly string[]): void {
    this.#runs += 1;
    for (const name of new Set(names)) {
      const { runs = 0, copies = 0 } = this.#byFunction.get(name) ?? {};
      this.#byFunction.set(name, { runs: runs + 1, copies, latest: one });
    }
  }

  /** The model for the run with this number: one that has reached the function with the fewest runs. Undefined: it is drawn freely. */
  choose(number: number): RunChoices | undefined {
    if (number % policy.change.runsEvery !== 0) return undefined;
    const [rarest] = [...this.#byFunction.values()]
      .filter(({ runs }) => runs < this.#runs)
      .toSorted((one, other) => one.runs + one.copies - other.runs - other.copies);
    if (rarest !== undefined) rarest.copies += 1;
    return rarest?.latest;
  }
}
