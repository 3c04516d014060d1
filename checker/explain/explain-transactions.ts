import { isObject, itemsOf } from '#foundation';
import { monotonicMs } from '../adapters/monotonic-ms.ts';
import { onlyRows } from '../history/only-rows.ts';
import type { Operation } from '../history/operation.ts';
import { endings, type OperationTable } from '../history/operation-table.ts';
import { operationOfRow } from '../history/table-rows.ts';
import { hindrances } from '../transactions/check-transactions.ts';
import { Effort } from '../transactions/effort.ts';
import { findAnomalies } from '../transactions/find-anomalies.ts';
import { askedBy, type TransactionQuestion } from '../transactions/transaction-question.ts';
import type { Verdict } from '../verdict.ts';
import { ddmin } from './ddmin.ts';
import type { ExplainOptions } from './explain-linearizability.ts';

/** A transaction of an explanation. */
export type ExplainedTransaction = Operation &
  Readonly<{
    /** `T1`, `T2`, …: first the transactions of the cycle in order, then the others. */
    name: string;
    role: 'blamed' | 'origin';
  }>;

/** One step of a cycle, as indices into `transactions`, and the reason `from` precedes `to`. */
export type ExplainedStep = Readonly<{ from: number; to: number; type: string; reason: string }>;

/** Explains why transactions violate a model, using only a few of them. JSON-serializable. */
export type TransactionsExplanation = Readonly<{
  kind: 'transactions';
  model: string;
  /** If false, positions do not order events of different processes. */
  hasRealTime: boolean;
  /** The name of the explained anomaly. */
  anomaly: string;
  /** The number of transactions in the whole history. */
  transactionCount: number;
  /** Transactions that show the anomaly by themselves, in invocation order. */
  transactions: readonly ExplainedTransaction[];
  /** Empty if the anomaly is not a cycle. */
  cycle: readonly ExplainedStep[];
  /** The findings, in sentences. */
  sentences: readonly string[];
}>;

/** Writers of observed values are added only until this many transactions are shown. */
const shownMax = 12;

/**
 * Explains the first anomaly of an `invalid` verdict: finds a few transactions that show it by themselves, and adds the
 * writers of the values they read. An anomaly in a subset is also one in the whole history, because any dependency
 * within the subset also holds in the whole. Returns null if no anomaly can be shown within the time limit.
 * @throws TransactionError if the history does not consist of such transactions
 */
export function explainTransactions(
  table: OperationTable,
  verdict: Verdict,
  question: TransactionQuestion,
  { now = monotonicMs, timeLimitMs = 5_000 }: ExplainOptions = {},
): TransactionsExplanation | null {
  const deadlineMs = now() + timeLimitMs;
  const asked = askedBy(question);
  const foundIn = (rows: readonly number[]): readonly ReportedAnomaly[] =>
    anomaliesIn(findAnomalies(onlyRows(table, rows), asked, new Effort({}, rows.length)).result);
  for (const { type, example } of verdict.kind === 'invalid' ? anomaliesIn(verdict.details) : []) {
    // The search for an order has already reduced its anomaly to a few transactions.
    const illegal = itemsOf(fieldOf(example, 'illegalRows')).map(Number);
    if (illegal.length > 0) {
      const inCycle = cycleOf(example).map((row) => illegal.indexOf(row));
      return explanation(table, { rows: illegal, blamed: illegal, inCycle, anomaly: type, example, question });
    }
    const shows = (rows: readonly number[]): boolean =>
      rows.length > 0 && foundIn(rows).some((anomaly) => anomaly.type === type);
    const start = firstOf(universes(table, rowsIn(example), example), shows);
    if (start === undefined) continue;
    const blamed = ddmin(start, shows, () => now() > deadlineMs);
    const rooted = withWriters(table, blamed);
    const rows = shows(rooted) ? rooted : blamed;
    const shown = foundIn(rows).find((anomaly) => anomaly.type === type);
    return explanation(table, {
      rows,
      blamed,
      inCycle: cycleOf(shown?.example ?? example),
      anomaly: type,
      example: shown?.example ?? example,
      question,
    });
  }
  return null;
}

/** The first candidate that fits; later ones are never generated. Node 20 has no `find` for iterators. */
function firstOf<T>(candidates: Iterable<T>, fits: (candidate: T) => boolean): T | undefined {
  for (const candidate of candidates) if (fits(candidate)) return candidate;
  return undefined;
}

/** Sets of rows to search, smallest first: those the example names, then those on its keys, then all. */
function* universes(table: OperationTable, named: readonly number[], example: unknown): Generator<readonly number[]> {
  yield named;
  const ofKeys = rowsAboutKeys(table, named, example);
  const provers = ofKeys.toSorted((one, other) => sizeOf(table, other) - sizeOf(table, one)).slice(0, proversMax);
  yield ascending([...named, ...provers]);
  yield ofKeys;
  yield Array.from({ length: table.size }, (_, row) => row);
}

/** How many of the largest readers to add. They reveal the version order. */
const proversMax = 32;

function sizeOf(table: OperationTable, row: number): number {
  return accessesOf(table, row).reduce((size, { seen }) => size + seen.length, 0);
}

function withWriters(table: OperationTable, rows: readonly number[]): readonly number[] {
  const writers = writersOf(table, rows).filter((row) => !rows.includes(row));
  return ascending([...rows, ...writers.slice(0, Math.max(0, shownMax - rows.length))]);
}

