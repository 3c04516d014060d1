import { expect, test } from 'vitest';
import { LeaderSpans } from './leader-spans.ts';

test('a span ends when the leader changes or there is no leader', () => {
  const spans = new LeaderSpans();
  for (const [atMs, node] of ['n1', 'n1', null, 'n1', 'n2'].entries()) {
    spans.take(node === null ? [] : [{ node, leads: true, alarms: [] }], atMs);
  }
  expect(spans.all.map(({ text, startMs, endMs }) => `${text} ${startMs}-${endMs}`)).toEqual([
    'n1 0-1',
    'n1 3-3',
    'n2 4-4',
  ]);
});
