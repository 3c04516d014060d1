import { isObject } from '#foundation';
import { laterOffset, nextOffset, type Offset, offsetOf } from './offset.ts';

export type Message = readonly [offset: Offset, value: unknown];

/** `start`: the server has deleted the messages before this offset; null: it did not say so. */
export type PollAnswer = Readonly<{ messages: readonly Message[]; start: Offset | null }>;

/** Reads the result of a `poll`: a list of `[offset, value]`, or `{ start }`. Null: it is malformed. */
export function pollAnswer(result: unknown): PollAnswer | null {
  if (isObject(result)) {
    const start = Object.keys(result).length === 1 ? offsetOf(result['start']) : null;
    return start === null ? null : { messages: [], start };
  }
  const messages = messagesOf(result);
  return messages === null ? null : { messages, start: null };
}

/** Null: `list` is no list of `[offset, value]`. Go prints an empty list as null. */
export function messagesOf(list: unknown): readonly Message[] | null {
  if (list === null) return [];
  return Array.isArray(list) && list.every(isMessage) ? list : null;
}

/** The highest offset among the messages; null: there are none. */
export function highestOffset(messages: readonly Message[]): Offset | null {
  return messages.reduce<Offset | null>((highest, [offset]) => laterOffset(highest, offset), null);
}

/** The offset from which a consumer continues; null: where it was. */
export function offsetAfter({ messages, start }: PollAnswer): Offset | null {
  const highest = highestOffset(messages);
  return highest === null ? start : nextOffset(highest);
}

function isMessage(pair: unknown): pair is Message {
  return Array.isArray(pair) && pair.length === 2 && offsetOf(pair[0]) !== null;
}
