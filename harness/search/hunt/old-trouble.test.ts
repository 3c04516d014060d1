import { expect, test } from 'vitest';
import { writeJson } from '#foundation';
import { testFolder } from '#foundation/testing';
import { evidenceOfRun, verdictOf } from '#harness/judge';
import { storedPlan } from '#harness/plan';
import { runFiles } from '#harness/stored';
import { preparePaxosRun } from '../../../cluster-node/system/plan/prepare-paxos-run.ts';
import { violationOfKind } from '../../judge/failure/testing/violation-of-kind.ts';
import { type MadeRun, madeRun } from '../../judge/verdict/testing/made-run.ts';
import { untestedText } from '../lab/verdict-text.ts';
import type { BaselineTrial } from '../triage/baseline.ts';
import { OldTrouble } from './old-trouble.ts';
import { HuntProofs } from './report/hunt-proofs.ts';
import type { HuntedPlan } from './runs/hunt-runs.ts';

/** The verdict of a hunt whose definition has the action `compact`, and what it has not tested. `isOld`: the baseline does no better. */
async function answerOf(runs: readonly MadeRun[], isOld: boolean): Promise<string> {
  const directory = testFolder('ballotproof-old-trouble-');
  writeJson(runFiles(directory).plan, storedPlan(preparePaxosRun('register', { seed: '7', nodes: '3' })));
  const kinds = ['kill', 'compact'];
  const proofs = new HuntProofs({ kinds, listed: [], asked: [], workloads: ['register'] });
  const judged = madeRun({ [isOld ? 'idle' : 'struck']: ['compact'] });
  const trial = async () => ({ attempt: { verdict: 'valid' }, judged }) as unknown as BaselineTrial;
  const baseline = { trial, discard: () => undefined };
  const trouble = new OldTrouble({ proofs, baseline, triage: { isOldTrouble: async () => isOld } });
  for (const made of runs) {
    const sources = madeRun(made);
    const evidence = evidenceOfRun(sources);
    const run: Partial<HuntedPlan> = {
      verdict: made.violations ? 'invalid' : evidence.runs.passed > 0 ? 'valid' : 'unknown',
      one: { faults: kinds.map((name) => ({ name })), workload: 'register', set: [], intervalMs: 1000, seed: 1 },
      violations: sources.violations.map((one) => ({ ...one, standing: { is: isOld ? 'baseline' : 'known' } })),
      injected: sources.judgement.facts.windows.flatMap(({ names }) => names),
      proved: sources.judgement.proved,
      directory,
      evidence,
    };
    proofs.add(await trouble.sorted(run as HuntedPlan));
  }
  await trouble.finish();
  const shown = proofs.shown({ hasAllRuns: false, hasBusyThreads: false, waitedForLeader: false });
  const { verdict, missing } = verdictOf({ ...shown, findings: [{ standing: 'baseline', excuse: 'an old bug' }] });
  return `${verdict}; ${untestedText(missing)}`;
}

const passed: MadeRun = { struck: ['kill'] };
const stuck: MadeRun = {
  struck: ['compact'],
  findings: [{ verdict: 'unknown', sentence: 'stuck', isComplaint: true }],
};
const thin: MadeRun = { struck: ['compact'], findings: [{ verdict: 'unknown', sentence: 'too few writes' }] };
const spoiled: MadeRun = { idle: ['compact'], violations: [violationOfKind('lost')] };

test.each<[string, readonly MadeRun[], RegExp]>([
  ['a complaint', [passed, stuck], /^valid; .*compact.*baseline.*stuck/],
  ['inconclusive runs', [passed, thin, thin], /^valid; .*compact.*baseline.*too few writes/],
  ['a fault that an old bug spoils', [passed, spoiled], /^valid; .*compact, because of an old bug/],
  ['a fault that never works', [{ ...passed, idle: ['compact'] }], /^valid; .*compact never took effect/],
])('%s fails the job only if the baseline does better, and is named otherwise', async (_name, runs, named) => {
  expect(await answerOf(runs, true)).toMatch(named);
  expect(await answerOf(runs, false)).toMatch(/^unknown/);
});

test('a hunt in which no fault was shown is unknown, whatever the baseline has', async () => {
  expect(await answerOf([{}, stuck, spoiled], true)).toMatch(/^unknown/);
});
