import { expect, test } from 'vitest';
import { cardinalityFamily } from '#quorums';
import { judgeClaims } from './claim-verdicts.ts';
import { testJudges } from './test-judges.ts';

test('the vote checkers pass their self-test, and checkers that mix up the quorums fail it', () => {
  expect(testJudges(judgeClaims)).toEqual([]);
  const lax = cardinalityFamily({ nodes: 5, phase1: 3, classic: 1, fast: 1 });
  expect(testJudges((run) => judgeClaims({ ...run, family: lax }))).toContain(
    'a classic round that was decided with too few votes',
  );
  const strict = cardinalityFamily({ nodes: 5, phase1: 3, classic: 4, fast: 4 });
  expect(testJudges((run) => judgeClaims({ ...run, family: strict }))).toEqual(['a sound run']);
});
