import fc from 'fast-check';
import { expect, test } from 'vitest';
import { isObject, itemsOf } from '#foundation';
import { checkHistory } from '../check-history.ts';
import type { HistoryEvent } from '../history/op.ts';

/** `offset`: of a send, a commit or a read of it, and the one from which a poll asks. `end`: infinite without an answer. */
type Call = Readonly<{
  f: 'send' | 'poll' | 'commit' | 'committed';
  process: number;
  type: 'ok' | 'fail' | 'info';
  start: number;
  end: number;
  value: number;
  offset: number;
  messages: readonly (readonly [number, number])[];
  isFinal: boolean;
}>;

/** The rules of the manual, each by trying all pairs. Lost, skipped and unseen messages are all `missing`. */
function slowAnomalies(calls: readonly Call[], allowsDuplicates: boolean): ReadonlySet<string> {
  const done = (f: Call['f']): readonly Call[] => calls.filter((call) => call.f === f && call.type === 'ok');
  const polled = done('poll').flatMap((by) => by.messages.map(([offset, value]) => ({ offset, value, by })));
  const facts = [...done('send').map((by) => ({ offset: by.offset, value: by.value, by })), ...polled];
  const somePair = <T>(items: readonly T[], holds: (one: T, other: T) => boolean): boolean =>
    items.some((one, place) => items.slice(place + 1).some((other) => holds(one, other)));
  const sendOf = (value: number): Call | undefined => calls.find((call) => call.f === 'send' && call.value === value);
  const writersOf = (read: Call): readonly Call[] =>
    calls.filter(({ f, type, offset }) => f === 'commit' && type !== 'fail' && offset === read.offset);
  const isUnwritten = (read: Call): boolean => writersOf(read).every(({ start }) => start > read.end);
  const goesBack = (read: Call): boolean => {
    const before = [...done('commit'), ...done('committed')].filter(({ end }) => end < read.start);
    const floor = before.toSorted((one, other) => one.offset - other.offset || one.start - other.start).at(-1);
    return (
      floor !== undefined &&
      floor.offset > read.offset &&
      (isUnwritten(read) || writersOf(read).every(({ end }) => end < floor.start))
    );
  };
  const isOutOfOrder = ({ offset: from, messages }: Call): boolean => {
    const offsets = messages.map(([offset]) => offset);
    const counted = allowsDuplicates ? [...new Set(offsets)].filter((offset) => offset >= from) : offsets;
    return counted.some((offset) => offset < from) || somePair(counted, (one, other) => one >= other);
  };
  const lacks = (poll: Call, { offset, by }: (typeof facts)[number]): boolean =>
    offset >= poll.offset &&
    (poll.messages.every(([each]) => each < poll.offset)
      ? poll.isFinal && by.end < poll.start
      : poll.messages.some(([later]) => later > offset) && poll.messages.every(([each]) => each !== offset));
  const found = {
    'offset-conflict': somePair(facts, (one, other) => one.offset === other.offset && one.value !== other.value),
    'failed-send': polled.some(({ value }) => sendOf(value)?.type === 'fail'),
    unsent: polled.some(
      ({ value, by }) => sendOf(value)?.type !== 'fail' && (sendOf(value)?.start ?? Infinity) > by.end,
    ),
    order:
      done('poll').some(isOutOfOrder) ||
      somePair(done('send'), (one, other) => one.process === other.process && one.offset > other.offset) ||
      (!allowsDuplicates && somePair(facts, (one, other) => one.value === other.value && one.offset !== other.offset)),
    missing: done('poll').some((poll) => facts.some((fact) => lacks(poll, fact))),
    'commit-regression': done('committed').some(goesBack),
    'unsent-commit': done('committed').some((read) => read.offset > 0 && isUnwritten(read) && !goesBack(read)),
  };
  return new Set(Object.entries(found).flatMap(([name, isFound]) => (isFound ? name : [])));
}

const families: Readonly<Record<string, string>> = {
  duplicate: 'order',
  reordered: 'order',
  lost: 'missing',
  skipped: 'missing',
  unseen: 'missing',
};

