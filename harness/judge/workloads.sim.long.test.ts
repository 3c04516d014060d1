import { expect, test } from 'vitest';
import { verdictSentence } from '#harness/report/testing';
import { objections, simulatedRun } from '../../cli/testing/simulated-run.ts';

test.each([
  [['counter', 'bank', 'queue', 'register', 'single-set']],
  [['rw-register', 'set', 'lock', 'unique-ids', 'monotonic', 'single-queue']],
])(
  '%j pass together on a correct cluster with faults, and each checker finds its planted violations',
  async (names) => {
    const faults = { nemesis: 'kill', nemesisInterval: '4', timeLimit: '6', rate: '200' };
    const { judgement } = await simulatedRun('register', { ...faults, workload: names.join(',') });
    expect(objections(judgement)).toEqual([]);
    const convicted = judgement.facts.selfTests.filter(({ outcome }) => outcome === 'convicted');
    for (const name of names)
      expect(
        convicted.some(({ violation }) => violation.endsWith(`(${name})`)),
        name,
      ).toBe(true);
  },
);

test('with several workloads, only the one that detects a bug is named', async () => {
  const { judgement } = await simulatedRun('register', {
    nemesis: 'none',
    timeLimit: '4',
    workload: 'register,counter',
    mutant: 'repeated-add',
  });
  const sentences = judgement.findings.filter(({ verdict }) => verdict === 'invalid').map(({ sentence }) => sentence);
  expect(sentences.length).toBeGreaterThan(0);
  expect(sentences.filter((sentence) => !sentence.startsWith('workloads: counter: '))).toEqual([]);
  expect(verdictSentence(judgement)).toMatch(/^Duplicate increment on n\d: /);
});
