import { expect, test } from 'vitest';
import { runRules } from './run-rules.ts';

test('a plan without switches has the rules of the first release', () => {
  expect(runRules({})).toMatchObject({ keepsState: false, refusals: 'words', finalReadsMax: 12_000 });
  expect(runRules({}).unjudged.toSorted()).toEqual(['activity', 'loops', 'reach']);
});

test.each([
  [{ testsCheck: true, judgesReach: true }, 'until it passes'],
  [{ testsCheck: true }, 'once'],
  [{ judgesReach: true }, 'never'],
  [{}, 'never'],
])('with %o, the check is tested %s', (plan, checkTest) => {
  expect(runRules(plan).checkTest).toBe(checkTest);
});
