import { describe, expect, test } from 'vitest';
import { type Message, noOp } from '#cluster-node';
import { eventsAround } from './around.ts';
import { diagramRows } from './diagram-row.ts';
import { diagramText } from './diagram-text.ts';
import type { RecordedEvent } from './recorded-event.ts';

const names = ['n1', 'n2', 'n3'];
const learn: Message = { kind: 'learn', from: 1 };

function delivered(to: number, more: Partial<Extract<RecordedEvent, { kind: 'delivered' }>> = {}): RecordedEvent {
  return {
    atMs: 10,
    eventNumber: 1,
    kind: 'delivered',
    from: 0,
    to,
    message: learn,
    sentAtMs: 9,
    isTakenIn: true,
    hash: 0,
    ...more,
  };
}

describe('rows', () => {
  test('are merged for one message that arrives at several nodes at the same time', () => {
    expect(diagramRows([delivered(1), delivered(2)], names)).toMatchObject([{ kind: 'arrow', from: 0, to: [1, 2] }]);
  });

  test.each([
    ['another message that says the same', { message: { kind: 'learn', from: 1 } }],
    ['another moment', { atMs: 11 }],
    ['another sender', { from: 1 }],
  ] as const)('stay separate for %s', (_what, more) => {
    expect(diagramRows([delivered(1), delivered(2, more)], names)).toHaveLength(2);
  });

  test('show the send time of a message only if its delivery was slow', () => {
    const [quick, late] = diagramRows([delivered(1, { sentAtMs: 6 }), delivered(2, { atMs: 12, sentAtMs: 6 })], names);
    expect(quick?.words).toBe('asks for decisions from instance 1');
    expect(late?.words).toBe('asks for decisions from instance 1, sent at 6.000 ms');
  });

  test('show the outcome of a write that a crash interrupted', () => {
    const crashed: RecordedEvent = { atMs: 1, eventNumber: 1, kind: 'crashed', node: 1, append: 'torn' };
    expect(diagramRows([crashed], names)).toMatchObject([
      { words: 'n2 crashes; part of its current write is on disk', at: [1], mark: 'crash' },
    ]);
  });
});

test('a node that is down has no line until it starts', () => {
  const events: RecordedEvent[] = [
    { atMs: 1, eventNumber: 1, kind: 'crashed', node: 0, append: 'idle' },
    { atMs: 2, eventNumber: 2, kind: 'asked', node: 2, value: noOp },
    { atMs: 3, eventNumber: 3, kind: 'started', node: 0, tornBytes: 0 },
    { atMs: 4, eventNumber: 4, kind: 'fault', nodes: [1], words: 'is paused' },
  ];
  const [, crash = '', ask = '', start = '', fault = ''] = diagramText(diagramRows(events, names), names);
  expect(crash).toMatch(/│ +✗ +│ +│/);
  expect(ask).toMatch(/●─+┼─+▶│/); // crosses only n2
  expect(start).toMatch(/│ +▲ +│ +│/);
  expect(fault).toMatch(/│ +│ +! +│/);
});

test('a diagram of one node shows the messages that it sends and receives', () => {
  const all = [delivered(1), delivered(2, { from: 1 }), delivered(2), delivered(0, { from: 2 })];
  expect(eventsAround(all, { kind: 'node', node: 0 }, true)).toEqual([all[0], all[2], all[3]]);
});
