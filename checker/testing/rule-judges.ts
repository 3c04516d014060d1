import { isDeepStrictEqual } from 'node:util';
import { isObject, itemsOf } from '#foundation';
import { done, field, has, isWritten, noPair } from './call-queries.ts';
import { base, type Call, type ModelJudge } from './model-judge.ts';
import { counter, multiRegister, uniqueIds } from './object-judges.ts';

/** A set that only grows. One element is an object, whose fields come back in another order. */
function growingSet(
  add: string,
  isRight: (read: Call, calls: readonly Call[]) => boolean,
): ModelJudge<readonly unknown[]> {
  return {
    initial: [],
    requests: ({ id, value, other }) => [
      [add, id === 2 ? { a: 1, b: 2 } : value],
      ['read', add === 'broadcast' && other > 2 ? { final: true } : null],
    ],
    perform: (elements, { f, input }) =>
      f === add ? [[...new Set([...elements, isObject(input) ? { b: 2, a: 1 } : input])]] : [elements, elements],
    garbled: ({ f, output }) => (f === add ? [] : [[...itemsOf(output), itemsOf(output)[0] ?? 99]]),
    allows: (calls) => done(calls, 'read').every((read) => isRight(read, calls)),
    padding: (fresh) => [[add, fresh]],
    trace: 'elements',
  };
}

const isLast = (read: Call, calls: readonly Call[]): boolean =>
  done(calls, 'read').every(({ start }) => start <= read.start);
const hasNoDuplicate = ({ output }: Call): boolean => new Set(itemsOf(output)).size === itemsOf(output).length;
const inventsNothing = (read: Call, calls: readonly Call[]): boolean =>
  itemsOf(read.output).every((element) => isWritten(calls, element, read));

/** Whether a read has every element that one of `calls` had added or read before `time`. */
function hasKnown(read: Call, calls: readonly Call[], time = read.start): boolean {
  return calls
    .filter(({ type, end }) => type === 'ok' && end < time)
    .flatMap(({ f, input, output }) => (f === 'read' ? itemsOf(output) : [input]))
    .every((element) => has(read, element));
}

const bank: ModelJudge<number> = {
  initial: 5,
  requests: ({ other }) => [
    ['read', null],
    ['transfer', { from: 'a', to: 'b', amount: other }],
  ],
  perform(a, { f, input }) {
    if (f === 'read') return [a, { a, b: 10 - a }];
    const rest = a - Number(field(input, 'amount'));
    return rest < 0 ? null : [rest];
  },
  garbled: ({ f }) =>
    f === 'read'
      ? [
          { a: 5, b: 6 },
          { a: -1, b: 11 },
          { a: 5, c: 5 },
          { a: 10, b: null },
        ]
      : [],
  allows(calls) {
    const reads = done(calls, 'read').map(({ output }) => Object.entries(output ?? {}));
    const totals = reads.map((read) => read.reduce((sum, [, amount]) => sum + Number(amount), 0));
    const accounts = reads.map((read) => read.map(([account]) => account).join());
    return (
      new Set(totals).size <= 1 &&
      new Set(accounts).size <= 1 &&
      reads.flat().every(([, amount]) => amount !== null && Number(amount) >= 0)
    );
  },
  padding: (fresh) => [['read', null, { a: fresh / 2 ** 20, b: 10 - fresh / 2 ** 20 }]],
  trace: 'none',
};

/** A read lies between two sums, each of the changes that ended before it and of some that may have come before it. */
function isInBounds(read: Call, calls: readonly Call[]): boolean {
  let sums = [0];
  for (const call of calls.filter(({ type, start }) => type !== 'fail' && start < read.end))
    sums = [...(call.end < read.start ? [] : sums), ...sums.map((sum) => counter.perform(sum, call)?.[0] ?? sum)];
  return Math.min(...sums) <= Number(read.output) && Number(read.output) <= Math.max(...sums);
}

const longFork: typeof multiRegister = {
  ...multiRegister,
  requests: ({ id, other }) => [
    ['txn', id <= 3 ? [['w', id, 1]] : [1, 2, 3, 4].filter((key) => key !== other + 1).map((key) => ['r', key, null])],
  ],
  allows(calls) {
    const seesMore = (one: Call, other: Call): boolean =>
      [1, 2, 3].some((key) => has(one, ['r', key, 1]) && has(other, ['r', key, null]));
    const hasFailed = (key: number): boolean => calls.some((call) => call.type === 'fail' && has(call, ['w', key, 1]));
    return (
      noPair(done(calls, 'txn'), (one, other) => seesMore(one, other) && seesMore(other, one)) &&
      ![1, 2, 3].filter(hasFailed).some((key) => calls.some((call) => has(call, ['r', key, 1])))
    );
  },
  padding: (fresh) => [
    ['txn', [['w', fresh, 1]]],
    ['txn', [['r', fresh, null]], [['r', fresh, 1]]],
  ],
};

