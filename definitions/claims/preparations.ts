import { claimsWhere } from '#checker';
import type { CountedRun, Election } from './claimed-run.ts';

/** The phase 1 that covers a round of an instance. `from`: the first round that it covers. `isCommon`: it holds for all instances. */
export type Preparation = Readonly<{
  from: number;
  isCommon: boolean;
  /** Empty: no promise was logged. */
  promisers: readonly string[];
  election: Election | undefined;
}>;

export type PreparationFinder = (place: Readonly<{ round: number; instance: number }>) => Preparation | undefined;

/**
 * Promises and their election cover the rounds up to the next promise, because a leader may use several rounds after one phase 1, such as
 * a fast one and its recovery. The election may name any of these rounds. If the claims do not fit, they cover only their own round. Pure.
 */
export function preparationFinder({ journals, elections, misfit }: CountedRun): PreparationFinder {
  const promises = new ByRound(
    journals.flatMap(({ node, records }) =>
      claimsWhere(records, (record) => record.kind === 'promise' || record.kind === 'promise-instance').map(
        (record): Placed & Readonly<{ node: string }> => ({ ...record, node }),
      ),
    ),
  );
  const elected = new ByRound(elections);
  return ({ round, instance }) => {
    const lowest = misfit === null ? 0 : round;
    const promised = promises.latest(instance, lowest, round);
    const start = promised[0]?.round ?? lowest;
    const isCommon = promised.some((promise) => promise.instance === undefined);
    // Among the promises of single instances, an election without one belongs to an unknown instance.
    const election = elected
      .latest(instance, start, round)
      .findLast((one) => one.instance !== undefined || isCommon || promised.length === 0 || one.round === round);
    const promisers = promised.map(({ node }) => node);
    if (election === undefined)
      return promised.length === 0 ? undefined : { from: start, isCommon, promisers, election };
    // A further election after the same promises has counted the votes of the round before it.
    const isFurther =
      elected.latest(instance, start, election.round - 1).length > 0 ||
      elected.latest(instance, election.round, election.round).some((one) => one.instance !== election.instance);
    return { from: promised.length === 0 || isFurther ? election.round : start, isCommon, promisers, election };
  };
}

/** `instance` absent: it holds for all. */
type Placed = Readonly<{ round: number; instance?: number }>;

class ByRound<Item extends Placed> {
  /** For each instance, the items of each round, in the order of the rounds. */
  readonly #groups = new Map<number | undefined, readonly (readonly [number, readonly Item[]])[]>();

  constructor(items: readonly Item[]) {
    for (const [instance, own] of Map.groupBy(items, (item) => item.instance)) {
      const groups = [...Map.groupBy(own, ({ round }) => round)];
      this.#groups.set(
        instance,
        groups.toSorted(([one], [other]) => one - other),
      );
    }
  }

  /** The items of the highest round within these bounds that hold for the instance. Those for all instances come first. */
  latest(instance: number, lowest: number, highest: number): readonly Item[] {
    const items = [...this.#upTo(undefined, highest), ...this.#upTo(instance, highest)];
    const round = Math.max(lowest, items[0]?.round ?? 0, items.at(-1)?.round ?? 0);
    return items.filter((item) => item.round === round);
  }

  #upTo(instance: number | undefined, highest: number): readonly Item[] {
    const groups = this.#groups.get(instance) ?? [];
    let [low, high] = [0, groups.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((groups[middle]?.[0] ?? 0) <= highest) low = middle + 1;
      else high = middle;
    }
    return groups[low - 1]?.[1] ?? [];
  }
}
