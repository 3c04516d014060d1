import { expect, test } from 'vitest';
import { screenSize, unwrapped } from '#foundation';
import { noEvidence, type Standing } from '#harness/judge';
import type { Explained } from '#harness/report';
import { orderOf, withExitWords } from '#harness/report/testing';
import { namedFaults } from '#nemesis';
import { expectOneScreen } from '../../../../cli/testing/screen-limits.ts';
import type { ReportedFailure } from './hunt-report.ts';
import { huntScreen } from './hunt-screen.ts';
import { sentenceOfClauses } from './hunt-sentence.ts';
import { huntSummary } from './hunt-text.ts';
import { huntPage } from './page/hunt-page.ts';
import type { WatchedHunt } from './page/hunt-watch.ts';
import { withLateLimits } from './with-late-limits.ts';

const type = 'example::storage::replicated_state_machine::persistence::WriteAheadJournalWithRecovery';
const handler = `${type}::handle_incomplete_record_at_the_end`;
const crashes = {
  cxx: `n1 ended by itself (SIGABRT in ${handler} (journal.cc:57) < ${type}::replay) within 1 s after a restart: terminate called after throwing an instance of 'std::runtime_error' what(): void ${type}<Record, Index>::check(const Index&) [with Record = std::map<${'std::vector<std::pair<int, long> >, '.repeat(9)}int>]: record has only 32 bytes`,
  java: 'n2 ended by itself (status 1 in org.apache.zookeeper.server.persistence.FileTxnSnapLog.restore (FileTxnSnapLog.java:240) < org.apache.zookeeper.server.ZKDatabase.loadDataBase): java.io.IOException: No snapshot found',
  go: 'n3 ended by itself (status 2 in tracker.Progress.SentEntries (progress.go:180) < tracker.Tracker.Visit): panic: sending append in unhandled state',
} as const;
const wordy = `Lost write: ${'the value that a client wrote, and that was acknowledged, is gone; '.repeat(12)}`;

const explained: Explained = {
  version: 1,
  kind: 'crash',
  needsNoFault: false,
  trigger: {
    window: 8,
    text: `a kill of n1 just before the write of data/journal in ${type}::append (journal.cc:50) < main`,
    atMs: 15_251,
    twins: ['Without this fault, and with everything before it unchanged, the run passes.'],
  },
  enough: {
    steps: ['a kill of a node just before a write to the disk'],
    orders: ['a kill of a node just before a write to the disk'].map(orderOf),
    rounds: 8,
    seeds: [1, 2],
    failedSeeds: [1, 2],
    passedWithoutFault: 0,
  },
  episodes: [],
  freshRunsInVain: null,
  clockMargin: null,
  notNeeded: ['8 other faults of the run'],
  gap: null,
  runs: 9,
  directories: { failingTwin: null, passingTwin: null, result: null },
};

function finding(sentence: string, standing: Standing['is'], more: Partial<ReportedFailure> = {}): ReportedFailure {
  const directory = '/store/run';
  const replay = `npx ballotproof replay ${directory}`;
  const run = {
    run: 2,
    seed: 2,
    sentence,
    fingerprint: 'f1',
    directory,
    count: 1,
    later: [],
    workload: 'register',
    faults: ['kill'],
  };
  const violations = [{ fingerprint: 'f1', standing, sentence, directory, reproduce: replay }] as const;
  const commands = { replay, shrink: `npx ballotproof shrink ${directory}` };
  return { ...withExitWords(run), ...commands, explanations: [explained], alsoSeen: [], violations, ...more };
}

function hunt(fields: Partial<WatchedHunt>): WatchedHunt {
  return {
    version: 1,
    verdict: 'valid',
    sentence: 'no violation in 14 valid runs.',
    title: 'store on sim',
    page: '/store/hunt.html',
    firstSeed: 1,
    durationMs: 300_000,
    isInterrupted: false,
    runs: { valid: 14, unknown: 0, invalid: 0 },
    reached: { leaderChanges: 0, clientErrors: 0, logLines: 0 },
    tried: { faults: { kill: 23, partition: 41 }, events: {}, recoveries: 23 },
    workloads: ['register'],
    notTested: [],
    untested: { all: [], inSentence: [] },
    store: 'store',
    shown: { wanted: [], evidence: noEvidence },
    yields: [],
    lastNewsRun: 1,
    untried: { faults: [], workloads: [] },
    idleFaults: [],
    unproved: [],
    failures: [],
    unknown: [],
    repeats: { twice: 2, different: 0, first: null },
    timeline: [],
    outlook: { answer: 'too early', sentence: '' },
    ...fields,
  };
}

