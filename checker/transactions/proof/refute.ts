import type { AssumedOrder } from '../assumed-orders.ts';
import type { Level } from '../isolation-levels.ts';
import { type Dependency, DependencyGraph, type Write, type WriteOrder } from './dependency-graph.ts';
import { factsOf } from './facts.ts';
import type { Transaction } from './transaction.ts';

/** Forbidden cycles, of which every order of the writes closes at least one. */
export type Refutation = readonly (readonly Dependency[])[];

/**
 * Verifies that a few transactions are illegal by themselves. It tries both orders of each two writes of a key, and finds a forbidden cycle in
 * every case. It shares no code with the search, and rests on another definition of the levels.
 *
 * @param spend is called with the number of steps, and may throw to end the attempt
 * @returns null if the transactions are legal
 */
export function refute(
  history: readonly Transaction[],
  level: Level,
  assumed: readonly AssumedOrder[],
  spend: (steps: number) => void,
): Refutation | null {
  const { writes, dependencies, orders } = factsOf(history, level, assumed, spend);
  const graph = new DependencyGraph(history.length, level, spend);
  // Most dependencies lead to a later transaction. Added in this order, they find nothing behind it to search.
  const cycle = graph.add([...dependencies, ...orders.flatMap(dependenciesOf)].sort((one, other) => one.to - other.to));
  if (cycle !== null) return [cycle];
  const isOrdered = new Set(orders.map(({ second }) => second));
  // A write that follows no other one is the likeliest to fit nowhere.
  const looseFirst = writes.map((ofKey) =>
    ofKey.toSorted((one, other) => Number(isOrdered.has(one)) - Number(isOrdered.has(other))),
  );
  return byCases({ graph, writes: looseFirst, spend }, new Set(orders.map(pairOf)))?.cycles ?? null;
}

type Trial = Readonly<{
  graph: DependencyGraph;
  writes: readonly (readonly Write[])[];
  spend: (steps: number) => void;
}>;

/** A refutation that holds if the writes have these orders. */
type Proof = Readonly<{ cycles: Refutation; orders: readonly WriteOrder[] }>;

/** `known` names the pairs of writes whose order is in the graph. It leaves further dependencies there. */
function byCases(trial: Trial, known: Set<string>): Proof | null {
  const forced: Readonly<{ order: WriteOrder; otherwise: Proof }>[] = [];
  const conclude = (proof: Proof): Proof =>
    forced.reduceRight((rest, { order, otherwise }) => either(order, rest, otherwise), proof);
  let open: WriteOrder | null = null;
  for (let forcedBefore = -1; forcedBefore < forced.length; ) {
    forcedBefore = forced.length;
    open = null;
    for (const order of openOrders(trial, known)) {
      const [against, againstReverse] = [supposing(trial, order), supposing(trial, reversed(order))];
      if (against !== null && againstReverse !== null) return conclude(either(order, against, againstReverse));
      const otherwise = against ?? againstReverse;
      if (otherwise === null) {
        if (open === null || readCount(order) > readCount(open)) open = order;
        continue;
      }
      trial.graph.add(dependenciesOf(against === null ? order : reversed(order)));
      known.add(pairOf(order));
      forced.push({ order, otherwise });
    }
  }
  if (open === null) return null;
  const pair = pairOf(open);
  const deeper = (): Proof | null => byCases(trial, new Set(known).add(pair));
  const one = supposing(trial, open, deeper);
  if (one === null) return null;
  const other = restsOn(one, open) ? supposing(trial, reversed(open), deeper) : one;
  return other === null ? null : conclude(either(open, one, other));
}

/** The cycle that `order` closes, or else what `deeper` proves with it. It leaves the graph as it was. */
function supposing({ graph }: Trial, order: WriteOrder, deeper: () => Proof | null = () => null): Proof | null {
  const { size } = graph;
  const cycle = graph.add(dependenciesOf(order));
  const proof =
    cycle === null
      ? deeper()
      : { cycles: [cycle], orders: cycle.flatMap((step) => (step.order?.because === null ? [step.order] : [])) };
  graph.shrinkTo(size);
  return proof;
}

/** Joins the proofs for both orders of a pair. One that does not rest on its order is enough by itself. */
function either(order: WriteOrder, one: Proof, other: Proof): Proof {
  if (!restsOn(one, order)) return one;
  if (!restsOn(other, order)) return other;
  const orders = [...new Set([...one.orders, ...other.orders])].filter((each) => pairOf(each) !== pairOf(order));
  return { cycles: [...one.cycles, ...other.cycles], orders };
}

function restsOn({ orders }: Proof, order: WriteOrder): boolean {
  return orders.some((each) => pairOf(each) === pairOf(order));
}

function* openOrders({ writes, spend }: Trial, known: ReadonlySet<string>): Generator<WriteOrder> {
  const longest = writes.reduce((most, { length }) => Math.max(most, length), 0);
  for (let place = 0; place < longest; place++) {
    for (const ofKey of writes) {
      const [first, ...others] = ofKey.slice(place);
      spend(1 + 32 * others.length);
      if (first === undefined) continue;
      for (const second of others) if (!known.has(pairOf({ first, second }))) yield { first, second, because: null };
    }
  }
}

/** The second write overwrites the first, and the reads of the first have missed it. */
function dependenciesOf(order: WriteOrder): readonly Dependency[] {
  const { first, second } = order;
  const common = { to: second.by, key: first.key, value: first.value, nextValue: second.value, order };
  const readers = first.reads.filter(({ by }) => by !== second.by);
  return [
    { ...common, type: 'ww', from: first.by },
    ...readers.map(({ by, index }): Dependency => ({ ...common, type: 'rw', from: by, index })),
  ];
}

function reversed({ first, second }: WriteOrder): WriteOrder {
  return { first: second, second: first, because: null };
}

function readCount({ first, second }: WriteOrder): number {
  return first.reads.length + second.reads.length;
}

/** The same name for both orders of two writes. */
function pairOf({ first, second }: Pick<WriteOrder, 'first' | 'second'>): string {
  return JSON.stringify([first.key, Math.min(first.by, second.by), Math.max(first.by, second.by)]);
}
