import { expect, test } from 'vitest';
import { waitUntil } from './wait-until.ts';

test('pauses grow with the time that has passed', async () => {
  let tries = 0;
  const never = (): boolean => {
    tries += 1;
    return false;
  };
  expect(await waitUntil(never, { timeoutMs: 256, everyMs: 1, pauseShare: 1 })).toBe(false);
  // Each pause doubles the time. A busy machine only makes the tries fewer.
  expect(tries).toBeLessThan(20);
});
