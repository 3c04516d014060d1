import { isCount } from '#foundation';
import type { CostKind, CostSeries, RunCosts } from '#interfaces';

/** The values of one series in one step. */
export type CostReading = Omit<CostSeries, 'values'> & Readonly<{ value: number | null }>;

type Row = Omit<CostSeries, 'values'> & { values: (number | null)[] };

export const costKinds: readonly CostKind[] = [
  'dials',
  'packets',
  'failedCalls',
  'bytesWritten',
  'memory',
  'openFiles',
];

/** The file has about so many values at most. Links grow with the square of the nodes, so a large cluster gets fewer steps. */
const valuesMax = 100_000;
const stepsMax = { least: 120, most: 1800 } as const;

/** Gathers the costs of a run, step by step. When it has too many steps, it joins each two into one that is twice as long. */
export class CostTable {
  readonly #rows = new Map<string, Row>();
  readonly #stepsMax: number;
  readonly #absent: 0 | null;
  #steps = 0;
  #stepMs = 1000;

  /** `absent`: the value of a series in a step without a reading of it. */
  constructor(nodeCount: number, absent: 0 | null) {
    this.#absent = absent;
    const fitting = 2 * Math.floor(valuesMax / (4 * nodeCount * (nodeCount + 1)));
    this.#stepsMax = Math.min(stepsMax.most, Math.max(stepsMax.least, fitting));
  }

  /** The time of the history at which the present step ends. */
  get nextMs(): number {
    return (this.#steps + 1) * this.#stepMs;
  }

  get costs(): RunCosts {
    const rows = [...this.#rows.values()];
    const isCounted = (kind: CostKind): boolean => rows.some((row) => row.kind === kind && row.values.some(isCount));
    const uncounted = this.#absent === 0 ? [] : costKinds.filter((kind) => !isCounted(kind));
    const series = rows.filter(({ kind, values }) => !uncounted.includes(kind) && values.some((value) => value !== 0));
    return { version: 1, stepMs: this.#stepMs, series, ...(uncounted.length > 0 && { uncounted }) };
  }

  endStep(readings: readonly CostReading[]): void {
    const absent = this.#absent;
    for (const { value, ...name } of readings) {
      const key = `${name.kind} ${name.node} ${name.peer}`;
      const row = this.#rows.get(key) ?? { ...name, values: Array.from({ length: this.#steps }, () => absent) };
      this.#rows.set(key, row);
      row.values.push(value);
    }
    this.#steps += 1;
    for (const { values } of this.#rows.values()) if (values.length < this.#steps) values.push(absent);
    if (this.#steps < this.#stepsMax) return;
    for (const row of this.#rows.values()) row.values = joinedPairs(row);
    this.#steps /= 2;
    this.#stepMs *= 2;
  }
}

/** Whether the values of a kind are levels at the end of a step, and not sums over it. */
export function isLevel(kind: CostKind): boolean {
  return kind === 'memory' || kind === 'openFiles';
}

function joinedPairs({ kind, values }: Row): (number | null)[] {
  return Array.from({ length: values.length / 2 }, (_, step) => {
    const [first = null, second = null] = values.slice(2 * step, 2 * step + 2);
    if (isLevel(kind)) return second;
    return first === null || second === null ? null : first + second;
  });
}
