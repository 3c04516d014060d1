import * as z from 'zod/mini';
import type { CountedExchange, NodesInRoles, Rng } from '#interfaces';
import { type AnswerOutcome, answerName, answerOutcomes, policy, roleOfNode } from '#nemesis';
import { exchangeSchema, type RunStatistics } from '../runs/run-statistics.ts';

/** A kind of request between two roles. `tries`: the faults that have waited for its answer, by outcome. `strikes`: those that met it. */
export type ExchangeCell = CountedExchange & Readonly<{ tries: Readonly<Record<string, number>>; strikes: number }>;

export const exchangesSchema: z.ZodMiniType<readonly ExchangeCell[]> = z.array(
  z.intersection(exchangeSchema, z.object({ tries: z.record(z.string(), z.number()), strikes: z.number() })),
);

/** `isAllowed`: whether the run can have the episode with this name. `others`: the number of its other episodes. */
type Choice = Readonly<{ isAllowed: (name: string) => boolean; others: number; rng: Rng }>;

const { share, weights, syncedFactor, countMin } = policy.answers;
const outcomes = Object.keys(answerOutcomes) as readonly AnswerOutcome[];
const cellsMax = 200;

/** Learns which roles talk, and chooses the requests that have had the fewest faults for their weight. Pure. */
export class ExchangeTable {
  #cells: readonly ExchangeCell[];

  constructor(saved: readonly ExchangeCell[] = []) {
    this.#cells = saved;
  }

  save(): readonly ExchangeCell[] {
    return this.#cells;
  }

  learn({ exchanges = [], episodes }: Pick<RunStatistics, 'exchanges' | 'episodes'>): void {
    const keyOf = ({ caller, callee, words }: CountedExchange): string => [caller, callee, words].join(':');
    const cells = new Map(this.#cells.map((cell) => [keyOf(cell), cell]));
    for (const seen of exchanges) {
      const { count = 0, synced = 0, tries = {}, strikes = 0 } = cells.get(keyOf(seen)) ?? {};
      cells.set(keyOf(seen), { ...seen, count: count + seen.count, synced: synced + seen.synced, tries, strikes });
    }
    this.#cells = [...cells.values()]
      .toSorted((one, other) => other.count - one.count)
      .slice(0, cellsMax)
      .map((cell) => withTries(cell, episodes));
  }

  /** The names of episodes, the most promising first. */
  choose({ isAllowed, others, rng }: Choice): readonly string[] {
    const usable = this.#cells.filter(({ count }) => count >= countMin);
    const aims = rng
      .shuffled(usable.flatMap((cell) => outcomes.map((outcome) => aimAt(cell, outcome))))
      .filter(({ name }) => isAllowed(name));
    const count = aims.length === 0 ? 0 : others * share[aims.some(({ tries }) => tries === 0) ? 'untried' : 'usual'];
    // A first try counts for much more than a second one.
    const debt = ({ tries, weight }: (typeof aims)[number]): number => (tries + 1 / 8) / weight;
    return Array.from({ length: Math.min(Math.ceil(count), policy.mix.episodesMax.listed) }, () => {
      const next = aims.reduce((best, aim) => (debt(aim) < debt(best) ? aim : best));
      next.tries += 1;
      return next.name;
    });
  }
}

function aimAt(cell: ExchangeCell, outcome: AnswerOutcome): { name: string; weight: number; tries: number } {
  const allTries = Object.values(cell.tries).reduce((sum, count) => sum + count, 0);
  // A request that only a start sends, or that a new build has dropped, is waited for in vain.
  const chance = (cell.strikes + 1) / (allTries + 1);
  const weight = weights[outcome] * chance * (1 + ((syncedFactor - 1) * cell.synced) / cell.count);
  return { name: answerName({ ...cell, outcome }), weight, tries: cell.tries[outcome] ?? 0 };
}

function withTries(cell: ExchangeCell, episodes: RunStatistics['episodes']): ExchangeCell {
  const tries = { ...cell.tries };
  let { strikes } = cell;
  for (const outcome of outcomes) {
    const own = episodes.filter(({ name }) => name === answerName({ ...cell, outcome }));
    if (own.length > 0) tries[outcome] = (tries[outcome] ?? 0) + own.length;
    strikes += own.filter(({ isEffective }) => isEffective).length;
  }
  return { ...cell, tries, strikes };
}

/**
 * The exchanges of a run with roles in place of their nodes. Those within a role belong to its own protocol, and are left out. Words that
 * came only once may be those of a key, so such requests also count without them.
 */
export function betweenRoles(exchanges: readonly CountedExchange[], cluster: NodesInRoles): readonly CountedExchange[] {
  return exchanges.flatMap((one) => {
    const [caller, callee] = [one.caller, one.callee].map((node) => roleOfNode(cluster, node)?.name);
    if (caller === undefined || callee === undefined || caller === callee) return [];
    return [...new Set([one.words, ...(one.count === 1 ? [''] : [])])].map((words) => ({
      ...one,
      caller,
      callee,
      words,
    }));
  });
}
