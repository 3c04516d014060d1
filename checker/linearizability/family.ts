import type { OperationTable } from '../history/operation-table.ts';
import type { AnyModel } from '../models/model.ts';
import { type Calls, type Decider, noValue } from './decider.ts';
import { type Action, modelCalls, modelCallsBytesPerRow } from './general/model-calls.ts';

/** Models that have deciders faster than the general search: how to encode their calls, and which deciders to use. */
export type Family = Readonly<{
  /** Tried in this order, until one does not decline. */
  deciders: readonly Decider[];
  /** Memory needed to read a row: the columns of its call, plus temporary objects. */
  bytesPerRow: number;
  /** Reads the whole table once. */
  reader(table: OperationTable, model: AnyModel): FamilyReader;
}>;

export type FamilyReader = Readonly<{
  /** Encodes given rows as the family's calls. */
  callsOf: (rows: Int32Array) => Calls;
  /** Whether the rows are legal in the order of their invocations, which always respects real time. It allocates nothing. */
  isLegalAsInvoked?: (rows: Int32Array) => boolean;
}>;

/** An action in a family's encoding: the `kind` and `a` of `Calls`. `about` is a value, or null for none. */
export type Word = Readonly<{ kind: number; about: unknown }>;

/** Compares values, for families in which their order matters. */
export type ValueOrder = (one: unknown, other: unknown) => number;

/**
 * A family whose calls are encoded one by one from the model's actions. Values that are equal as JSON share a number.
 * With an `order`, smaller values get smaller numbers.
 */
export function wordFamily(
  deciders: readonly Decider[],
  wordOf: (action: Action) => Word,
  order: ValueOrder | null = null,
): Family {
  return {
    deciders,
    bytesPerRow: modelCallsBytesPerRow,
    reader: (table, model) => ({
      callsOf: (rows) => {
        const { calls, actions } = modelCalls(table, rows, model);
        return callsInWords(calls, actions.map(wordOf), order);
      },
    }),
  };
}

/** Takes calls whose `a` indexes `words`, and sets their `kind` and `a` from that word. */
function callsInWords(calls: Calls, words: readonly Word[], order: ValueOrder | null): Calls {
  const values = new Map(words.flatMap(({ about }) => (about === null ? [] : [[JSON.stringify(about), about]])));
  const texts = order
    ? [...values].toSorted(([, one], [, other]) => order(one, other)).map(([text]) => text)
    : [...values.keys()];
  const numbers = new Map(texts.map((text, number) => [text, number]));
  const numberOf = words.map(({ about }) => numbers.get(JSON.stringify(about)) ?? noValue);
  return {
    ...calls,
    kind: Uint8Array.from(calls.a, (action) => words[action]?.kind ?? 0),
    a: calls.a.map((action) => numberOf[action] ?? noValue),
    valueCount: texts.length,
  };
}
