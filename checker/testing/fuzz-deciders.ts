import type { OperationTable } from '../history/operation-table.ts';
import { operationOfRow, tableOfOps } from '../history/table-rows.ts';
import { attemptOf } from '../linearizability/attempt-of.ts';
import { Budget } from '../linearizability/budget.ts';
import { checkLinearizability } from '../linearizability/check-linearizability.ts';
import { generalSearch } from '../linearizability/general/general-search.ts';
import { modelCalls } from '../linearizability/general/model-calls.ts';
import type { AnyModel } from '../models/model.ts';
import { isLinearizableByBruteForce } from './brute-force.ts';
import { objectShapes } from './object-shapes.ts';
import { randomNumbers } from './random-numbers.ts';
import { type ObjectShape, randomObjectHistory } from './random-object-history.ts';

/** The number of histories checked per family, by verdict and by decider. */
export type FuzzCounts = Record<string, { valid: number; invalid: number; deciders: Record<string, number> }>;

/** Two deciders disagree. The seed reproduces the history. */
export class Disagreement extends Error {
  override readonly name = 'Disagreement';
}

/**
 * Checks `count` small random histories, cycling through the families, in three ways: with the decider that
 * `checkLinearizability` chooses, with the general search, and by trying every order. Every fourth history is longer
 * and is compared only between the first two. Any order that the search finds must be legal. The history for a seed
 * does not depend on `count`.
 * @throws Disagreement
 */
export function fuzzDeciders(
  options: Readonly<{ seed: number; count: number; families?: readonly string[] }>,
): FuzzCounts {
  const names = options.families ?? Object.keys(objectShapes);
  const counts: FuzzCounts = {};
  for (let seed = options.seed; seed < options.seed + options.count; seed++) {
    const name = names[seed % names.length] ?? '';
    const shape = objectShapes[name];
    if (shape === undefined) throw new RangeError(`there is no family "${name}"`);
    judgeOne({ name, shape, seed }, counts);
  }
  return counts;
}

type Case = Readonly<{ name: string; shape: ObjectShape; seed: number }>;

function judgeOne({ name, shape, seed }: Case, counts: FuzzCounts): void {
  const random = randomNumbers(seed);
  const isLong = random(4) === 0; // few crashes in long histories: each one doubles the search space
  const extent = {
    clients: 2 + random(3),
    operations: isLong ? 10 + random(16) : 2 + random(7),
    crashPercent: [0, 0, 5, isLong ? 10 : 40][random(4)] ?? 0,
    wrongPercent: [0, 0, 5, 30][random(4)] ?? 0,
    swapPercent: [0, 30][random(2)] ?? 0,
  };
  const ops = randomObjectHistory(shape, extent, random);
  if (!ops.some(({ type }) => type === 'ok')) return;
  const table = tableOfOps(ops);
  const chosen = checkLinearizability(table, shape.model, { now: () => 0 });
  const deciders = chosen.deciders.map((decider) => decider.name).join('+');
  const { kind, order } = searched(table, shape.model);
  if (kind === 'unknown' && isLong) return;
  const expected = isLong && kind !== 'unknown' ? kind : triedInEveryOrder(table, shape.model);
  const complaint =
    expected !== chosen.kind
      ? `it is ${expected}, and ${deciders} says ${chosen.kind}`
      : expected !== kind
        ? `it is ${expected}, and the search says ${kind}`
        : extent.wrongPercent + extent.swapPercent === 0 && expected !== 'valid'
          ? `it was recorded from an object, and is ${expected}`
          : (order ?? null) && illegality(table, shape.model, order ?? []);
  if (complaint !== null) {
    const lines = ops.map(({ process, type, f, value }) => `${process} ${type} ${f} ${JSON.stringify(value)}`);
    throw new Disagreement(`${name}, seed ${seed}: ${complaint}\n${lines.join('\n')}`);
  }
  const count = (counts[name] ??= { valid: 0, invalid: 0, deciders: {} });
  count[expected]++;
  count.deciders[deciders] = (count.deciders[deciders] ?? 0) + 1;
}

type Judged = Readonly<{ kind: 'valid' | 'invalid' | 'unknown'; order?: readonly number[] }>;

/**
 * Runs the general search on the whole table as one part. The order is given as rows. Some long histories exceed its
 * limit.
 */
function searched(table: OperationTable, model: AnyModel): Judged {
  const { calls, actions } = modelCalls(
    table,
    Int32Array.from({ length: table.size }, (_, row) => row),
    model,
  );
  const budget = new Budget({ now: () => 0, timeLimitMs: 1, memoryLimitBytes: 2 ** 28, stepsMax: 20_000 });
  const decision = generalSearch(calls, model, actions, budget);
  if (budget.freeBytes !== budget.memoryLimitBytes) throw new Disagreement('the search did not release its memory');
  if (decision.kind === 'linearizable') {
    return { kind: 'valid', order: (decision.order ?? []).map((call) => calls.row[call] ?? 0) };
  }
  if (decision.kind === 'not-linearizable') return { kind: 'invalid' };
  return { kind: 'unknown' };
}

function triedInEveryOrder(table: OperationTable, model: AnyModel): 'valid' | 'invalid' {
  const operations = Array.from({ length: table.size }, (_, row) => operationOfRow(table, row));
  return isLinearizableByBruteForce(operations, model) ? 'valid' : 'invalid';
}

/** Why an order of rows is illegal; null if it is legal. */
function illegality(table: OperationTable, model: AnyModel, order: readonly number[]): string | null {
  let state = model.initial;
  let latestCall = -1;
  for (const row of order) {
    const { input, output } = model.parse(attemptOf(table, row));
    const next = model.step(state, input, output);
    if (next === null) return `the order ${order.join()} is not legal at ${row}`;
    if ((table.ret[row] ?? 0) < latestCall)
      return `the order ${order.join()} puts ${row} after an operation that began later`;
    state = next;
    latestCall = Math.max(latestCall, table.call[row] ?? 0);
  }
  const isLeftOut = (row: number): boolean => attemptOf(table, row).type === 'ok' && !order.includes(row);
  const missing = Array.from({ length: table.size }, (_, row) => row).find(isLeftOut);
  return missing === undefined ? null : `the order ${order.join()} leaves out ${missing}`;
}
