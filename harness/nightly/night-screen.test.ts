import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { unwrapped } from '#foundation';
import { suiteFolder } from '#foundation/testing';
import { evidenceOfRun } from '#harness/judge';
import { explainedLines } from '#harness/report';
import { writeExplained } from '#harness/search/testing';
import { runFiles } from '#harness/stored';
import { expectOneScreen, expectShortLines } from '../../cli/testing/screen-limits.ts';
import { madeRun } from '../judge/verdict/testing/made-run.ts';
import { longExplained, toldCrash } from '../report/testing/long-failure.ts';
import { progressLine } from './adapters/run-night.ts';
import { summarizeNight } from './classify.ts';
import type { NightRecord, NightSummary } from './night.ts';
import { summaryMarkdown } from './night-markdown.ts';
import { indexOfNights } from './night-page.ts';
import { nightScreen } from './night-screen.ts';

const store = suiteFolder('ballotproof-screen-');
const files = runFiles(join(store, 'tries/register/4'));
mkdirSync(files.directory, { recursive: true });
writeExplained(files, longExplained);
writeFileSync(files.test, '');

const commands = Array.from(
  { length: 40 },
  (_, at) => `hunt --system systems/store-${at}.yaml --environment sim ${'--set feature=enabled '.repeat(6)}--seeds 9`,
);
const passed = commands.map(
  (command): NightRecord => ({
    kind: 'test',
    command,
    seed: 1,
    verdict: 'valid',
    sentence: 'fine',
    fingerprint: null,
    directory: null,
    reproduce: `npx ballotproof ${command} --seed 1`,
    systems: [{ name: command.split(' ')[2] ?? '', commit: '3f2c1aa' }],
    shown: {
      wanted: [{ subject: 'fault:power', isRequired: false, why: 'no time' }],
      evidence: evidenceOfRun(madeRun({ struck: ['kill'] })),
    },
    tookMs: 1000,
  }),
);
const failed = passed.slice(0, 12).map(
  ({ shown: _shown, ...record }, at): NightRecord => ({
    ...record,
    verdict: 'invalid',
    ...toldCrash,
    fingerprint: `f${String(at).padStart(11, '0')}`,
    directory: `tries/register/${at}`,
  }),
);

/** The first `knownCount` findings are listed. */
function summarize(records: readonly NightRecord[], knownCount: number): NightSummary {
  const known = failed
    .slice(0, knownCount)
    .map(({ fingerprint }) => ({ fingerprint: fingerprint ?? '', ticket: 'ABC-12', until: null }));
  return summarizeNight({
    suite: { tests: commands.map((command) => ({ command, weight: 1 })), known, controls: [] },
    records,
    shrunkOf: ({ fingerprint }) => (fingerprint === 'f00000000005' ? 'npx ballotproof replay small' : null),
    startedAt: '2027-01-01T00:00:00.000Z',
    tookMs: 1_800_000,
  });
}

function screenOf(summary: NightSummary): string {
  const screen = nightScreen(summary, store);
  expectOneScreen(screen);
  return unwrapped(screen);
}

test('a red screen leads with the first new finding, its steps and its code, and counts the known ones', () => {
  const screen = screenOf(summarize([...failed, ...passed], 4));
  expect(screen).toMatch(/^RED: 8 new findings\.\nNew: +n1 crashed with SIGABRT.*record has only 32 bytes\n/);
  expect(screen).toMatch(/^Steps: +1\. Pause the leader\.\n +2\. Kill a follower/m);
  expect(screen).toMatch(/^Code: +WriteAheadJournalWithRecovery::handle_incomplete_record_at_the_end \(store.cc:57\)/m);
  expect(screen).toMatch(/^Also: +new \(f00000000005\): n1 crashed/m);
  expect(screen).not.toContain('Without this fault');
  expect(screen).toMatch(/^Known: +4 findings/m);
  expect(screen).toContain(`\nReproduce: ${failed[4]?.reproduce}\nAfter a fix: npx ballotproof retest ${files.test}\n`);
});

test('a red screen keeps a problem of the tests beside many findings', () => {
  const canaries = passed.slice(0, 5).map((record): NightRecord => ({ ...record, kind: 'control' }));
  const screen = screenOf(summarize([...canaries, ...canaries, ...failed, ...passed], 4));
  expect(screen).toMatch(/^RED: 8 new findings and 5 problems with the tests\.\n[^]*^Problems: +a canary was valid/m);
});

test('a green screen says what was tested, what was not, and which tests were flaky', () => {
  const flaky = passed.map(
    ({ shown: _shown, ...one }): NightRecord => ({ ...one, verdict: 'unknown', sentence: 'late' }),
  );
  const screen = screenOf(summarize([...failed, ...flaky, ...passed, ...passed], 12));
  expect(screen).toMatch(/^GREEN: .*\n+Tested: +40 tests in 30 min: 80 valid, 12 invalid, 40 unknown.*\n.*kill 80/);
  expect(screen).toMatch(/^Not tested: power.*\n +40 tests sometimes ended unknown, such as: hunt .*\(late\)/m);
  expect(screen).toMatch(/^Known: +12 findings: f00000000000 \(ABC-12\)/m);
});

