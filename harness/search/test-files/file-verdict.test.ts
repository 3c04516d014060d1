import { expect, test } from 'vitest';
import { evidenceOfVerdict, verdictOf } from '#harness/judge';
import {
  evidenceOfFileRun,
  fileEvidence,
  neededRuns,
  type SeenRun,
  spoilingSteps,
  subjectsOfPass,
} from './file-verdict.ts';
import type { Miss } from './step-effects.ts';

const written = {
  steps: [{ fault: 'pause' }, { fault: 'kill' }],
  checks: [],
  failure: [],
  failed: null,
  reached: null,
};
const exported = { ...written, failed: { failed: 5, runs: 5 }, reached: { operations: { write: 20 } } };
const noCall: Miss = { of: 'fault', why: 'no call' };

type Run = Readonly<{
  verdict?: 'invalid' | 'unknown';
  miss?: Miss;
  muted?: readonly number[];
  write?: number;
  isComplaint?: boolean;
}>;

function seen({ verdict, miss, muted = [], write = 20, isComplaint = false }: Run): SeenRun {
  const [misses, reach] = [[null, miss ?? null], { served: { write }, places: [] }];
  const shown = subjectsOfPass(exported, { misses, muted, reach, made: [] });
  const ofRun = evidenceOfVerdict(
    { verdict: verdict ?? 'valid', sentence: 'nobody is served' },
    { shown, isComplaint },
  );
  return {
    misses,
    reach,
    evidence: evidenceOfFileRun(exported, ofRun, misses),
    suspect: verdict === 'invalid' ? 1 : null,
  };
}

test('a rarer failure needs more runs', () => {
  expect([8, 4, 1].map((failed) => neededRuns({ failed, runs: 8 }))).toEqual([3, 11, 77]);
});

test.each<readonly [readonly Run[], string]>([
  [[{}, {}], 'shown'],
  [[{}, { miss: noCall }, {}], 'shown'],
  [[{}, { verdict: 'unknown' }, {}], 'shown'],
  [[{}, { verdict: 'unknown', isComplaint: true }, {}, {}, {}], 'complaint'],
  [[{}], 'it was stopped after 1 of 2 runs'],
  [[{}, { miss: noCall }], 'step 2 (kill) took no effect in 1 of 2 runs: no call'],
  [[{ write: 10 }, { write: 10 }], 'shown'],
  [[{ write: 9 }, { write: 9 }], '"write" succeeded at least 20 times'],
])('runs without a violation pass only if they prove enough (%#)', (runs, words) => {
  const { reason } = verdictOf({ ...fileEvidence(exported, runs.map(seen), 2), findings: [] });
  expect(reason.kind === 'missing' ? reason.proof.why : reason.kind).toContain(words);
});

test.each<readonly [readonly Run[], string]>([
  [[{}], 'unfinishedRetest'],
  [[{}, { verdict: 'unknown' }], 'unfinishedRetest'],
  [[{}, { miss: noCall }], 'unfinishedRetest'],
  [[{ miss: noCall }, { miss: noCall }], 'idleStep'],
])('a time limit is the reason for too few runs, unless a step never takes effect (%#)', (runs, reasonId) => {
  const judged = verdictOf({ ...fileEvidence(exported, runs.map(seen), 3, true), findings: [] });
  expect(judged).toMatchObject({ verdict: 'unknown', reasonId });
});

test('a step that always provokes a known bug is left out, which only a file without a recorded bug can pass', () => {
  const spoiled = [seen({ verdict: 'invalid' }), seen({ verdict: 'invalid' })];
  expect([spoiled.slice(1), spoiled, [...spoiled, seen({})]].map((runs) => spoilingSteps(written, runs, 1))).toEqual([
    [],
    [1],
    [],
  ]);
  const runs = [...spoiled, seen({ miss: noCall, muted: [1] })];
  const findings = [{ standing: 'known', fingerprint: 'ab' }] as const;
  const known = [{ fingerprint: 'ab', ticket: 'ABC-12' }];
  const missing = [{ subject: 'part:step 2 (kill)', excuses: ['ABC-12'] }];
  expect(verdictOf({ ...fileEvidence(written, runs, 1), findings, known })).toMatchObject({
    verdict: 'valid',
    missing,
  });
  expect(verdictOf({ ...fileEvidence(exported, runs, 1), findings, known })).toMatchObject({
    verdict: 'unknown',
    missing,
  });
});