const growingNumber: ModelJudge<number> = {
  initial: base,
  requests: () => [
    ['increment', null],
    ['read', null],
  ],
  perform: (number, { f }) => (f === 'read' ? [number, number] : [number + 1]),
  padding: (fresh) => [['read', null, fresh]],
};

const sessions: typeof growingNumber = {
  ...growingNumber,
  perform: (number, { f }) => (f === 'read' ? [number, number] : [number + 1, number + 1]),
  allows: (calls) =>
    noPair(
      calls.filter(({ type }) => type === 'ok'),
      (one, later) =>
        one.process === later.process &&
        one.end < later.start &&
        (Number(later.output) < Number(one.output) || (later.f === 'increment' && later.output === one.output)),
    ),
};

const latestFirst = (count: number): readonly unknown[] => [3, 2, 1].map((part) => (part <= count ? part : null));

const sequential: ModelJudge<number> = {
  initial: 0,
  requests: ({ id }) => [
    ['write', id],
    ['read', null],
  ],
  perform: (count, { f }) => (f === 'read' ? [count, latestFirst(count)] : [count + 1]),
  garbled: ({ f, output }) => (f === 'read' ? [0, 1, 2].map((place) => itemsOf(output).with(place, null)) : []),
  allows: (calls) =>
    done(calls, 'read').every(({ output }) =>
      [0, 1, 2, 3].some((count) => isDeepStrictEqual(output, latestFirst(count))),
    ),
  padding: (fresh) => [
    ['write', fresh],
    ['read', null, [null, fresh]],
  ],
  trace: 'none',
};

const totalQueue: ModelJudge<readonly unknown[]> = {
  initial: [],
  requests: ({ value }) => [
    ['enqueue', value],
    ['dequeue', null],
  ],
  last: ['drain', null],
  // As in Jepsen, an element is lost even if it may still be in the queue.
  presumes: (calls) =>
    done(calls, 'drain').some((drain) => calls.every((call) => call === drain || call.end < drain.start)),
  perform: (items, { f, input }) =>
    f === 'enqueue' ? [[...items, input]] : f === 'drain' ? [[], items] : [items.slice(1), items[0] ?? null],
  allows(calls) {
    const taken = [...done(calls, 'dequeue'), ...done(calls, 'drain')].flatMap(({ output }) => output ?? []);
    const due = done(calls, 'enqueue').map(({ input }) => input);
    for (const element of taken) if (due.includes(element)) due.splice(due.indexOf(element), 1);
    return (
      taken.every((element) => calls.some(({ input, type }) => input === element && type !== 'fail')) &&
      (due.length <= calls.filter(({ f, type }) => f === 'dequeue' && type === 'info').length ||
        calls.some(({ f, type }) => f === 'drain' && type === 'info'))
    );
  },
  padding: (fresh) => [
    ['enqueue', fresh],
    ['dequeue', null, fresh],
  ],
  trace: 'none',
};

/** The judges of the checkers that test a necessary condition. */
export const ruleJudges: Readonly<Record<string, ModelJudge>> = {
  bank,
  broadcast: growingSet(
    'broadcast',
    (read, calls) =>
      inventsNothing(read, calls) &&
      hasKnown(read, isLast(read, calls) ? calls : read.input === null ? [] : done(calls, 'broadcast')),
  ),
  comments: growingSet('write', (read, calls) =>
    itemsOf(read.output).every((element) => {
      const writes = calls.filter(({ input }) => isDeepStrictEqual(input, element));
      return (
        writes.length === 0 ||
        writes.some(({ type, start }) => type !== 'fail' && hasKnown(read, done(calls, 'write'), start))
      );
    }),
  ),
  echo: {
    initial: null,
    requests: ({ value }) => [
      ['echo', value],
      ['echo', { text: value }],
    ],
    perform: () => [null],
    garbled: () => [1, { text: 1 }],
    padding: (fresh) => [['echo', fresh]],
    trace: 'none',
  },
  'jepsen-counter': { ...counter, allows: (calls) => done(calls, 'read').every((read) => isInBounds(read, calls)) },
  'jepsen-set': growingSet(
    'add',
    (read, calls) => !isLast(read, calls) || (inventsNothing(read, calls) && hasKnown(read, done(calls, 'add'))),
  ),
  'jepsen-unique-ids': uniqueIds,
  'long-fork': longFork,
  monotonic: {
    ...growingNumber,
    allows: (calls) =>
      noPair(done(calls, 'read'), (one, later) => one.end < later.start && Number(later.output) < Number(one.output)),
  },
  sequential,
  sessions,
  'set-full': growingSet(
    'add',
    (read, calls) =>
      inventsNothing(read, calls) && hasNoDuplicate(read) && (!isLast(read, calls) || hasKnown(read, calls)),
  ),
  'set-linearizable': growingSet(
    'add',
    (read, calls) => inventsNothing(read, calls) && hasNoDuplicate(read) && hasKnown(read, calls),
  ),
  'total-queue': totalQueue,
};
