import { isObject, itemsOf } from '#foundation';
import { endings, type OperationTable } from '../history/operation-table.ts';
import { operationOfRow } from '../history/table-rows.ts';
import { isTransaction } from '../history/transaction-answer.ts';
import { areEqual } from '../history/value-interner.ts';
import { ModelError, refused } from '../models/model.ts';
import { type Offset, offsetOf } from './offset.ts';

/** Jepsen's clients need not know the offset of a message. */
export type JepsenMessage = readonly [offset: Offset | null, value: unknown];

/** After a `subscribe`, the group decides which of the keys a consumer gets. */
export type AssignStep = Readonly<{
  kind: 'assign' | 'subscribe';
  row: number;
  keys: readonly unknown[];
  seeks: boolean;
}>;

export type SendStep = Readonly<{ kind: 'send'; row: number; key: unknown; value: unknown; offset: Offset | null }>;

/** `lists`: the messages by the names of their keys; null: the history has no result. `rebalanced`: keys that moved during the poll. */
export type PollStep = Readonly<{
  kind: 'poll';
  row: number;
  isOk: boolean;
  lists: readonly (readonly [name: string, messages: readonly JepsenMessage[]])[] | null;
  rebalanced: readonly string[];
}>;

export type JepsenStep = AssignStep | SendStep | PollStep;

const ok = endings.indexOf('ok');
const fail = endings.indexOf('fail');
const withoutEffect: readonly string[] = ['crash', 'debug-topic-partitions'];
const expected = 'assign or subscribe with keys, [[send KEY VALUE]] or [[poll]], as in the kafka workload of Jepsen';

/** The operations of a history of Jepsen's `kafka` workload that may have had an effect. @throws ModelError */
export function jepsenSteps(table: OperationTable): readonly JepsenStep[] {
  const steps: JepsenStep[] = [];
  for (let row = 0; row < table.size; row += 1) {
    const f = table.functions[table.f[row] ?? 0] ?? '';
    if (withoutEffect.includes(f) || (isAssigning(f) && table.type[row] === fail)) continue;
    const step = isAssigning(f) ? assignStep(table, row, f) : microStep(table, row);
    if (step === null) throw refused('log', operationOfRow(table, row), expected);
    steps.push(step);
  }
  return steps;
}

/** Whether the history is of that workload, whose sends and polls are lists of micro-operations. */
export function isJepsenLog({ functions, f, input, values }: OperationTable): boolean {
  if (functions.some((name) => name === 'txn' || isAssigning(name))) return true;
  const first = f.findIndex((place) => !withoutEffect.includes(functions[place] ?? ''));
  const value = values[input[first] ?? -1];
  return isTransaction(value) && value.every(([name]) => name === 'send' || name === 'poll');
}

function isAssigning(f: string): f is AssignStep['kind'] {
  return f === 'assign' || f === 'subscribe';
}

function assignStep({ input, values }: OperationTable, row: number, kind: AssignStep['kind']): AssignStep | null {
  const asked = values[input[row] ?? -1];
  const seeks = isObject(asked) && asked['seek'] === true;
  const keys = (seeks ? asked['keys'] : asked) ?? [];
  return Array.isArray(keys) ? { kind, row, keys, seeks } : null;
}

/** Null: the operation is malformed. @throws ModelError for a transaction */
function microStep({ type, input, output, values, call }: OperationTable, row: number): SendStep | PollStep | null {
  const asked = values[input[row] ?? -1];
  if (!isTransaction(asked)) return null;
  const [micro, ...others] = asked;
  if (others.length > 0) {
    throw new ModelError(
      `op ${call[row]} is a transaction of ${asked.length} sends and polls, and the log model does not check transactions. Record a history without them (:txn? false).`,
    );
  }
  const isOk = type[row] === ok;
  const answer = values[output[row] ?? -1] ?? (isOk ? null : asked);
  const [answered] = isTransaction(answer) && answer.length === 1 ? answer : [];
  if (micro === undefined || answered?.[0] !== micro[0]) return null;
  if (micro[0] === 'send') return sendStep(row, micro, answered);
  return micro[0] === 'poll' ? pollStep(row, isOk, answered) : null;
}

function sendStep(row: number, [, key, value]: readonly unknown[], answered: readonly unknown[]): SendStep | null {
  const [, answeredKey, answer] = answered;
  if (key !== answeredKey) return null;
  if (areEqual(answer, value)) return { kind: 'send', row, key, value, offset: null };
  return isMessage(answer) && areEqual(answer[1], value) ? { kind: 'send', row, key, value, offset: answer[0] } : null;
}

function pollStep(row: number, isOk: boolean, [, result = null, moved]: readonly unknown[]): PollStep | null {
  const step = { kind: 'poll', row, isOk, rebalanced: itemsOf(moved).map(String) } as const;
  if (result === null) return { ...step, lists: null };
  if (!isObject(result)) return null;
  const lists: [string, readonly JepsenMessage[]][] = [];
  for (const [name, given] of Object.entries(result)) {
    const list = given ?? [];
    if (!Array.isArray(list) || !list.every(isMessage)) return null;
    if (list.length > 0) lists.push([name, list]);
  }
  return { ...step, lists };
}

function isMessage(pair: unknown): pair is JepsenMessage {
  return Array.isArray(pair) && pair.length === 2 && (pair[0] === null || offsetOf(pair[0]) !== null);
}
