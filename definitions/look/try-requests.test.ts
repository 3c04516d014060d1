import { expect, test } from 'vitest';
import { isCaused } from './try-requests.ts';

test.each([
  ['a query beside a heartbeat', [9, 9, 9, 9, 9, 9, 9, 9], [0, 0, 70, 0, 0, 0, 0, 0], true],
  ['a query beside fast polls', [59, 69, 59, 59, 69, 59, 59, 59], [50, 50, 40, 50, 60, 50, 50, 50], true],
  ['a heartbeat alone', [70, 0, 0, 0, 0, 0, 70, 0], [0, 0, 0, 0, 0, 0, 0, 0], false],
  ['fast polls alone', [50, 60, 50, 40, 50, 60, 50, 50], [50, 50, 40, 50, 60, 50, 50, 50], false],
])('the traffic of %s', (_, busy, idle, isOfRequest) => {
  expect(isCaused({ busy, idle })).toBe(isOfRequest);
});
