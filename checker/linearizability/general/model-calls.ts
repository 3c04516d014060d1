import { neverReturned, type OperationTable } from '../../history/operation-table.ts';
import type { AnyModel } from '../../models/model.ts';
import { attemptOf } from '../attempt-of.ts';
import { type Calls, noValue } from '../decider.ts';
import { parsedAttempt } from '../parsed-attempt.ts';

/** An operation as parsed by a model. Equal operations are one action, regardless of process and time. */
export type Action = Readonly<{ input: unknown; output: unknown; observes: boolean }>;

/** The calls of one part, where `a` is the index of the call's action in `actions`. */
export type ModelCalls = Readonly<{ calls: Calls; actions: readonly Action[] }>;

/** Memory per row while it is converted to an action: strings, objects and the columns of its call. */
export const modelCallsBytesPerRow = 160;

/**
 * The operations of `rows` that may have had an effect or observed something. Omits `fail` operations that the model
 * ignores, and read-only operations that did not return, because their result is unknown.
 * @throws ModelError if the model does not support an operation
 */
export function modelCalls(table: OperationTable, rows: Int32Array, model: AnyModel): ModelCalls {
  const places = new Map<string, number>();
  const actions: Action[] = [];
  const chosen: number[] = [];
  const actionOf: number[] = [];
  for (const row of rows) {
    const attempt = attemptOf(table, row);
    if (attempt.type === 'fail' && !model.hearsFailure?.(attempt)) continue;
    const { input, output } = parsedAttempt(model, attempt);
    const observes = model.observes?.(input) === true;
    if (observes && attempt.type === 'info') continue;
    const text = output === undefined ? JSON.stringify(input) : `${JSON.stringify(input)} ${JSON.stringify(output)}`;
    const place = places.get(text) ?? actions.push({ input, output, observes }) - 1;
    places.set(text, place);
    chosen.push(row);
    actionOf.push(place);
  }
  const size = chosen.length;
  const row = Int32Array.from(chosen);
  return {
    actions,
    calls: {
      size,
      row,
      kind: new Uint8Array(size),
      a: Int32Array.from(actionOf),
      b: new Int32Array(size).fill(noValue),
      call: row.map((each) => table.call[each] ?? 0),
      // A failure that the model counts did get a response, so it happened before its completion, whatever `type` says.
      ret: row.map((each) => table.ret[each] ?? neverReturned),
      valueCount: actions.length,
      initial: noValue,
    },
  };
}
