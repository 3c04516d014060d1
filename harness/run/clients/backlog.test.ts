import { expect, test } from 'vitest';
import { type TimedCall, timedHistory } from '../../judge/testing/timed-history.ts';
import { Backlog } from './backlog.ts';

function backlogOf(...calls: readonly Omit<TimedCall, 'at'>[]): Backlog {
  const backlog = new Backlog();
  const timed = calls.map((call, at) => ({ key: 'q', value: 1, ...call, at }));
  for (const op of timedHistory(timed, [])) if (op.process !== 'nemesis') backlog.take(op);
  return backlog;
}

test('only acknowledged elements count, and a dequeue with an unknown outcome may have taken one', () => {
  expect(backlogOf({ f: 'enqueue', type: 'info' }).longest).toBeUndefined();
  expect(backlogOf({ f: 'enqueue' }, { f: 'dequeue', type: 'info' }).longest).toBeUndefined();
  expect(backlogOf({ f: 'enqueue' }, { f: 'dequeue', type: 'fail' }).longest).toBe('q');
});

test('an element is the last only if no queue has another one', () => {
  expect(backlogOf({ f: 'enqueue' }).isLast('q')).toBe(true);
  expect(backlogOf({ f: 'enqueue' }, { f: 'enqueue', key: 'p' }).isLast('q')).toBe(false);
});
