import type { VerdictKind } from '#checker';
import type { Combination } from '../runs/combination.ts';

type Drawn = Pick<Combination, 'workload' | 'set'>;

const failuresMin = 2;

/** The values of settings with which a workload has always failed. A hunt that goes on avoids them, because that failure hides others. */
export class FailingSettings {
  readonly #settings: readonly (readonly string[])[];
  /** By workload and value. Null: a run has not failed. */
  readonly #failures = new Map<string, number | null>();

  /** `settings`: as in `Combinations`. */
  constructor(settings: readonly (readonly string[])[]) {
    this.#settings = settings;
  }

  learn({ workload, set }: Drawn, verdict: VerdictKind): void {
    for (const key of set.map((value) => `${workload} ${value}`)) {
      const before = this.#failures.get(key);
      this.#failures.set(key, verdict !== 'invalid' || before === null ? null : (before ?? 0) + 1);
    }
  }

  /** The values of `set`, with another one in the place of each that has always failed. A rare value stays rare, because it may be costly. */
  avoided({ workload, set }: Drawn): readonly string[] {
    const fails = (value: string): boolean => (this.#failures.get(`${workload} ${value}`) ?? 0) >= failuresMin;
    return set.map((value, index) => {
      const values = this.#settings[index] ?? [];
      const weight = (one: string): number => values.filter((each) => each === one).length;
      return fails(value) ? (values.find((other) => !fails(other) && weight(other) >= weight(value)) ?? value) : value;
    });
  }
}