type Found = Readonly<{
  rows: readonly number[];
  blamed: readonly number[];
  /** The transactions of the cycle, as indices into `rows`. */
  inCycle: readonly number[];
  anomaly: string;
  example: unknown;
  question: TransactionQuestion;
}>;

function explanation(
  table: OperationTable,
  { rows, blamed, inCycle, anomaly, example, question }: Found,
): TransactionsExplanation {
  const order = [...new Set([...inCycle, ...rows.keys()])];
  const transactions = rows.map(
    (row, place): ExplainedTransaction => ({
      ...operationOfRow(table, row),
      name: `T${order.indexOf(place) + 1}`,
      role: blamed.includes(row) ? 'blamed' : 'origin',
    }),
  );
  const sentences = fieldOf(example, 'explanation');
  const steps = itemsOf(fieldOf(example, 'steps'));
  const reported = Array.isArray(sentences) ? sentences.map(String) : [`${anomaly}: ${JSON.stringify(example)}`];
  return {
    kind: 'transactions',
    model: question.workload,
    hasRealTime: question.hasRealTime,
    anomaly,
    transactionCount: table.size,
    transactions,
    cycle: inCycle.map((from, place) => ({
      from,
      to: inCycle[(place + 1) % inCycle.length] ?? from,
      type: String(fieldOf(steps[place], 'type')),
      reason: `${String(itemsOf(fieldOf(example, 'reasons'))[place])}.`,
    })),
    sentences: reported,
  };
}

/** The rows of a cycle in order, without repeating the first at the end. */
function cycleOf(example: unknown): readonly number[] {
  return itemsOf(fieldOf(example, 'cycle'))
    .slice(0, -1)
    .map((shown) => Number(fieldOf(shown, 'row')));
}

function fieldOf(value: unknown, name: string): unknown {
  if (typeof value !== 'object' || value === null) return undefined;
  return Object.entries(value).find(([field]) => field === name)?.[1];
}

function ascending(rows: readonly number[]): readonly number[] {
  return [...new Set(rows)].toSorted((one, other) => one - other);
}

/** An anomaly reported in a transaction verdict, with its first example. */
type ReportedAnomaly = Readonly<{ type: string; example: unknown }>;

function anomaliesIn(details: unknown): readonly ReportedAnomaly[] {
  const anomalies = fieldOf(details, 'anomalies');
  if (!isObject(anomalies)) return [];
  return Object.entries(anomalies).flatMap(([type, cases]) =>
    Array.isArray(cases) && cases.length > 0 && !hindrances.has(type) ? [{ type, example: cases[0] }] : [],
  );
}

/** The distinct rows of the transactions that appear anywhere in `value`. */
function rowsIn(value: unknown): readonly number[] {
  if (Array.isArray(value)) return [...new Set(value.flatMap(rowsIn))];
  if (!isObject(value)) return [];
  const { row, rows, ...others } = value;
  const own = typeof row === 'number' ? [row] : [];
  const several = Array.isArray(rows) ? rows.filter((each) => typeof each === 'number') : [];
  return [...new Set([...own, ...several, ...Object.values(others).flatMap(rowsIn)])];
}

/** A micro-operation's key and the values it read or wrote, as JSON. */
type Access = Readonly<{ key: string; seen: readonly string[]; written: string | null }>;

const ok = endings.indexOf('ok');

/** The accesses of the transaction at `row`. An unanswered read saw no values. */
function accessesOf(table: OperationTable, row: number): readonly Access[] {
  const isOk = table.type[row] === ok;
  const answer = table.output[row] ?? -1;
  const value = table.values[isOk && answer !== -1 ? answer : (table.input[row] ?? -1)];
  if (!Array.isArray(value)) return [];
  return value.flatMap((access: unknown): readonly Access[] => {
    if (!Array.isArray(access)) return [];
    const [f, key, held]: unknown[] = access;
    const name = JSON.stringify(key) ?? '';
    if (f !== 'r') return [{ key: name, seen: [], written: JSON.stringify(held) ?? null }];
    return [{ key: name, seen: isOk ? elements(held) : [], written: null }];
  });
}

/** The rows of all transactions, including failed ones, that wrote a value read by one of `rows`. O(n). */
function writersOf(table: OperationTable, rows: readonly number[]): readonly number[] {
  const wanted = new Set(
    rows.flatMap((row) => accessesOf(table, row).flatMap(({ key, seen }) => seen.map((value) => `${key} ${value}`))),
  );
  return allRows(table).filter((row) =>
    accessesOf(table, row).some(({ key, written }) => written !== null && wanted.has(`${key} ${written}`)),
  );
}

/** The rows that share a key with one of `rows`, or access `example.key`. O(n). */
function rowsAboutKeys(table: OperationTable, rows: readonly number[], example: unknown): readonly number[] {
  const keys = new Set(rows.flatMap((row) => accessesOf(table, row).map(({ key }) => key)));
  if (typeof example === 'object' && example !== null && 'key' in example) keys.add(JSON.stringify(example.key) ?? '');
  return allRows(table).filter((row) => accessesOf(table, row).some(({ key }) => keys.has(key)));
}

function elements(held: unknown): readonly string[] {
  if (held === null || held === undefined) return [];
  return Array.isArray(held) ? held.map((each) => JSON.stringify(each)) : [JSON.stringify(held)];
}

function allRows({ size }: OperationTable): readonly number[] {
  return Array.from({ length: size }, (_, row) => row);
}
