import { expect, test } from 'vitest';
import { neededPhases } from './needed-phases.ts';

const [eachTime, once] = [100, 1].map((preparations) => ({ prepared: { ballots: 100, preparations } }));
const [none, some, many] = [0, 7, 150].map((writes) => ({ withoutPhase1: { writes, hasStopped: writes < 150 } }));

test.each([
  [none, undefined, 'both'],
  [none, eachTime, 'both'],
  [none, once, null],
  [some, undefined, 'window'],
  [some, once, 'window'],
  [many, eachTime, 'window'],
  [many, undefined, 'phase2'],
  [many, once, 'phase2'],
  [undefined, eachTime, 'both'],
  [undefined, once, 'phase2'],
  [undefined, undefined, null],
])('%j and %j show %s', (writes, claims, needs) => {
  expect(neededPhases([{ ...claims }, { ...writes }]).needs).toBe(needs);
});

test.each([
  [{}, 'no claims show their promises'],
  [{ prepared: { ballots: 2, preparations: 1 } }, 'their claims show only 2 proposals in classic rounds'],
  [{ prepared: { ballots: 9, preparations: 0 } }, 'no promise in their claims covers one of their 9 proposals'],
])('%j leaves the phases unknown, because %s', (row, why) => {
  expect(neededPhases([row]).sentence).toContain(why);
});
