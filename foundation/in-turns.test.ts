import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { inTurns } from './in-turns.ts';

test('no more tasks run at once than allowed, and a failed one frees its place', async () => {
  const inTurn = inTurns(2);
  let running = 0;
  let most = 0;
  const task = (number: number) => async (): Promise<void> => {
    most = Math.max(most, ++running);
    await setImmediate();
    running -= 1;
    if (number < 2) throw new Error('failed');
  };
  const ended = await Promise.allSettled([0, 1, 2, 3, 4].map((number) => inTurn(task(number))));
  expect(ended.filter(({ status }) => status === 'fulfilled')).toHaveLength(3);
  expect(most).toBe(2);
});
