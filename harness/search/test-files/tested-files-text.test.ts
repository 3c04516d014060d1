import { expect, test } from 'vitest';
import { unwrapped } from '#foundation';
import { expectOneScreen } from '../../../cli/testing/screen-limits.ts';
import { longCrash, longFunction, toldCrash } from '../../report/testing/long-failure.ts';
import type { TestedFile } from './run-test-file.ts';
import { testedFilesText } from './tested-files-text.ts';

const noReach = 'whether the runs reach the code';
const plain: TestedFile = {
  file: 'faults/a.yaml',
  verdict: 'valid',
  sentence: 'no violation in 5 runs',
  limits: [],
  steps: Array.from({ length: 20 }, () => `crash@all at write of data/journal in ${longFunction} < main`),
  runs: 5,
  step: null,
  violations: [],
  findings: [],
  notes: [],
  directory: null,
};
const limited = (...phrases: readonly string[]): TestedFile => ({
  ...plain,
  headline: { head: plain.sentence, untested: phrases.map((name) => ({ names: [name], reason: '', isOfBug: false })) },
});
const passed = limited(noReach);
const failed: TestedFile = {
  ...plain,
  verdict: 'invalid',
  sentence: 'run 1 failed in the recorded way',
  violations: [
    { kind: 'lost', sentence: 'Lost write.', isRecorded: false },
    { kind: 'crash', ...toldCrash, isRecorded: true },
  ],
  findings: [{ fingerprint: 'f', ...toldCrash, directory: null, reproduce: '' }],
  directory: 'tries/1',
};
const unknown: TestedFile = {
  ...plain,
  verdict: 'unknown',
  sentence: `step 1 took no effect: ${longCrash}`,
};

function textOf(...files: readonly TestedFile[]): string {
  const text = testedFilesText(files.map((one, at) => ({ ...one, file: `faults/${one.verdict}-${at}.yaml` })));
  expectOneScreen(text);
  return unwrapped(text);
}

const times = (length: number, file: TestedFile): readonly TestedFile[] => Array.from({ length }, () => file);

test('one failed file has the recorded failure, its steps, its code and its command', () => {
  const text = textOf(failed);
  expect(text).toMatch(/^INVALID: faults\/invalid-0.yaml: run 1 failed in the recorded way\.\nFailure: .*32 bytes\n/);
  expect(text).toMatch(/^Steps: +1\. crash@all[^]*^Code: .*store.cc:57.*\nAlso: +Lost write/m);
  expect(text).toContain('\nReproduce: npx ballotproof replay tries/1\nEntry for "known": - { fingerprint: "f" }\n');
});

test('an entry for "known" is whole, however long it is', () => {
  const fails = '2/9 after wide partition + wide power + pause + partition + aimed kill';
  const findings = failed.findings.map((one) => ({ ...one, fingerprint: '02fd2693969d-network+power', fails }));
  expect(testedFilesText([{ ...failed, findings }])).toContain(`, fails: "${fails}" }\n`);
});

test('one file that passes says once what it has not shown', () => {
  expect(textOf(passed)).toBe(`VALID: faults/valid-0.yaml: no violation in 5 runs.\nNot tested: ${noReach}.\n`);
});

test('of thirty files, those that need attention come first', () => {
  const text = textOf(...times(10, passed), ...times(10, unknown), ...times(10, failed));
  expect(text).toMatch(
    /^INVALID: of 30 regression tests, 10 passed, 10 failed and 10 ended unknown\.\nFailed: +invalid-20/,
  );
  expect(text).toMatch(/^Unknown: +unknown-10.yaml: step 1[^]*^Not tested: 10 files: whether the runs reach the code/m);
  expect(text).toContain('\nReproduce: npx ballotproof replay tries/1\n');
});

test('thirty files that pass keep the limit that only one of them has', () => {
  const text = textOf(...times(29, passed), limited('step 2 (kill), because of ABC-12'));
  expect(text).toMatch(/^VALID: [^]*^Not tested: 29 files: .*\n +valid-29.yaml: step 2 \(kill\), because of ABC-12\n/m);
});

test.each([1, 2])('the last of many limits stays on the screen of %d files', (count) => {
  const idle = Array.from(
    { length: 6 },
    (_, at) => `step ${at + 1} (no node reached the write of data/journal-${at}; it waited 9 s)`,
  );
  const text = textOf(...times(count, limited(...idle, 'step 7 (kill), because of ABC-12')));
  for (const phrase of [...idle, 'step 7 (kill), because of ABC-12']) expect(text).toContain(phrase);
});

test('several files that end unknown get the remedy of the first', () => {
  const text = textOf(passed, { ...unknown, reasonId: 'noSuccess' });
  expect(text).toMatch(/^To do: +Check the requests/m);
});
