import * as z from 'zod/mini';
import type { RunStatistics } from '../runs/run-statistics.ts';

/** The tries of one case of the list: all, and those that took effect in a run that passed. */
export type CaseCell = Readonly<{ tries: number; effective: number }>;

export type SavedCases = Readonly<Record<string, CaseCell>>;

export const casesSchema: z.ZodMiniType<SavedCases> = z.record(
  z.string(),
  z.object({ tries: z.number(), effective: z.number() }),
);

/** Each change brings calls of its own, so the cases that were tried longest ago are forgotten. */
const casesMax = 10_000;

/** Counts the tries of each case. That is the position of a hunt in its list. Pure. */
export class CaseTable {
  readonly #cells: Map<string, CaseCell>;

  constructor(saved: SavedCases = {}) {
    this.#cells = new Map(Object.entries(saved));
  }

  save(): SavedCases {
    return Object.fromEntries([...this.#cells].slice(-casesMax));
  }

  of(name: string): CaseCell {
    return this.#cells.get(name) ?? { tries: 0, effective: 0 };
  }

  learn({ cases = [] }: Pick<RunStatistics, 'cases'>): void {
    for (const { name, isEffective } of cases) {
      const { tries, effective } = this.of(name);
      this.#cells.delete(name);
      this.#cells.set(name, { tries: tries + 1, effective: effective + Number(isEffective) });
    }
  }
}
