import { expect, test } from 'vitest';
import { unwrapped } from '#foundation';
import { evidenceOfPromises, evidenceOfVerdict, together } from '#harness/judge';
import { summarizeNight } from './classify.ts';
import type { NightRecord, NightSummary } from './night.ts';
import { junitXml } from './night-junit.ts';
import { summaryMarkdown } from './night-markdown.ts';
import { indexOfNights } from './night-page.ts';
import { nightScreen } from './night-screen.ts';

const subject = 'promise:that writes outlast a kill';

/** A test that has passed with `fault`. A kill puts two keys at stake. */
function passed(command: string, name: string, fault: string): NightRecord {
  const promise = fault === 'kill' ? { subject, stake: { count: 2, unit: 'key' } } : { subject, why: 'no kill' };
  const ofRun = evidenceOfVerdict({ verdict: 'valid', sentence: '' }, { shown: [`fault:${fault}`] });
  const wanted = ['kill', 'pause', 'clock'].map((one) => ({
    subject: `fault:${one}`,
    isRequired: false,
    why: 'not named',
  }));
  const shown = { wanted, evidence: together([ofRun, evidenceOfPromises([promise], true)]) };
  const ended = { verdict: 'valid', sentence: 'fine', fingerprint: null, directory: null, tookMs: 1 } as const;
  return { ...ended, kind: 'test', command, seed: 1, reproduce: command, systems: [{ name }], shown };
}

function night(...records: readonly NightRecord[]): NightSummary {
  const suite = { tests: records.map(({ command }) => ({ command, weight: 1 })), known: [], controls: [] };
  return summarizeNight({ suite, records, shrunkOf: () => null, startedAt: '2027-01-01T00:00:00.000Z', tookMs: 1 });
}

test('the page folds what single tests have left out', () => {
  const summary = night(passed('run a', 'kv', 'kill'), passed('run b', 'kv', 'pause'));
  expect(indexOfNights([summary])).toMatch(
    /<details><summary>What each test has left out<\/summary><ul><li>run a: not tested:/,
  );
});

test('the tests of one system add up, in each report of the night', () => {
  const summary = night(passed('run a', 'kv', 'kill'), passed('run b', 'kv', 'pause'), passed('run c', 'kv', 'kill'));
  const screen = unwrapped(nightScreen(summary, 'store'));
  expect(screen).toMatch(/^GREEN: nothing needs attention; 1 of 1 promise was tested and held\.\n/);
  for (const text of [screen, summaryMarkdown(summary), indexOfNights([summary]), junitXml(summary)]) {
    expect(text).toContain('Promises: that writes outlast a kill (4 keys).');
    expect(text).toContain('Not tested: clock (not named).');
  }
});

test('a test of one system shows nothing about another', () => {
  const { promises, limit } = night(passed('run a', 'kv', 'kill'), passed('run b', 'queue', 'pause'));
  expect(promises).toBeUndefined();
  expect(limit).toMatch(
    /pause \(in kv: .*; clock \(not named\); kill \(in queue: .*outlast a kill \(in queue: no kill/,
  );
});

test('a night of test files says that it has tried no other faults', () => {
  expect(night(passed('retest a.yaml', 'kv', 'kill')).limit).toContain('all faults but those of the regression tests');
});
