import { expect, test } from 'vitest';
import type { Message } from '#cluster-node';
import { diagramText } from './diagram-text.ts';
import { foldedRows } from './folded-rows.ts';
import type { RecordedEvent } from './recorded-event.ts';

const names = ['n1', 'n2', 'n3'];
const learn: Message = { kind: 'learn', from: 1 };

function arrives(atMs: number, to: number, message: Message = learn, from = 0): RecordedEvent {
  return {
    atMs,
    eventNumber: atMs,
    kind: 'delivered',
    from,
    to,
    message,
    sentAtMs: atMs,
    isTakenIn: true,
    hash: 0,
  };
}

const rowsOf = (events: readonly RecordedEvent[]): readonly string[] =>
  foldedRows(events, names).map((row) =>
    row.kind === 'arrow' ? `${row.atMs} ${row.from}→${row.to.join()} ${row.words}` : `${row.atMs} ${row.words}`,
  );
const words = 'asks for decisions from instance 1';

test('a message that arrives at several nodes is one row, and repeated ones are counted', () => {
  expect(rowsOf([arrives(1, 1), arrives(2, 2)])).toEqual([`1 0→1,2 ${words}`]);
  expect(rowsOf([arrives(1, 1), arrives(2, 2), arrives(30, 1), arrives(40, 2)])).toEqual([
    `1 0→1,2 ${words} (4 times, until 40.000 ms)`,
  ]);
});

test('the order of events at a node is preserved', () => {
  const other: Message = { kind: 'learn', from: 7 };
  expect(rowsOf([arrives(1, 1), arrives(2, 2, other, 1), arrives(3, 2)])).toEqual([
    `1 0→1 ${words}`,
    '2 1→2 asks for decisions from instance 7',
    `3 0→2 ${words}`,
  ]);
});

test('identical writes on several nodes are one row', () => {
  const writes = (node: number, atMs: number): RecordedEvent => {
    const records = [{ kind: 'promise', round: 0 }] as const;
    return { atMs, eventNumber: atMs, kind: 'durable', node, records, checksum: 0 };
  };
  expect(rowsOf([writes(0, 1), writes(2, 2)])).toEqual(['1 n1, n3 on disk: promise of no round']);
  expect(rowsOf([writes(0, 1), arrives(2, 2), writes(2, 3)])).toHaveLength(3);
});

test('after a crash the same message is new to the node', () => {
  const crashed: RecordedEvent = { atMs: 2, eventNumber: 2, kind: 'crashed', node: 1, append: 'idle' };
  const started: RecordedEvent = { atMs: 3, eventNumber: 3, kind: 'started', node: 1, tornBytes: 0 };
  expect(rowsOf([arrives(1, 1), crashed, started, arrives(4, 1)])).toHaveLength(4);
});

test('a lost message is not merged with a delivered one', () => {
  const lost: RecordedEvent = { ...arrives(1, 1), kind: 'missed', why: 'cut' } as RecordedEvent;
  const rows = foldedRows([lost, arrives(2, 1)], names);
  expect(diagramText(rows, names).slice(1, 3)).toEqual([
    expect.stringContaining('— cut off'),
    expect.stringMatching(/▶│ .*instance 1$/),
  ]);
});
