import { expect, test } from 'vitest';
import { simulate } from './testing/simulate.ts';

test.for([
  ['epoll futex', 1000],
  ['epoll late-sleep', 200],
  ['futex', 0],
] as const)(
  'beside threads in %s, the nap of a monitor ends soon after %i ms',
  { tags: ['simulator', 'python3'] },
  async ([waits, ms]) => {
    using run = await simulate('monitor-nap.py', { args: waits.split(' '), restsIdleMonitors: true });
    expect(Number.parseInt(run.logs[0] ?? '', 10)).toSatisfy((tookMs: number) => tookMs >= ms && tookMs <= ms + 25);
  },
);
