import { expect, test } from 'vitest';
import { withoutSharedHold } from '#harness/search/testing';
import type { Row } from './timeline.ts';
import { twinsOf } from './twins.ts';

const log = (atMs: number, text: string): Row => ({ atMs, kind: 'log', lane: 'n1', text });
const message = (atMs: number): Row => ({ atMs, kind: 'message', lane: 'n1', to: 'n2', text: 'append' });
const compared = (failing: readonly Row[], passing: readonly Row[], signMs: number) =>
  twinsOf({ failing, passing }, { difference: '', signMs, nodes: ['n1', 'n2'] });

test('twins part where a node first differs, and only lines of a kind that the other lacks stand out', () => {
  const fault: Row = { atMs: 2, kind: 'fault', lane: null, text: 'kill n2' };
  const twins = compared(
    [log(1, 'started'), fault, message(3), log(5, 'term 7'), log(6, 'log is cut')],
    [log(1, 'started'), message(3), log(4, 'term 8')],
    10,
  );
  expect([twins.partedMs, twins.shared.map(({ text }) => text)]).toEqual([4, ['started', 'append']]);
  expect(twins.failing.map(({ text, isOwn }) => [text, isOwn])).toEqual([
    ['kill n2', undefined],
    ['term 7', undefined],
    ['log is cut', true],
  ]);
});

test.each<[string, Partial<Row>, Partial<Row>]>([
  ['finds its socket closed', { endMs: 600, fate: 'held, its socket was closed' }, { endMs: 600, fate: 'held' }],
  ['never arrives', { endMs: null, fate: 'held, never arrived' }, { endMs: 600, fate: 'held' }],
])('twins part when a waiting message %s in one of them, and not when it was sent', (_what, failingEnd, passingEnd) => {
  const busy = Array.from({ length: 500 }, (_, at) => log(at + 2, 'busy'));
  const failing = [{ ...message(1), ...failingEnd }, ...busy, log(700, 'value is dropped')];
  const twins = compared(failing, [{ ...message(1), ...passingEnd }, ...busy], 1000);
  expect(twins).toMatchObject({
    partedMs: 600,
    failing: [{ text: 'append', fate: failingEnd.fate }, { text: 'value is dropped' }],
    passing: [{ text: 'append', fate: 'held' }],
  });
  expect(twins.shared.at(-1)?.atMs).toBe(501);
});

test('twins part when a message leaves in only one of them, and not when it was written', () => {
  const twins = compared([log(5, 'busy')], [{ ...message(1), leftMs: 600 }, log(5, 'busy')], 1000);
  expect(twins).toMatchObject({ partedMs: 600, shared: [{ text: 'busy' }], passing: [{ text: 'append' }] });
});

test('twins that part after the operation of the violation show what follows', () => {
  const twins = compared([log(1, 'queued'), log(400, 'skipped')], [log(1, 'queued'), log(500, 'paid')], 1);
  expect(twins).toMatchObject({ partedMs: 400, failing: [{ text: 'skipped' }], passing: [{ text: 'paid' }] });
});

test('a long way to the violation keeps its log lines, and counts what is left out', () => {
  const busy = Array.from({ length: 1000 }, (_, at) => (at === 500 ? log(at, 'log is cut') : message(at)));
  const { failing } = compared(busy, [], 1000);
  expect(failing.length).toBeLessThan(200);
  expect(failing.find(({ kind }) => kind === 'log')).toMatchObject({ text: 'log is cut', skipped: 420 });
  expect(failing.reduce((sum, { skipped = 0 }) => sum + skipped + 1, 0)).toBe(1000);
});

test('twins do not part where only the label of a client or an operation differs', () => {
  const rows = (lane: string, text: string, last: string): readonly Row[] => [
    { atMs: 1, kind: 'operation', lane: 'client 3', text },
    { ...message(2), lane },
    log(900, last),
  ];
  const failing = rows('controller', 'op 8: read at n1', 'log is cut');
  expect(compared(failing, rows('client 3', 'op 7: read at n2', 'term 8'), 1000).partedMs).toBe(900);
});

test('the passing twin of a race does not show its own last hold as a difference', () => {
  const note = (atMs: number, text: string) => ({ atMs, kind: 'fault', lane: 'n1', text }) as Row;
  const [before, after] = [note(1, 'is killed'), note(20, 'is killed')];
  expect(withoutSharedHold([before, note(5, 'waits'), after], [before, note(9, 'waits')], 9)).toEqual([before, after]);
});

test('runs that part at a known time share only the log lines that both have', () => {
  const timelines = {
    failing: [log(1, 'log:1 new line'), log(2, 'log:2 started'), message(5)],
    passing: [log(2, 'log:1 started')],
  };
  const { shared, failing } = twinsOf(timelines, { difference: '', signMs: 9, nodes: ['n1', 'n2'], partedMs: 4 });
  expect([shared, failing]).toMatchObject([[{ text: 'log:2 started' }], [{ text: 'append' }]]);
});
