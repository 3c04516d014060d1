import { expect, test } from 'vitest';
import { violationOfKind } from '../failure/testing/violation-of-kind.ts';
import { type Pair, retestVerdict, type ServedAttempt } from './retest-verdict.ts';

const stale = violationOfKind('stale');
const passed: ServedAttempt = {
  verdict: 'valid',
  sentence: '',
  fingerprint: null,
  directory: null,
  tookMs: 1,
  served: { read: 20, write: 20 },
  proved: ['fault:compact', 'check:replica hashes'],
};
const runs = {
  passed,
  failed: { ...passed, verdict: 'invalid', violations: [stale] },
  crashed: { ...passed, verdict: 'invalid', violations: [violationOfKind('crash')] },
  stuck: { ...passed, verdict: 'unknown' },
  unread: { ...passed, served: { write: 20 } },
  refused: { ...passed, proved: ['check:replica hashes'] },
  unchecked: { ...passed, proved: ['fault:compact'] },
} as const;
type Name = keyof typeof runs;

function pairs(count: number, before: Name, now: Name): readonly Pair[] {
  return Array.from({ length: count }, () => ({ before: runs[before], now: runs[now] }));
}

const cured = pairs(7, 'failed', 'passed');

test.each([
  ['seven seeds that fail only before', [cured, pairs(93, 'passed', 'passed')], 'valid', 'fixed'],
  ['six such seeds', [pairs(6, 'failed', 'passed'), pairs(94, 'passed', 'passed')], 'unknown', 'too-rare'],
  ['a seventh that ends unknown', [pairs(6, 'failed', 'passed'), pairs(1, 'failed', 'stuck')], 'unknown', 'too-rare'],
  ['no seed', [], 'unknown', 'too-rare'],
  ['one failure of the new program', [cured, pairs(1, 'passed', 'failed')], 'invalid', 'still-fails'],
  ['a crash of the new program', [cured, pairs(1, 'passed', 'crashed')], 'invalid', 'fails-otherwise'],
  [
    'a new program that often gets stuck',
    [cured, pairs(20, 'passed', 'stuck'), pairs(73, 'passed', 'passed')],
    'unknown',
    'serves-less',
  ],
  ['one that gets stuck instead of failing', [cured, pairs(93, 'failed', 'stuck')], 'unknown', 'serves-less'],
  ['one that refuses the action', [pairs(7, 'failed', 'refused')], 'unknown', 'proves-less'],
  ['one that escapes the check', [cured, pairs(13, 'failed', 'unchecked')], 'unknown', 'proves-less'],
  ['one whose action misses now and then', [cured, pairs(2, 'failed', 'refused')], 'valid', 'fixed'],
  ['one that refuses all reads', [pairs(20, 'failed', 'unread')], 'unknown', 'serves-less'],
  [
    'unknown runs of both programs',
    [cured, pairs(40, 'stuck', 'stuck'), pairs(3, 'passed', 'stuck')],
    'valid',
    'fixed',
  ],
])('%s', (_, groups, verdict, outcome) => {
  expect(retestVerdict(passed, groups.flat(), stale)).toMatchObject({ verdict, outcome });
});

test('the stored seed can refute a fix, but is not counted', () => {
  expect(retestVerdict(runs.failed, cured, stale).outcome).toBe('still-fails');
  expect(retestVerdict(passed, cured, stale).sentence).toBe('the failure is gone: failed 7 of 7 before, 0 of 7 now');
});

test('the new program has to reach each place that the failing run has struck', () => {
  const places = new Map([['key', 'the entry of save']]);
  expect(retestVerdict(passed, cured, stale, places)).toMatchObject({ verdict: 'unknown', outcome: 'proves-less' });
  expect(retestVerdict({ ...passed, met: ['key'] }, cured, stale, places).outcome).toBe('fixed');
});

test('a lost fault is named before the check that depends on it', () => {
  const before = { ...runs.failed, proved: ['check:replica hashes', 'fault:compact'] };
  const all = Array.from({ length: 7 }, () => ({ before, now: { ...passed, proved: [] } }));
  expect(retestVerdict(passed, all, stale).sentence).toContain('the fault "compact"');
});