const small = fc.nat(7);
const step = fc.record({
  f: fc.constantFrom<Call['f']>('send', 'send', 'poll', 'poll', 'poll', 'commit', 'committed'),
  type: fc.constantFrom<Call['type']>('ok', 'ok', 'ok', 'ok', 'ok', 'fail', 'info'),
  process: fc.nat(2),
  length: fc.nat(3),
  number: small,
  isFinal: fc.boolean(),
  /** Replaces a part of the correct answer. */
  flaw: fc.option(fc.record({ place: small, offset: small, kind: fc.nat(3) }), { freq: 2 }),
  isFlawed: fc.constantFrom(true, false, false),
});

/** The calls of a correct log, with a few wrong answers. They overlap, except within a process. */
const histories = fc.array(step, { maxLength: 14, size: 'max' }).map((steps): readonly Call[] => {
  const log: (readonly [number, number])[] = [];
  const busy = new Map<number, Call>();
  let committed = 0;
  return steps.map(({ f, type, process: wanted, length, number, isFinal, flaw: drawn, isFlawed }, value): Call => {
    const flaw = isFlawed ? drawn : null;
    const start = 100 * value;
    const process = (busy.get(wanted)?.end ?? -1) < start ? wanted : 3 + value;
    const end = type === 'info' ? Infinity : start + 100 * length + 1 + value;
    const next = (log.at(-1)?.[0] ?? -1) + 1 + (number % 2);
    const isApplied = type === 'ok' || (type === 'info' && isFinal) || flaw !== null;
    if (f === 'send' && isApplied) log.push([next, value]);
    if (f === 'commit' && isApplied) committed = number;
    const right = log.filter(([offset]) => offset >= number).slice(0, 4);
    const { place = 0, offset: wrong = 0, kind = -1 } = flaw ?? {};
    const flawed = [
      right.toSpliced(place % 4, 1),
      right.toReversed(),
      [...log.slice(place, place + 1), ...right],
      [[wrong, place] as const],
    ];
    const offset = f === 'poll' || f === 'commit' ? number : (flaw?.offset ?? (f === 'send' ? next : committed));
    const call = { f, process, type, start, end, value, offset, messages: flawed[kind] ?? right, isFinal };
    busy.set(process, call);
    return call;
  });
});

function eventsOf(calls: readonly Call[]): readonly HistoryEvent[] {
  return calls
    .flatMap(({ f, process, type, start, end, value, offset, messages, isFinal }) => {
      const request = { send: value, poll: { from: offset, final: isFinal }, commit: offset, committed: null }[f];
      const response = type !== 'ok' ? request : f === 'poll' ? messages : offset;
      return [
        { at: start, event: { process, type: 'invoke' as const, f, value: request } },
        { at: Math.min(end, 1e6), event: { process, type, f, value: response } },
      ];
    })
    .toSorted((one, other) => one.at - other.at)
    .map(({ event }) => event);
}

test('finds the anomalies that a comparison of all pairs finds', () => {
  const seen = new Set<string>();
  fc.assert(
    fc.property(histories, fc.boolean(), (calls, allowsDuplicates) => {
      const { kind, details } = checkHistory(eventsOf(calls), {
        model: 'log',
        delivery: allowsDuplicates ? 'at-least-once' : 'exactly-once',
      });
      const codes = itemsOf(isObject(details) ? details['anomalies'] : null).map((each) =>
        String(isObject(each) && each['code']),
      );
      const expected = slowAnomalies(calls, allowsDuplicates);
      for (const name of [kind, ...codes]) seen.add(name);
      // An offset with two messages has no meaning, so what else is wrong with them is left open.
      if (expected.has('offset-conflict')) expect(codes[0]).toBe('offset-conflict');
      else expect(new Set(codes.map((code) => families[code] ?? code))).toEqual(expected);
    }),
    { numRuns: 2000 },
  );
  expect([...seen]).toEqual(
    expect.arrayContaining(['valid', 'unknown', 'duplicate', 'reordered', 'skipped', 'lost', 'commit-regression']),
  );
});
