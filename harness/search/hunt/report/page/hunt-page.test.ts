import { expect, test } from 'vitest';
import { noEvidence } from '#harness/judge';
import { unlabelledBars } from '../../../../report/page/testing/unlabelled-bars.ts';
import type { ReportedFailure } from '../hunt-report.ts';
import { huntPage } from './hunt-page.ts';
import type { WatchedHunt } from './hunt-watch.ts';
import { longHunt } from './testing/long-hunt.ts';

const hunt = longHunt(40, 'name');

function textOf(more: Partial<WatchedHunt>): string {
  const page = huntPage({ ...hunt, ...more }, '/store/hunts/1', null);
  return page
    .replaceAll(/<\/?(?:td|span)[^>]*>/g, ' ')
    .replaceAll(/<[^>]*>/g, '')
    .replaceAll('&quot;', '"')
    .replaceAll(/ +/g, ' ');
}

function failure(standing: 'new' | 'baseline' | 'known', more: Partial<ReportedFailure>): ReportedFailure {
  const sentence = `A ${standing} crash.`;
  const own = { fingerprint: `of-${standing}`, standing, sentence, directory: null, reproduce: '' };
  return { ...(hunt.failures[0] ?? expect.fail('the hunt has findings')), sentence, violations: [own], ...more };
}

test('each finding has its standing, its commands, its test file and its entry for "known"', () => {
  const text = textOf({
    failures: [
      failure('new', { replay: 'replay it', test: '/my store/test.yaml' }),
      failure('baseline', { whyNoTest: 'It is old.' }),
      failure('known', { ticket: 'BUG-7' }),
    ],
  });
  expect(text).toMatch(
    /A new crash\..*Reproduce: replay it.*After a fix: npx ballotproof retest .*my store\/test\.yaml.*Entry for "known": - \{ fingerprint: "of-new" \}/s,
  );
  expect(text).toMatch(/Also on the baseline: A baseline crash\..*No regression test: It is old\..*"of-baseline"/s);
  expect(text).toContain('Known: BUG-7: A known crash.');
  expect(text).not.toContain('of-known');
});

test('the page says what was tested, and what was not', () => {
  const exchanges = [{ caller: 'api', callee: 'db', words: 'SADD', count: 9, synced: 0, tries: {}, strikes: 2 }];
  const subjects = ['fault:kill', 'fault:pause', 'effect:pause', 'turn:pause', 'promise:recovery'];
  const text = textOf({
    verdict: 'valid',
    baseline: 'main/kv.yaml',
    compared: { runs: 3, alike: 2 },
    workloads: ['set'],
    shown: {
      wanted: subjects.map((subject) => ({ subject, isRequired: false, why: '' })),
      evidence: {
        ...noEvidence,
        shown: {
          'fault:kill': 2,
          'effect:pause': 1,
          'turn:pause': 1,
          'promise:recovery': 2,
          'part:the workload set': 4,
        },
        stakes: { 'promise:recovery': { count: 3, unit: 'fault' } },
      },
    },
    untested: {
      all: [
        { names: ['the final check never ran'], reason: '', isOfBug: false },
        { names: ['pause', 'stop'], reason: ' (each run failed)', isOfBug: false, isMain: true },
      ],
      inSentence: [],
    },
    repeats: { twice: 0, different: 0, first: null },
    memory: { earlierRuns: 0, pairs: {}, places: [], exchanges },
  });
  const facts = [
    'Baseline: main/kv.yaml',
    'alike in 2 of 3 compared runs',
    [
      'Tested recovery 3 faults',
      'Tested the workload set 4 runs',
      'Tested the fault kill 2 runs',
      'Not tested pause, stop each run failed',
      'Not tested the final check never ran',
    ].join(' \n '),
    'api → db SADD 9 2',
    'name 50 % of 2',
  ];
  expect(facts.filter((fact) => !text.includes(fact))).toEqual([]);
});

test('a heading has short names, and the page has the whole ones too', () => {
  const page = huntPage({ ...hunt, sentence: 'A crash in shop::storage::Log::add.' }, '/store/hunts/1', null);
  expect(page).toMatch(/A crash in Log::add\.<\/h1>.*A crash in shop::storage::Log::add\./);
});

test('every finding in the charts has a label', () => {
  const timeline = hunt.timeline.map((point) => ({ ...point, isFinding: [5, 39, 40].includes(point.run) }));
  const page = huntPage({ ...hunt, timeline }, '/store/hunts/1', null);
  expect(unlabelledBars(page)).toEqual([]);
  expect(page).toMatch(/>run 5<.*>2 findings</s);
});

const [fresh, old] = [failure('new', {}), failure('baseline', {})];

test.each([
  ['invalid', [fresh, old], 'The change is to blame for 1 finding. The change is not to blame for 1 pre-existing'],
  ['valid', [old], 'No run has shown a bug that the change brought. The change is not to blame for 1 pre-existing'],
  ['unknown', [], 'The hunt could not tell whether the change has brought a bug.'],
  [
    'invalid',
    [{ ...fresh, killedHunt: '/a' }],
    'The hunt could not tell whether the change is to blame for 1 finding.',
  ],
] as const)('the head of a hunt that is %s says whether the change is to blame: %#', (verdict, failures, sentence) => {
  const headOf = (more: Partial<WatchedHunt>): string | undefined =>
    huntPage({ ...hunt, verdict, failures, ...more }, '/store/hunts/1', null).match(/<header.*<\/header>/s)?.[0];
  expect(headOf({ baseline: 'main.yaml' })).toContain(`<b>${sentence}`);
  expect(headOf({})).not.toMatch(/the change/i);
});

test('the stack of a crash is folded', () => {
  const exitWords = { whole: 'n1 ended (SIGSEGV in put < main)', brief: 'n1 crashed', frames: 'put < main' };
  const crash = failure('new', { sentence: `${exitWords.whole}.`, exitWords });
  const page = huntPage({ ...hunt, sentence: crash.sentence, failures: [crash] }, '/store/hunts/1', null);
  expect(page).toContain('put &lt; main');
  expect(page.replaceAll(/<details.*?<\/details>/gs, '')).not.toContain('put &lt; main');
});
