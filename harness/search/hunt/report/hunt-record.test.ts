import { expect, test } from 'vitest';
import { evidenceOfRun } from '#harness/judge';
import { madeRun } from '../../../judge/verdict/testing/made-run.ts';
import type { HuntedPlan } from '../runs/hunt-runs.ts';
import { asOldTrouble } from '../runs/old-trouble.ts';
import { nothingTried } from '../runs/tried.ts';
import { HuntRecord } from './hunt-record.ts';
import { huntScreen } from './hunt-screen.ts';

/** `old`: the baseline has its trouble too; `late`: that is known only after the run was counted. */
type Unknown = readonly [sentence: string, is: 'complaint' | 'thin' | 'old' | 'late'];

function screenOf(runs: readonly Unknown[]): string {
  const offer = { kinds: ['kill'], listed: [], asked: [], workloads: ['register'], environment: 'sim' };
  const record = new HuntRecord('kv', offer);
  for (const [at, [sentence, is]] of runs.entries()) {
    const findings = [{ verdict: 'unknown', sentence, isComplaint: is !== 'thin' }] as const;
    const evidence = evidenceOfRun(madeRun({ struck: ['kill'], findings }));
    const run: Partial<HuntedPlan> = {
      number: at + 1,
      verdict: 'unknown',
      sentence,
      kind: sentence,
      one: { faults: [{ name: 'kill' }], workload: 'register', set: [], intervalMs: 1000, seed: 1 },
      directory: `/store/run-${at + 1}`,
      evidence: is === 'old' ? asOldTrouble(evidence) : evidence,
    };
    record.add(run as HuntedPlan);
    if (is === 'late') record.excuse(run as HuntedPlan);
  }
  const hunted = { counts: { valid: 0, unknown: runs.length, invalid: 0 }, reached: new Set<string>() };
  const ending = { store: 'store', runsMax: null, firstSeed: 1, durationMs: 1, isInterrupted: false };
  return huntScreen(record.report(hunted, ending));
}

test.each<readonly [string, Unknown]>([
  ['is excused', ['slow', 'old']],
  ['is excused later', ['slow', 'late']],
  ['is excused, and has the same words', ['stuck', 'old']],
  ['has only shown too little', ['too few writes', 'thin']],
])('the files of an unknown hunt are those of its headline, if an earlier run %s', (_, earlier) => {
  expect(screenOf([earlier, ['stuck', 'complaint']])).toMatch(
    /^UNKNOWN: .*stuck[^]*^Files: \/store\/run-2\nReproduce: .* replay \/store\/run-2$/m,
  );
});

test('the fault and the workload of an added run were tried, also if it has not passed', () => {
  const offer = { kinds: ['kill', 'pause'], listed: [], asked: [], workloads: ['register', 'set'], environment: 'sim' };
  const record = new HuntRecord('kv', offer);
  const run: Partial<HuntedPlan> = {
    number: 1,
    verdict: 'unknown',
    sentence: 'slow',
    kind: 'slow',
    one: { faults: [{ name: 'kill' }], workload: 'set', set: [], intervalMs: 1000, seed: 1, isAdded: true },
    directory: null,
    tried: { ...nothingTried, faults: { kill: 1 } },
  };
  record.add(run as HuntedPlan);
  const { untried, notTested } = record.report(
    { counts: { valid: 0, unknown: 1, invalid: 0 }, reached: new Set<string>() },
    { store: 'store', runsMax: 1, firstSeed: 1, durationMs: 1, isInterrupted: false },
  );
  expect(untried).toEqual({ faults: ['pause'], workloads: ['register'] });
  expect(notTested).toContain('kill, the workload set (no run with it has passed)');
});
