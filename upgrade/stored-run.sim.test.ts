import { expect, test } from 'vitest';
import { judgeForged, sabotagedRun } from '../harness/judge/testing/sabotaged-run.ts';

const asked = { seed: '1', nodes: '3', nemesis: 'none', timeLimit: '1', rate: '50' };

test('a stored run is accused only of what its release has tried', async () => {
  let attempts = 0;
  const { files, judgement } = await sabotagedRun('register', asked, {
    connect: (connect, node) => {
      const endpoint = connect(node);
      return {
        node,
        attempt: async (attempt, timeoutMs) =>
          ++attempts > 30 && attempt.f === 'cas'
            ? { kind: 'rejected', error: 'read-only', refusedBy: 'node' }
            : endpoint.attempt(attempt, timeoutMs),
        [Symbol.asyncDispose]: () => endpoint[Symbol.asyncDispose](),
      };
    },
  });
  const verdictUnder = async (fields: object): Promise<string> =>
    (await judgeForged(files, { plan: (plan) => ({ ...plan, ...fields }) })).verdict;
  expect(judgement.verdict).toBe('invalid');
  expect(await verdictUnder({ version: 1, readsBack: true, triesEachKind: true })).toBe('invalid');
  expect(await verdictUnder({ version: 1, readsBack: true })).toBe('valid');
  expect(await verdictUnder({ version: 1 })).toBe('valid');
  const excused = await judgeForged(files, { observations: (seen) => ({ ...seen, untried: 'state' }) });
  expect(excused.verdict).toBe('invalid');
});
