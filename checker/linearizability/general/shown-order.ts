import { isObject } from '#foundation';
import { neverReturned } from '../../history/operation-table.ts';
import { canonicalJson } from '../../models/json.ts';
import type { Budget } from '../budget.ts';
import type { Calls } from '../decider.ts';
import type { Action } from './model-calls.ts';

/** Whether the call `first` is to be linearized before `second`, if both are open. */
export type Guide = (first: number, second: number) => boolean;

/** The places of a value in one list or text, which is a part of the result of `call`. */
type Sighting = Readonly<{ call: number; places: ReadonlyMap<string, readonly number[]> }>;

/** A value with more writers says little about each, and would make the guesses slow. */
const writersMax = 256;

/**
 * Guesses at the order of concurrent writes, from the later results that show their values. They know nothing about the model, so
 * there is one for each way in which objects show their past:
 * - one result lists the oldest write first, or the newest;
 * - a write that a result lacks came later (a queue), came earlier (a stack, a trimmed list), or is unrelated.
 *
 * `functionOf` gives the `f` of a call. The list is empty if no result shows a write. About linear in the size of the results.
 */
export function shownOrders(
  calls: Calls,
  actions: readonly Action[],
  functionOf: (call: number) => number,
  budget: Budget,
): readonly Guide[] {
  const { size, call: begin, ret } = calls;
  const actionOf = (call: number): Action | undefined => actions[calls.a[call] ?? 0];
  const isBefore = (one: number, other: number): boolean => (ret[one] ?? 0) < (begin[other] ?? 0);
  const byReturn = Array.from({ length: size }, (_, call) => call).sort((a, b) => (ret[a] ?? 0) - (ret[b] ?? 0));
  const valuesOf = Array.from({ length: size }, (_, call) =>
    actionOf(call)?.observes === true ? [] : [...new Set(partsOf(actionOf(call)?.input).map(textOf))],
  );
  const writers = new Map<string, number[]>();
  for (const call of byReturn) for (const value of valuesOf[call] ?? []) listAt(writers, value).push(call);
  for (const [value, { length }] of writers) if (length > writersMax) writers.delete(value);
  const lengths = [...new Set(Array.from(writers.keys(), ({ length }) => length))].sort((a, b) => b - a);
  const sightings = new Map<string, Sighting[]>();
  for (const call of byReturn) {
    if (budget.limitReached(0) !== null) return [];
    const { input, output, observes } = actionOf(call) ?? {};
    for (const list of listsOf(output === undefined && observes === true ? input : output)) {
      const places = new Map<string, number[]>();
      const values = partsOf(withoutCounter(list, writers)).flatMap((part) => valuesIn(part, writers, lengths));
      for (const [place, value] of values.entries()) listAt(places, value).push(place);
      // A write may repeat its own value in its answer.
      for (const value of places.keys())
        if (!valuesOf[call]?.includes(value)) listAt(sightings, value).push({ call, places });
    }
  }
  // A write is known by the rarest of its values that some result shows.
  const rarity = (value: string): number => writers.get(value)?.length ?? 0;
  const marks = valuesOf.map(
    (values) => values.filter((value) => sightings.has(value)).sort((a, b) => rarity(a) - rarity(b))[0] ?? '',
  );
  const firstShown = marks.map((mark, call) => sightings.get(mark)?.find((seen) => !isBefore(seen.call, call)));
  const shownFunctions = new Set(byReturn.filter((call) => firstShown[call] !== undefined).map(functionOf));
  if (shownFunctions.size === 0) return [];
  // A write without an answer counts as over when its value is shown.
  const endOf = (call: number): number =>
    ret[ret[call] === neverReturned ? (firstShown[call]?.call ?? call) : call] ?? 0;
  for (const mark of new Set(marks)) writers.get(mark)?.sort((one, other) => endOf(one) - endOf(other));

  /** The last write of a value has its newest place, the write before it the next one, and so on. */
  const placeOf = (call: number, seen: Sighting, direction: number): number | undefined => {
    const mark = marks[call] ?? '';
    const twins = writers.get(mark) ?? [];
    const later = twins.slice(twins.indexOf(call) + 1).filter((twin) => !isBefore(seen.call, twin)).length;
    return seen.places.get(mark)?.at(direction > 0 ? -1 - later : later);
  };
  const isShownSooner = (one: number, other: number): boolean => {
    const [seen, otherSeen] = [firstShown[one], firstShown[other]];
    return seen !== undefined && (otherSeen === undefined || isBefore(seen.call, otherSeen.call));
  };
  const guide =
    (direction: number, lacking: 'later' | 'earlier' | 'unrelated'): Guide =>
    (first, second) => {
      if (!shownFunctions.has(functionOf(first)) || !shownFunctions.has(functionOf(second))) return false;
      const [seenFirst, seenSecond] = [firstShown[first], firstShown[second]];
      for (const seen of [seenFirst, seenSecond]) {
        const [one, other] = [first, second].map((call) => seen && placeOf(call, seen, direction));
        if (one !== undefined && other !== undefined) return direction * (other - one) > 0;
      }
      if (lacking === 'unrelated') return false;
      if (seenFirst === undefined && seenSecond === undefined)
        return ret[second] !== neverReturned && (ret[first] ?? 0) < (ret[second] ?? 0);
      if (lacking === 'later') return isShownSooner(first, second);
      return isShownSooner(second, first) && isBefore(first, seenSecond?.call ?? first);
    };
  return (['earlier', 'later', 'unrelated'] as const).flatMap((lacking) => [guide(1, lacking), guide(-1, lacking)]);
}