function failed(failures: readonly ReportedFailure[], fields: Partial<WatchedHunt> = {}): WatchedHunt {
  const runs = { valid: 1, unknown: 0, invalid: failures.length };
  return hunt({ verdict: 'invalid', sentence: failures[0]?.sentence ?? '', failures, runs, ...fields });
}

/** Fails unless the answer fits one screen. */
function screenOf(hunted: WatchedHunt): string {
  const screen = huntScreen(hunted);
  expectOneScreen(screen);
  return unwrapped(screen);
}

const difference = {
  kind: 'write',
  atMs: 15_527,
  node: 'n1',
  tested: 'ends with status 134',
  baseline: 'truncates data/journal',
  shifted: null,
  code: { function: handler, file: '/src/journal.cc', line: 56, is: 'changed', atMs: 15_526, isSinceInput: true },
  lines: ['Both builds do the same until 15.527 s.'],
  page: '/store/run/report.html#builds',
} as const;

const fiftyChanged = {
  programs: [],
  lcov: null,
  changes: [
    {
      name: 'server',
      isSameFile: false,
      lines: [],
      baselineRuns: 0,
      removed: [],
      lacks: null,
      leftOut: [],
      functions: Array.from({ length: 50 }, (_, at) => ({
        name: `${type}::compact_${at}`,
        isNew: false,
        state: at < 45 ? ('untested' as const) : ('ran' as const),
        runs: 0,
      })),
    },
  ],
};

test('a finding says what has failed, how to provoke it, where, and what to type next', () => {
  const lost = finding('n1 ended by itself (SIGSEGV in put (kv.c:8) < serve).', 'new', {
    test: '/store/run/test.yaml',
  });
  expect(screenOf(failed([lost], { store: 'my store' }))).toBe(`INVALID: n1 crashed with SIGSEGV.

Steps:      1. Kill a node just before a write to the disk. Then start it again.
            Keep the clients busy, and repeat the steps up to 8 times. A fresh cluster then fails 2 of 2 runs.
Trigger:    a kill of n1 just before the write of data/journal in WriteAheadJournalWithRecovery::append (journal.cc:50) < main, at 15.25 s.
            Without this fault, and with everything before it unchanged, the run passes.
Code:       put (kv.c:8), called by serve

Page: /store/hunt.html
Files: /store/run
Reproduce: npx ballotproof replay /store/run
After a fix: npx ballotproof retest /store/run/test.yaml --store 'my store'
Entry for "known": - { fingerprint: "f1" }
`);
});

test.each([
  [
    crashes.cxx,
    /record has only 32 bytes\n[^]*^Code: +WriteAheadJournalWithRecovery::handle_incomplete\w+ \(journal\.cc:57\)/m,
  ],
  [crashes.java, /No snapshot found\n[^]*^Code: +FileTxnSnapLog\.restore \(FileTxnSnapLog\.java:240\)/m],
  [crashes.go, /unhandled state\n[^]*^Code: +tracker\.Progress\.SentEntries \(progress\.go:180\)/m],
])('a crash with long names keeps its message and its place', (sentence, expected) => {
  expect(screenOf(failed([finding(sentence, 'new')]))).toMatch(expected);
});

test('with a baseline, the new finding and the changed function come first, and the other findings are only counted', () => {
  const siblings = [crashes.cxx, crashes.cxx, crashes.go].map((sentence) => finding(sentence, 'undecided'));
  const failures = [finding(crashes.cxx, 'new', { difference }), ...siblings, finding(wordy, 'baseline')];
  const screen = screenOf(
    failed(failures, { sentence: '1 new finding.', baseline: 'old.yaml', coverage: fiftyChanged }),
  );
  expect(screen).toMatch(
    /^INVALID: 1 new finding\.\nNew: +n1 crashed .*\nChanged: +WriteAhead\S+ \(journal\.cc:56\)\n +After it, n1 ends with status 134\.\n +On the baseline, it truncates/,
  );
  expect(screen).toMatch(/^Also: +1 finding that the baseline has too; 3 findings that may be new or old\./m);
  expect(screen.match(/record has only/g)).toHaveLength(1);
});

test.each([
  ['sameFiles', /^To do: +Let the baseline start/m],
  ['undecidedFinding', /^To do: +Raise the time limit/m],
] as const)('the advice fits a finding that is undecided: %s', (reasonId, advice) => {
  const open = finding('Lost write.', 'undecided');
  const fields = { verdict: 'unknown', sentence: '1 finding may be new, or also on the baseline.' } as const;
  expect(screenOf(failed([open], { ...fields, reasonId }))).toMatch(advice);
});

