import * as z from 'zod/mini';
import type { CountedExchange, NodesInRoles } from '#interfaces';
import {
  isOfRequest,
  policy,
  roleOfNode,
  type ServiceAim,
  type ServiceFailure,
  serviceEpisodeName,
  serviceFailures,
} from '#nemesis';
import { exchangeSchema, type RunStatistics } from '../runs/run-statistics.ts';

/** A kind of request between two roles. `tries`: the faults that have waited for its answer, by outcome. `strikes`: those that met it. */
export type ExchangeCell = CountedExchange & Readonly<{ tries: Readonly<Record<string, number>>; strikes: number }>;

export const exchangesSchema: z.ZodMiniType<readonly ExchangeCell[]> = z.array(
  z.intersection(exchangeSchema, z.object({ tries: z.record(z.string(), z.number()), strikes: z.number() })),
);

/** A kind of request. `tries`: of one failure. `weight`: how much it deserves them. */
type Request = Readonly<{ words: string; tries: number; weight: number }>;

const { syncedFactor, countMin } = policy.services;
const cellsMax = 200;

/** Learns which roles talk, and which faults their requests have had. Pure. */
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

  /** The requests between two roles at whose answers a failure can wait. */
  requests({ caller, callee, failure }: Omit<ServiceAim, 'words'>): readonly Request[] {
    return this.#cells
      .filter((cell) => cell.caller === caller && cell.callee === callee && cell.count >= countMin)
      .map(({ words, count, synced, tries, strikes }) => {
        // A request that only a start sends, or that a new build has dropped, is waited for in vain.
        const chance = (strikes + 1) / (Object.values(tries).reduce((sum, own) => sum + own, 0) + 1);
        const weight = chance * (1 + ((syncedFactor - 1) * synced) / count);
        return { words, tries: tries[outcomeOf(failure)] ?? 0, weight };
      });
  }
}

function withTries(cell: ExchangeCell, episodes: RunStatistics['episodes']): ExchangeCell {
  const tries = { ...cell.tries };
  let { strikes } = cell;
  for (const failure of serviceFailures.filter(isOfRequest)) {
    const own = episodes.filter(({ name }) => name === serviceEpisodeName({ ...cell, failure }));
    if (own.length > 0) tries[outcomeOf(failure)] = (tries[outcomeOf(failure)] ?? 0) + own.length;
    strikes += own.filter(({ isEffective }) => isEffective).length;
  }
  return { ...cell, tries, strikes };
}

function outcomeOf(failure: ServiceFailure): string {
  return failure.slice('answer:'.length);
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
