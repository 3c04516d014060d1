import * as z from 'zod/mini';
import type { Rng } from '#interfaces';
import { familiesOfPair, pairName, policy, weightOfPair } from '#nemesis';
import type { RunStatistics } from '../runs/run-statistics.ts';

/** The episodes of one pair: all, those in which both steps took effect, and those that reached new code or a rare place. */
export type PairCell = Readonly<{ tries: number; effective: number; news: number }>;

export type SavedPairs = Readonly<Record<string, PairCell>>;

export const pairsSchema: z.ZodMiniType<SavedPairs> = z.record(
  z.string(),
  z.object({ tries: z.number(), effective: z.number(), news: z.number() }),
);

const untried: PairCell = { tries: 0, effective: 0, news: 0 };
const { missCounts, headStart, novelty } = policy.pairs;

/** Counts the episodes of each pair of families, and chooses those that have had the fewest tries for their weight. Pure. */
export class PairTable {
  readonly #cells: Map<string, PairCell>;

  constructor(saved: SavedPairs = {}) {
    this.#cells = new Map(Object.entries(saved));
  }

  save(): SavedPairs {
    return Object.fromEntries(this.#cells);
  }

  learn({ episodes }: Pick<RunStatistics, 'episodes'>): void {
    for (const { name, isEffective, isNovel } of episodes) {
      if (familiesOfPair(name) === null) continue;
      const { tries, effective, news } = this.#cells.get(name) ?? untried;
      this.#cells.set(name, {
        tries: tries + 1,
        effective: effective + Number(isEffective),
        news: news + Number(isNovel),
      });
    }
  }

  /** Untried pairs come first. After that each gets tries by its weight, and more if it reaches new code. */
  choose(
    families: readonly string[],
    count: number,
    { restartWeight = 1, rng }: Readonly<{ restartWeight?: number; rng: Rng }>,
  ): readonly string[] {
    const cells = rng
      .shuffled(families.flatMap((first) => families.map((second) => [first, second] as const)))
      .map(([first, second]) => {
        const name = pairName(first, second);
        const { tries, effective, news } = this.#cells.get(name) ?? untried;
        const restarts = [first, second].filter((family) => family === 'down').length;
        const weight =
          weightOfPair(first, second) *
          restartWeight ** restarts *
          (1 + ((novelty.factor - 1) * news) / (tries + novelty.doubtTries));
        return { name, weight, spent: effective + missCounts * (tries - effective) };
      });
    const debt = ({ spent, weight }: (typeof cells)[number]): number => (spent + headStart) / weight;
    return Array.from({ length: cells.length === 0 ? 0 : count }, () => {
      const next = cells.reduce((best, cell) => (debt(cell) < debt(best) ? cell : best));
      next.spent += 1;
      return next.name;
    });
  }
}