test('of twelve new findings, the first is shown in full, and no failure is told twice', () => {
  const sentences = [crashes.cxx, crashes.cxx, crashes.cxx, crashes.java, crashes.go, wordy];
  const others = Array.from({ length: 6 }, (_, at) => `Stale read of the key ${at}. ${wordy}`);
  const screen = screenOf(failed([...sentences, ...others].map((one) => finding(one, 'new', { difference }))));
  expect(screen).toMatch(
    /^Steps: +1\. Kill[^]*^Also new: +The same failure; trigger: .* \(2 findings\)\n +n2 .*\n +n3 /m,
  );
  expect(screen).toMatch(/\(and \d more\)\n[^]*^Reproduce: /m);
  expect(screen.match(/record has only/g)).toHaveLength(1);
});

test('a finding without experiments names its faults, and the command that finds its steps', () => {
  const real = finding('Stale read.', 'new', { explanations: [], workload: 'register', faults: ['kill', 'pause'] });
  const { repeats: _repeats, ...onRealNodes } = failed([real]);
  const screen = screenOf(onRealNodes);
  expect(screen).toMatch(
    /^Steps: +Run the workload register with the faults of run 2: kill, pause\.[^]*^Shrink: npx /m,
  );
  expect(screen).toContain('After a fix: npx ballotproof retest /store/run');
});

test('a finding whose experiments were cut short names its faults too', () => {
  const cutShort: Explained = { ...explained, trigger: null, enough: null, gap: 'A time limit has stopped them.' };
  const lost = finding('Lost write.', 'new', { explanations: [cutShort], workload: 'set', faults: ['kill'] });
  expect(screenOf(failed([lost]))).toMatch(
    /^Steps: +Run the workload set with the faults .*kill.*\nNot known: +A time/m,
  );
});

test('a race names the waiting thread and its rival', () => {
  const race: Explained = {
    ...explained,
    trigger: {
      window: 0,
      text: 'a thread of n1 is delayed in flush',
      atMs: 1,
      twins: ['Meanwhile another thread runs get.'],
      causeLines: 1,
    },
    enough: {
      steps: ['threads that wait in flush'],
      orders: ['threads that wait in flush'].map(orderOf),
      rounds: 1,
      seeds: [1],
      failedSeeds: [1],
      passedWithoutFault: 0,
    },
  };
  const failures = [finding('Stale read.', 'new', { explanations: [race] }), finding('Lost write.', 'new')];
  expect(screenOf(failed(failures))).toMatch(
    /1\. Delay each thread for a moment in flush\.[^]*another thread runs get/,
  );
});

test('a finding that may be new leads an unknown answer', () => {
  const failures = [finding(wordy, 'baseline'), finding(crashes.go, 'undecided')];
  const sentence = '1 finding may be new, or also on the baseline.';
  expect(screenOf(failed(failures, { verdict: 'unknown', sentence }))).toMatch(/^UNKNOWN: .*\nUndecided: +n3 ended/);
});

test('a green answer leads with what was and was not tested', () => {
  const untested = { all: [{ names: ['power', 'disk'], reason: ' (no disks)', isOfBug: false }], inSentence: [] };
  const promises = { count: '1 of 2 promises was tested and held', kept: ['recovery (64 faults)'] };
  const green = hunt({ ...sentenceOfClauses(['no violation in 14 valid runs']), untested, promises });
  expect(screenOf(green)).toBe(`VALID: no violation in 14 valid runs; 1 of 2 promises was tested and held.
Tested:     14 runs in 5 min, from seed 1: 14 valid, 0 unknown, 0 invalid.
            Promises: recovery (64 faults).
            Workload: register. Faults: 41 partition, 23 kill.
Not tested: power, disk (no disks).

Page: /store/hunt.html
`);
});

const unknownRuns = Array.from({ length: 10 }, (_, at) => ({ ...finding(`${at} ${wordy}`, 'new'), run: at + 1 }));
const kinds = namedFaults.map(({ word }) => word);
const untested = [
  { names: ['kill'], reason: ', because of ABC-12', isOfBug: true },
  {
    names: Array.from({ length: 30 }, (_, at) => `the assertion "cut ${at}"`),
    reason: ' (never true)',
    isOfBug: false,
  },
  { names: ['power failures'], reason: '', isOfBug: false },
  { names: kinds, reason: ' (the hunt ended before it tried that)', isOfBug: false, isMain: true },
];
const unlimited = hunt({
  ...sentenceOfClauses([
    'no new finding in 14 valid runs',
    '10 more ended unknown',
    'not tested: kill, because of ABC-12',
  ]),
  isInterrupted: true,
  runs: { valid: 14, unknown: 10, invalid: 12 },
  untested: { all: untested, inSentence: [] },
  baseline: 'old.yaml',
  coverage: fiftyChanged,
  failures: Array.from({ length: 12 }, () => finding(crashes.cxx, 'known', { ticket: 'ABC-12' })),
  avoided: [crashes.cxx],
  avoidedSteps: ['kill of the leader'],
  avoidingRuns: 9,
  unknown: unknownRuns,
  assertions: { met: [], neverTrue: Array.from({ length: 30 }, (_, at) => `a log is cut at ${at}`) },
  otherFailures: [{ sentence: crashes.go, fingerprint: null, directory: null, why: 'An experiment had it.' }],
  workers: { wanted: 40, started: 52, lost: Array(12).fill('the pod w-1 was evicted'), obstacle: null },
});
const limited = { ...unlimited, ...withLateLimits(unlimited) };