/** The outermost lists and single values of a result. The fields of an object are unrelated, unless their names or values number them. */
function listsOf(result: unknown): readonly unknown[] {
  if (result === undefined) return [];
  if (!isObject(result) || Array.isArray(result)) return [result];
  const [names, values] = [Object.keys(result), Object.values(result)];
  if (isCounter(names.map(Number)) && !values.some(Array.isArray)) return [values];
  const byNumber = values.every((value) => typeof value === 'number')
    ? [names.toSorted((one, other) => Number(result[one]) - Number(result[other]))]
    : [];
  return [...byNumber, ...values.flatMap(listsOf)];
}

/** A field that numbers records could be mistaken for written values. It is left out if another field tells the writes apart. */
function withoutCounter(list: unknown, written: ReadonlyMap<string, unknown>): unknown {
  if (!Array.isArray(list) || !list.every((item) => typeof item === 'object' && item !== null)) return list;
  const records: readonly (readonly unknown[])[] = list.map(Object.values);
  const columns = (records[0] ?? []).map((_, at) => records.map((fields) => fields[at] ?? null));
  const counter = columns.findIndex(isCounter);
  const tellsApart = (column: readonly unknown[], at: number): boolean =>
    at !== counter && new Set(column.map(textOf).filter((text) => written.has(text))).size === list.length;
  return counter >= 0 && columns.some(tellsApart) ? records.map((fields) => fields.toSpliced(counter, 1)) : list;
}

/** Whether these are at least three numbers, which go up or down in steps of one. */
function isCounter(all: readonly unknown[]): boolean {
  return all.length > 2 && [1, -1].some((step) => all.every((one, at) => one === Number(all[0]) + step * at));
}

/** A value and all values inside it, from left to right. */
function partsOf(value: unknown): readonly unknown[] {
  if (value === null || value === undefined || value === '') return [];
  return typeof value === 'object' ? [value, ...Object.values(value).flatMap(partsOf)] : [value];
}

/** The written values that `part` is, or that its text consists of. Of two that begin at one place, the longer one counts. */
function valuesIn(part: unknown, written: ReadonlyMap<string, unknown>, lengths: readonly number[]): readonly string[] {
  const text = textOf(part);
  if (written.has(text)) return [text];
  const found: string[] = [];
  for (let at = 0; typeof part === 'string' && at < text.length; ) {
    const length = lengths.find((each) => at + each <= text.length && written.has(text.slice(at, at + each)));
    if (length !== undefined) found.push(text.slice(at, at + length));
    at += length ?? 1;
  }
  return found;
}

function textOf(value: unknown): string {
  return typeof value === 'string' ? value : canonicalJson(value);
}

function listAt<Item>(lists: Map<string, Item[]>, key: string): Item[] {
  const list = lists.get(key) ?? [];
  lists.set(key, list);
  return list;
}