test('an unknown screen counts the tests that had no time, and says what to do', () => {
  const screen = screenOf(summarize(passed.slice(0, 10), 0));
  expect(screen).toMatch(
    /^UNKNOWN: [^]*^Not tested: 30 tests had no time to run, such as: .*store-10[^]*^To do: +Raise/m,
  );
});

test('the reason of an unknown test stays on the screen if the first line has another one', () => {
  const late = passed.map(
    ({ shown: _shown, ...one }): NightRecord => ({ ...one, verdict: 'unknown', sentence: 'n2 is late' }),
  );
  const retry: NightRecord = { ...(passed[0] as NightRecord), kind: 'regression', command: 'retest bug.yaml' };
  const screen = screenOf({ ...summarize([...late, retry], 0), doubts: ['a retry had no time to run'] });
  expect(screen).toMatch(
    /^UNKNOWN: a retry had no time[^]*40 tests and 1 retest of bugs in[^]*showed too little[^]*n2 is late/,
  );
});

test('the page and the summary keep each fingerprint and each command', () => {
  const summary = summarize([...failed, ...passed], 4);
  const wanted = [...commands, ...failed.flatMap((one) => [one.fingerprint, one.reproduce]), 'replay small'];
  for (const report of [indexOfNights([summary]), summaryMarkdown(summary)])
    expect(wanted.filter((text) => !report.includes(text ?? ''))).toEqual([]);
});

test('a line of progress loses the end of a long command, and keeps its times', () => {
  const lines = passed.map((record) => progressLine(record, 300_000));
  expectShortLines(lines.join('\n'));
  expect(lines[7]).toMatch(/^VALID +hunt .*store-7.*… \(1 s; 5 min left\)$/);
});

test('summary.md shows the lines of a check as text', () => {
  const hostile = 'a\u001b[31m b\r c\u202e ~~d~~ &amp; $e$';
  const [record] = failed;
  const records = record ? [{ ...record, sentence: hostile, command: 'run \u001b', reproduce: 'npx \r\n\u202e' }] : [];
  const text = summaryMarkdown(summarize(records, 0));
  const outsideCode = text.replaceAll(/^ {4}.*$/gm, '');
  expect(['\u001b', '\r', '\u202e'].filter((raw) => text.includes(raw))).toEqual([]);
  expect(['~~', ' &amp;'].filter((raw) => outsideCode.includes(raw))).toEqual([]);
  expect(text).toContain(String.raw`b\\u000d c\\u202e \~\~d\~\~ \&amp; \$e\$`);
});

test('a green screen keeps the last of many limits', () => {
  const idle = Array.from({ length: 9 }, (_, at) => ({
    names: [`the action compact-${at}`],
    reason: ' (it never took effect on any node)',
    isOfBug: false,
  }));
  const limitParts = {
    head: '',
    untested: [...idle, { names: ['kill'], reason: ', because of ABC-12', isOfBug: true }],
  };
  expect(screenOf({ ...summarize(passed, 0), limitParts })).toContain('kill, because of ABC-12.');
});

test('a command can be pasted from the raw summary.md', () => {
  const reproduce = "npx ballotproof run set --set 'note=a|`b`'";
  const records = failed.slice(0, 1).map((record) => ({ ...record, reproduce }));
  expect(summaryMarkdown(summarize(records, 0))).toContain(`\n    Reproduce: ${reproduce}\n`);
});

test('each report offers to replay and to retest a failure on real nodes', () => {
  const real = runFiles(join(store, 'tries/real'));
  const plan = JSON.parse(
    readFileSync(join(import.meta.dirname, '../../testdata/run-version-1/plan.json'), 'utf8'),
  ) as object;
  mkdirSync(real.directory);
  writeFileSync(
    real.plan,
    JSON.stringify({ ...plan, environment: 'docker', system: { source: 'kv.yaml', alarms: [] } }),
  );
  const summary = summarize(
    failed.slice(0, 1).map((record) => ({ ...record, directory: 'tries/real' })),
    0,
  );
  for (const report of [screenOf(summary), summaryMarkdown(summary, store), indexOfNights([summary], store)])
    for (const name of ['replay', 'retest']) expect(report).toContain(`npx ballotproof ${name} ${real.directory}`);
});

test.each([
  ['red', [...failed.slice(4, 5), ...passed]],
  ['unknown', passed.slice(0, 10)],
])('summary.md has each part of the screen of a night that is %s', (_, records) => {
  const summary = summarize(records, 0);
  const labels = nightScreen(summary, store).match(/^(?!RED|UNKNOWN|Page)[A-Z][\w "]+:/gm) ?? [];
  const explanation = explainedLines(longExplained);
  const findings = summary.findings.map((finding) => ({ ...finding, explanation }));
  const text = summaryMarkdown({ ...summary, findings }, store);
  expect(labels.length).toBeGreaterThan(2);
  expect(labels.filter((label) => !text.includes(label))).toEqual([]);
  expect(text).toContain('Runs that passed with each fault: kill');
});

test('the page lists each bug with its trend, and links only to pages that are there', () => {
  writeFileSync(files.report.html, '');
  const page = indexOfNights([summarize(failed, 0)], store);
  expect(page.match(/class="trend"/g)).toHaveLength(failed.length);
  expect(new Set(page.match(/href="[^"]*"/g))).toEqual(
    new Set(['href="../index.html"', 'href="../tries/register/4/report.html"']),
  );
});
