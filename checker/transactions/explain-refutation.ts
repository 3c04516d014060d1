import { nameOfCycle } from './cycle.ts';
import { contradiction, introductions } from './explain-cycle.ts';
import { type AnomalyCase, shownTransaction } from './findings.ts';
import type { Dependency, WriteOrder } from './proof/dependency-graph.ts';
import type { Refutation } from './proof/refute.ts';
import { microOperationsOf, none, type TransactionTable } from './transaction-table.ts';

type Cycle = readonly Dependency[];

/** From the worst kind of cycle to the mildest. */
const kinds = ['G0', 'G1c', 'G-single-item', 'G-nonadjacent-item', 'G2-item'];

/**
 * Describes the refutation of the transactions in `rows` as an anomaly case. It has the name and the steps of the mildest cycle, because every order
 * of the writes has an anomaly that is at least as bad. The other cycles get one sentence each.
 */
export function explainRefutation(
  table: TransactionTable,
  rows: readonly number[],
  refutation: Refutation,
  level: string,
): AnomalyCase & Readonly<{ type: string }> {
  const [main = [], ...others] = refutation.map(endingWithMiss).toSorted(mildestFirst);
  const numbered = [...new Set([...main.map(({ from }) => from), ...rows.keys()])];
  const words = new Words(table, rows, numbered);
  const shown = main.map(({ from }) => shownTransaction(table, rows[from] ?? 0));
  const reasons = main.map(
    (step) => `${words.name(step.from)} < ${words.name(step.to)}, because ${words.reason(step)}`,
  );
  const explanation = [
    ...introductions(numbered.map((t) => shownTransaction(table, rows[t] ?? 0))),
    ...assumedFirstValues(table, rows, main),
    ...ordersOf(main).flatMap((order) => words.knownOrder(order)),
    ...(others.length === 0 ? [] : [`Suppose that ${words.supposed(main)}.`]),
    ...contradiction(reasons),
    ...(others.length === 0 ? [] : ['Every other order of the writes has a contradiction too.']),
    ...others.map(
      (cycle) =>
        `If ${words.supposed(cycle)}, this is a cycle: ${cycle.map((step) => words.reason(step)).join(', and ')}.`,
    ),
  ];
  return {
    type: `${kindOf(main)}${suffixOf(refutation)}`,
    level,
    illegalRows: rows,
    ...(typesIn(refutation).includes('commit') && { contradictsStatedOrder: true }),
    cycle: [...shown, shown[0]],
    steps: main.map(({ from: _from, to: _to, order: _order, index: _index, ...step }) => step),
    reasons,
    explanation,
  };
}

/** Of two cycles of one kind, the likelier one has the writes in the order of the history. */
function mildestFirst(one: Cycle, other: Cycle): number {
  const reversals = (cycle: Cycle): number =>
    ordersOf(cycle).filter(({ first, second, because }) => because === null && first.by > second.by).length;
  return (
    kinds.indexOf(kindOf(other)) - kinds.indexOf(kindOf(one)) ||
    reversals(one) - reversals(other) ||
    other.length - one.length
  );
}

function kindOf(cycle: Cycle): string {
  return nameOfCycle({
    transactions: [],
    kinds: cycle.map(({ type }) => (type === 'rw' || type === 'wr' ? type : 'ww')),
  });
}

/** A kind of step may be needed in any of the cycles, and also for the order of two writes. */
function typesIn(refutation: Refutation): readonly unknown[] {
  return refutation
    .flat()
    .flatMap(({ type, order }) => [type, typeof order?.because === 'object' ? order.because?.type : null]);
}

function suffixOf(refutation: Refutation): string {
  const types = typesIn(refutation);
  return types.includes('realtime') ? '-realtime' : types.includes('process') ? '-process' : '';
}

/** The same cycle, ending with a missed write if it has one. */
function endingWithMiss(cycle: Cycle): Cycle {
  const start = cycle.findLastIndex(({ type }) => type === 'rw') + 1;
  return [...cycle.slice(start), ...cycle.slice(0, start)];
}

function ordersOf(cycle: Cycle): readonly WriteOrder[] {
  return [...new Set(cycle.flatMap(({ order }) => order ?? []))];
}

/** If the cycle rests on a first value that is not null, the user may know better. */
function assumedFirstValues(table: TransactionTable, rows: readonly number[], cycle: Cycle): readonly string[] {
  return cycle.flatMap(({ type, from, key, value }) => {
    if (type !== 'rw' || value !== null || table.workload === 'list-append') return [];
    const k = table.keys.indexOf(key ?? '');
    const first = microOperationsOf(table, rows[from] ?? 0).find(
      ([, of, seen]) => of === key && table.writer[table.versions.find(k, seen)] === none,
    )?.[2];
    const advice = 'If the history lacks some writes, add --unwritten-reads ignored.';
    return first === undefined
      ? []
      : [`Nobody wrote ${text(first)} to ${keyText(key)}, so it is taken for its first value. ${advice}`];
  });
}

const text = JSON.stringify;
const keyText = (key: unknown): string => (typeof key === 'number' ? `key ${key}` : text(key));

/** The phrases about the transactions of a part, which are called T1, T2 and so on in the order of `numbered`. */
class Words {
  readonly #table: TransactionTable;
  readonly #rows: readonly number[];
  readonly #numbers: ReadonlyMap<number, number>;

  constructor(table: TransactionTable, rows: readonly number[], numbered: readonly number[]) {
    this.#table = table;
    this.#rows = rows;
    this.#numbers = new Map(numbered.map((t, place) => [t, place + 1]));
  }

  name(t: number): string {
    return `T${this.#numbers.get(t)}`;
  }

  /** Why two writes have their order. A supposed order has no reason. */
  knownOrder(order: WriteOrder): readonly string[] {
    const { because } = order;
    if (because === null) return [];
    if (because === 'listed') return [`${this.#order(order)}, as a read of that list shows.`];
    return [
      `${this.#order(order)}, because ${because === 'assumed' ? 'the assumption about keys says so' : this.reason(because)}.`,
    ];
  }

  supposed(cycle: Cycle): string {
    return ordersOf(cycle)
      .filter(({ because }) => because === null)
      .map((order) => this.#order(order))
      .join(' and ');
  }

  reason({ type, from, to, key, value, nextValue }: Dependency): string {
    const [a, b] = [this.name(from), this.name(to)];
    const isList = this.#table.workload === 'list-append';
    const write = (by: string, written: unknown): string =>
      `${by}'s ${isList ? 'append' : 'write'} of ${text(written)} to ${keyText(key)}`;
    switch (type) {
      case 'process':
        return `process ${this.#table.operations.process[this.#rows[to] ?? 0]} executed ${a} before ${b}`;
      case 'realtime':
        return `${a} had completed before ${b} was invoked`;
      case 'commit':
        return `the history states that ${a} committed before ${b}`;
      case 'wr':
        return `${b} saw ${write(a, value)}`;
      case 'ww':
        return `${write(b, nextValue)} came after that of ${a}`;
      case 'rw':
        return `${a} ${isList ? '' : `read ${value === null ? 'the first value' : text(value)} and so `}missed ${write(b, nextValue)}`;
    }
  }

  #order({ first, second }: WriteOrder): string {
    return `${this.name(first.by)} wrote ${keyText(first.key)} before ${this.name(second.by)}`;
  }
}
