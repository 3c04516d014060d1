import { expect, test } from 'vitest';
import { isObject } from '#foundation';
import type { Session } from '../definition.ts';
import { tryLog } from './try-log.ts';

type Message = readonly [offset: number | string, value: unknown];
type Store = Readonly<{
  offsetAt?: (place: number) => number | string;
  poll?: (log: readonly Message[], from: number) => unknown;
}>;

const since = (log: readonly Message[], from: number): readonly Message[] =>
  log.filter(([offset]) => Number(offset) >= from);
const withStart = (kept: readonly Message[], from: number): unknown =>
  Number(kept[0]?.[0]) > from ? { start: kept[0]?.[0] } : since(kept, from);

async function objection({ offsetAt = (place) => place, poll = since }: Store): Promise<string | undefined> {
  const logs = new Map<string | undefined, readonly Message[]>();
  let committed: unknown = null;
  const session: Session = {
    perform: async (f, value, key) => {
      const log = logs.get(key) ?? [];
      if (f === 'poll') return poll(log, Number(isObject(value) && value['from']));
      if (f === 'commit') committed = Number(value);
      if (f !== 'send') return committed;
      logs.set(key, [...log, [offsetAt(log.length), value]]);
      return offsetAt(log.length);
    },
  };
  return (await tryLog(() => session, true, 1_000))?.what;
}

test.each<readonly [string, Store]>([
  ['begins at 0', {}],
  ['names a start above 0', { offsetAt: (place) => 7 + place, poll: withStart }],
  ['keeps one message', { poll: (log, from) => withStart(log.slice(-1), from) }],
  ['returns one message at a time', { poll: (log, from) => since(log, from).slice(0, 1) }],
  ['repeats a message', { poll: (log, from) => since(log, from - 1) }],
  ['shows messages only after later sends', { poll: (log, from) => since(log.slice(0, -4), from) }],
  ['pads its offsets', { offsetAt: (place) => `000${place + 1}` }],
  ['skips one message', { poll: (log, from) => since(log, from === 1 ? 2 : from), offsetAt: (place) => place + 1 }],
])('accepts a log that %s', async (_what, store) => {
  expect(await objection(store)).toBeUndefined();
});

const after: Store['poll'] = (log, from) => since(log, from + 1);

test.each<readonly [string, Store, string]>([
  ['begin after their offset', { poll: after }, 'from offset 1 and from offset 2 each left out'],
  [
    'do so above 0',
    { poll: after, offsetAt: (place) => 5 + 3 * place },
    'from offset 5 and from offset 8 each left out',
  ],
  ['have other values', { poll: (log) => log.map(([offset]) => [offset, offset]) }, 'instead of [OFFSET,VALUE]'],
])('refuses a log whose polls %s', async (_what, store, message) => {
  expect(await objection(store)).toContain(message);
});
