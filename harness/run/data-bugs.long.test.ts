import { expect, test } from 'vitest';
import { verdictSentence } from '#harness/report/testing';
import { objections, simulatedRun } from '../../cli/testing/simulated-run.ts';

/** The data bugs, and the workloads that notice them. */
const noticedBy: Readonly<Record<string, readonly string[]>> = {
  'repeated-add': ['counter'],
  overflow: ['unique-ids', 'monotonic'],
  'no-rollback': ['bank'],
  'half-commit': ['rw-register'],
  'no-conditions': ['lock'],
  'short-lists': ['set', 'queue'],
};
const short = { nemesis: 'none', timeLimit: '4' };

test.each(Object.keys(noticedBy))('the register workload does not detect the data bug %s', async (mutant) => {
  const { judgement } = await simulatedRun('register', { ...short, timeLimit: '2', mutant });
  expect(objections(judgement)).toEqual([]);
});

test.each(Object.entries(noticedBy).flatMap(([mutant, names]) => names.map((name) => [mutant, name] as const)))(
  'the data bug %s is detected by the %s workload',
  async (mutant, workload) => {
    const { judgement } = await simulatedRun(workload, { ...short, mutant });
    const convicting = judgement.findings.filter(({ verdict }) => verdict === 'invalid').map(({ row }) => row);
    expect(new Set(convicting)).toEqual(new Set(['a checker objects']));
    expect(verdictSentence(judgement)).toMatch(
      /^(?!Not linearizable|Isolation anomaly)[A-Z][a-z ]+(?: on n\d(?: or on n\d)?)?: /,
    );
  },
);