test('all that limits a green answer stays on the screen', () => {
  const screen = screenOf(limited);
  for (const limit of [
    'interrupted: 14 valid, 10 unknown',
    'Never ran:  WriteAheadJournalWithRecovery::compact_0',
    'kill, because of ABC-12.',
    'power failures.',
    `${kinds.join(', ')} (the hunt ended before it tried that).`,
    'the assertions "cut 0", "cut 1", ',
    '9 of 36 runs left out steps that trigger 1 finding: kill of the leader.',
    'Unknown:    Run 1: ',
    '12 lost',
    '12 known findings (ABC-12); 1 other failed run',
  ])
    expect(screen).toContain(limit);
});

test('each kind of fault stays on the screen, even if each has a long reason of its own', () => {
  const all = kinds.map((name) => ({
    names: [name],
    reason: ` (${wordy.slice(0, 90)} ${name})`,
    isOfBug: false,
    isMain: true,
  }));
  const screen = screenOf({ ...limited, untested: { all, inSentence: [] } });
  for (const name of kinds) expect(screen).toMatch(new RegExp(` ${name}(,| \\()`));
});

test('the page and the summary have what the screen leaves out', () => {
  const hunted = {
    ...limited,
    failures: [...limited.failures, finding(crashes.java, 'new', { whyNoTest: 'no steps' })],
  };
  for (const text of [huntPage(hunted, '/store', null), huntSummary(hunted)])
    for (const fact of [
      `${type}::compact_44`,
      '8 other faults of the run',
      'a log is cut at 29',
      'power failures',
      'sending append',
    ])
      expect(text).toContain(fact);
  expect(huntSummary(hunted)).toMatch(/^Baseline: old\.yaml$[^]*^No regression test: no steps\nEntry for "known"/m);
});

test('an unknown answer tells its reason once, names a run, and has room for a remedy', () => {
  const [run = expect.fail('no run')] = unknownRuns;
  const sentence = '9 of 14 runs ended unknown: the machine was busy.';
  const screen = huntScreen(
    hunt({ verdict: 'unknown', sentence, unknown: [{ ...run, count: 9, sentence: 'the machine was busy.' }] }),
  );
  expect(screen).toMatch(
    /^Unknown: +Run 1 and 8 more, for the reason above\.\n[^]*^Reproduce: .* replay \/store\/run$/m,
  );
  expect(screen.split('\n').length).toBeLessThan(screenSize.lines - 2);
});

test('a system that does not repeat is told with both runs', () => {
  const first = { run: 1, seed: 7, directories: ['/a', '/b'], difference: { place: 'record 5', one: 'x', other: 'y' } };
  const screen = screenOf(hunt({ verdict: 'unknown', repeats: { twice: 2, different: 1, first } }));
  expect(screen).toMatch(/^Differs: +1 of 2 seeds .* Seed 7 first differs at record 5\.[^]*^Files: \/a\nFiles: \/b\n/m);
});

test('the report of a system with roles does not deny the faults that came at the start of a node', () => {
  const exchanges = [{ caller: 'api', callee: 'db', words: 'ask', count: 9, synced: 0, tries: {}, strikes: 1 }];
  const tried = { faults: { crash: 2 }, events: { start: 2 }, recoveries: 2 };
  const summary = huntSummary(hunt({ tried, memory: { earlierRuns: 0, pairs: {}, places: [], exchanges } }));
  expect(summary).toMatch(/just after a node started \(2\)[^]*The roles talk over api>db/);
  expect(summary).not.toMatch(/no (crash|fault).*start/i);
});

test('a finding of a system that does not repeat says so, because its command may not fail again', () => {
  const first = { run: 1, seed: 7, directories: [], difference: { place: 'record 5', one: 'x', other: 'y' } };
  const screen = screenOf(failed([finding(crashes.go, 'new')], { repeats: { twice: 2, different: 1, first } }));
  expect(screen).toMatch(/^Differs: +1 of 2 seeds gave another run/m);
});
