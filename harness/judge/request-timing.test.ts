import { expect, test } from 'vitest';
import { coincidence } from './request-timing.ts';

const slow = Array.from({ length: 12 }, (_, at) => ({ fromMs: at * 150, toMs: at * 150 + 80 }));

test('slow operations cause their requests, also if a logout follows each answer', () => {
  const timesMs = slow.flatMap(({ fromMs, toMs }) => [fromMs + 10, toMs + 2]);
  expect(coincidence(slow, timesMs, slow)).toBe('caused');
});

test.each([20, 70, 110, 260])('they do not cause a ping every %i ms', (ms) => {
  const timesMs = Array.from({ length: 1800 / ms }, (_, at) => at * ms);
  expect(coincidence(slow, timesMs, slow)).not.toBe('caused');
});
