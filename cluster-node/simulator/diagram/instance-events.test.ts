import { describe, expect, test } from 'vitest';
import { asValue, type JournalRecord, type Message, noRound, roundOf } from '#cluster-node';
import type { DiagramRow } from './diagram-row.ts';
import { shortenedRows } from './instance-diagram.ts';
import { instanceEvents } from './instance-events.ts';
import type { RecordedEvent } from './recorded-event.ts';

const x = asValue('["c1",1,1,"write","x",1]');
const y = asValue('["c2",1,1,"write","x",2]');
const low = roundOf(1, 0, 0);
const high = roundOf(2, 0, 0);
const broken = { instance: 7, sentence: 'Instance 7: two values are chosen' };
const always = () => true;

let atMs = 0;
const now = (): Readonly<{ atMs: number; eventNumber: number }> => {
  atMs += 1;
  return { atMs, eventNumber: atMs };
};
const asks = (value = x): RecordedEvent => ({ ...now(), kind: 'asked', node: 0, value });
const writes = (node: number, ...records: readonly JournalRecord[]): RecordedEvent => {
  return { ...now(), kind: 'durable', node, records, checksum: 0 };
};
const votes = (node: number, value = x, round: number = low, instance = 7): RecordedEvent =>
  writes(node, { kind: 'vote', instance, round, value });
const decides = (node: number, value = x): RecordedEvent => {
  const vote = { instance: 7, round: low, roundKind: 'classic', value, voters: ['n1'], asCoordinator: true } as const;
  return { ...now(), kind: 'trace', node, trace: { kind: 'decided', ...vote } };
};
const arrives = (message: Message): RecordedEvent => {
  return { ...now(), kind: 'delivered', from: 0, to: 1, message, sentAtMs: atMs, isTakenIn: true, hash: 0 };
};
const fault = (words: string): RecordedEvent => ({ ...now(), kind: 'fault', nodes: [1], words });
const kindsOf = (events: readonly RecordedEvent[]): readonly string[] =>
  instanceEvents(events, broken, always).map(({ kind }) => kind);

describe('the events of an instance end', () => {
  test.each<[string, readonly RecordedEvent[], number]>([
    [
      'with an alarm that names it',
      [asks(), votes(0), { ...now(), kind: 'halted', node: 1, reason: 'instance 7!' }],
      2,
    ],
    ['with a second vote in a round', [asks(), votes(0), votes(0, y), votes(1)], 3],
    ['with a vote in a lower round', [asks(), votes(0, x, high), votes(0, x, low), votes(1)], 3],
    ['with a second decision', [asks(), votes(0), decides(0), decides(1, y), votes(2)], 4],
    ['with its last vote, if no event is wrong', [asks(), votes(0), votes(1), fault('is paused')], 3],
  ])('%s', (_what, events, count) => {
    const shown = instanceEvents(events, broken, always);
    expect(shown).toHaveLength(count + 1);
    expect(shown.at(-1)).toMatchObject({ kind: 'violation', message: broken.sentence });
  });

  test('with a decision by too few votes', () => {
    const events = [asks(), votes(0), decides(0), votes(1), votes(2)];
    expect(instanceEvents(events, broken, () => false)).toHaveLength(4);
    expect(instanceEvents(events, broken, always)).toHaveLength(6);
  });

  test('with its last vote, if the alarm is about another instance', () => {
    const other: RecordedEvent = { ...now(), kind: 'halted', node: 1, reason: 'two values in instance 77' };
    expect(kindsOf([asks(), votes(0), other, votes(1)])).toEqual(['asked', 'durable', 'durable', 'violation']);
  });
});

test('the events begin with the first command and the faults that are still active', () => {
  const over = [fault('is paused'), { ...fault('goes on'), ends: 'is paused' }];
  const crash: RecordedEvent = { ...now(), kind: 'crashed', node: 2, append: 'idle' };
  const events = [...over, fault('is cut off'), crash, writes(0, { kind: 'promise', round: low }), asks(), votes(0)];
  expect(kindsOf(events)).toEqual(['fault', 'crashed', 'asked', 'durable', 'violation']);
});

test('reports and records of many instances are reduced to this one', () => {
  const report: Message = {
    kind: 'phase1b',
    round: high,
    from: 1,
    part: 0,
    parts: 1,
    votes: [
      [6, low, y],
      [7, low, x],
    ],
    chosen: [[5, y]],
  };
  const vote = { kind: 'vote', instance: 7, round: low, value: x } as const;
  const shown = instanceEvents([writes(0, { ...vote, instance: 8 }, vote), arrives(report), votes(1)], broken, always);
  expect(shown.slice(0, 2)).toMatchObject([{ records: [vote] }, { message: { votes: [[7, low, x]], chosen: [] } }]);
});

test('an instance without events has no diagram', () => {
  expect(instanceEvents([], broken, always)).toEqual([]);
  expect(instanceEvents([fault('is paused'), votes(0, x, noRound, 8)], broken, always)).toEqual([]);
});

test('a long diagram keeps the client commands and the end, and says how much is omitted', () => {
  const row = (event: number, from: number): DiagramRow => {
    return { atMs: event, event, words: `row ${event}`, kind: 'arrow', from, to: [1], isLost: false };
  };
  const rows = [row(1, -1), row(2, 0), row(3, 0), row(4, -1), row(5, 0), row(6, 0)];
  expect(shortenedRows(rows, 6)).toEqual(rows);
  expect(shortenedRows(rows, 3).map(({ words }) => words)).toEqual([
    'row 1',
    '… 2 rows are left out',
    'row 4',
    '… 1 row is left out',
    'row 6',
  ]);
});
