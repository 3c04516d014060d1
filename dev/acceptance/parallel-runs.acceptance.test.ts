import { expect } from 'vitest';
import { isShort, test } from './testing/acceptance-test.ts';
import { expectResults, runRegister } from './testing/ballotproof.ts';

test('two concurrent runs are both valid and write separate files', async ({ shell }) => {
  const [timeLimit, interval] = isShort ? [20, 6] : [60, 10];
  const options = `--nodes 3 --nemesis-interval ${interval} --rate 100 --time-limit ${timeLimit}`;
  const runs = await Promise.all([1, 2].map((seed) => runRegister(shell, `${options} --seed ${seed}`)));
  for (const run of runs) expect.soft(run.status, expectResults(run).sentence).toBe(0);
  expect.soft(new Set(runs.map((run) => expectResults(run).directory)).size).toBe(2);
});

test('a run without operations is unknown, and says so', async ({ shell }) => {
  const idle = await runRegister(shell, '--nodes 3 --rate 0 --time-limit 12 --nemesis kill --seed 1');
  expect.soft(idle.status).toBe(2);
  expect.soft(expectResults(idle).sentence).toContain('no operation was issued');
});

test('a run without faults says so', async ({ shell }) => {
  const calm = await runRegister(shell, '--nodes 3 --rate 100 --time-limit 5 --nemesis none --seed 1');
  expect.soft(calm.status).toBe(0);
  expect.soft(expectResults(calm).sentence).toContain('without faults');
});
