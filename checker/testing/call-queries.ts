import { isDeepStrictEqual } from 'node:util';
import { isObject, itemsOf } from '#foundation';
import type { Call } from './model-judge.ts';

/** The successful calls of a function. */
export const done = (calls: readonly Call[], name: string): readonly Call[] =>
  calls.filter(({ f, type }) => f === name && type === 'ok');

/** Whether the output of a call lists `element`. */
export const has = ({ output }: Call, element: unknown): boolean =>
  itemsOf(output).some((each) => isDeepStrictEqual(each, element));

/** A field of an object; undefined for other values. */
export const field = (value: unknown, name: string): unknown => (isObject(value) ? value[name] : undefined);

/** Whether no two items are wrong, in either order. */
export function noPair<Item>(items: readonly Item[], isWrong: (one: Item, other: Item) => boolean): boolean {
  return !items.some((one) => items.some((other) => one !== other && isWrong(one, other)));
}

/** Whether a call with this input can have taken effect before `read` ended. */
export function isWritten(calls: readonly Call[], value: unknown, read: Call): boolean {
  return calls.some(({ input, type, start }) => isDeepStrictEqual(input, value) && type !== 'fail' && start < read.end);
}
