import { expect, test } from 'vitest';
import { objections, simulatedRun } from './testing/simulated-run.ts';

test('a run with zone faults is valid', async () => {
  const nemesis = 'kill@zone:a,partition:isolate@zone';
  const { judgement } = await simulatedRun('register', {
    zones: 'a=n1,n2;b=n3,n4;c=n5',
    nemesis,
    timeLimit: '20',
    rate: '30',
  });
  expect(objections(judgement)).toEqual([]);
  expect(judgement.facts.windows.find(({ kind }) => kind === 'kill')?.targets).toMatch(/^n1\W+n2$/);
});
