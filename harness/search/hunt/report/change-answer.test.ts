import { expect, test } from 'vitest';
import type { ProgramChange, ReportedLine } from '#harness/coverage';
import { noEvidence } from '#harness/judge';
import { unlisted } from '../draws/undrawn.ts';
import { nothingTried } from '../runs/tried.ts';
import { changeAnswer, changeLimits, wholeChange, withChangeInSentence } from './change-answer.ts';
import type { HuntedSystem } from './hunt-report.ts';
import { sentenceOfClauses } from './hunt-sentence.ts';

type Facts = Partial<HuntedSystem>;

const changeOf = (change: ProgramChange): Facts => ({ coverage: { programs: [], lcov: null, changes: [change] } });

function withLines(...given: readonly Partial<ReportedLine>[]): Facts {
  const usual = {
    file: '/src/kv.c',
    function: 'put',
    isRemoved: false,
    mayHandleError: false,
    state: 'untested',
  } as const;
  const lines = given.map((one, at) => ({ ...usual, line: at + 1, ...one }));
  const names = new Set(lines.flatMap((one) => one.function ?? []));
  const functions = Array.from(names, (name) => ({ name, isNew: name !== 'put', state: 'ran' as const, runs: 1 }));
  return changeOf({
    name: 'kv',
    isSameFile: false,
    functions,
    lines,
    baselineRuns: 0,
    removed: [],
    lacks: null,
    leftOut: [],
  });
}

function hunt(facts: Facts): HuntedSystem {
  const usual: Facts = {
    verdict: 'valid',
    ...sentenceOfClauses(['fine', 'more']),
    baseline: 'main.yaml',
    tried: nothingTried,
    shown: { wanted: [{ subject: 'fault:error', isRequired: false, why: unlisted }], evidence: noEvidence },
    runs: { valid: 1, unknown: 0, invalid: 0 },
  };
  return { ...usual, untried: { faults: [], workloads: [] }, ...withLines(), ...facts } as HuntedSystem;
}

test.each<[string, Facts]>([
  ['the only changed line, kv.c:1, never ran', withLines({})],
  [
    '2 of 3 runs met an old bug',
    { runs: { valid: 1, invalid: 2, unknown: 0 }, shown: { wanted: [], evidence: noEvidence } },
  ],
  ['no changed code ran', withLines({}, {})],
  ['1 of 2 changed lines never ran, and 1 of 2 changed lines may be untested', withLines({}, { state: 'unknown' })],
  ['1 of 2 changed lines ran only in part', withLines({ state: 'ran' }, { state: 'partly' })],
  ['no run showed an effect of the change to kv.conf', { changedFiles: ['kv.conf'] }],
  ['the change adds kill to hunt.without', { definitionChange: { weakened: ['adds kill to hunt.without'], keys: [] } }],
  ['the hunt cannot see which changed lines ran in ruby', changeOf({ name: 'ruby', obstacle: 'is an interpreter' })],
  [
    'no fault but pause was in a run that passed',
    {
      runs: { valid: 1, invalid: 2, unknown: 0 },
      tried: { ...nothingTried, faults: { pause: 1, kill: 2 } },
      shown: { wanted: [], evidence: { ...noEvidence, shown: { 'fault:pause': 1 } } },
    },
  ],
])('the first line says that %s', (gap, facts) => {
  expect(withChangeInSentence(hunt(facts)).sentence).toBe(`fine, but ${gap}; more.`);
});

test('a change that ran leaves the first line alone, and a finding names it', () => {
  const lines = withLines({ state: 'ran' }, { state: 'ran', isRemoved: true });
  const hunted = hunt({ ...lines, aimedFaults: 3, baselineData: { state: 'kept' } });
  expect(withChangeInSentence(hunted).sentence).toBe('fine; more.');
  expect(changeAnswer(hunted).tested.join()).toMatch(/^2 of 2 changed lines ran .*3 faults.*baseline's data/);
  expect(wholeChange(hunted)).toEqual(['kv.c:1 in put', 'kv.c:2 removed from put']);
});

test('the answer names the condition at which runs have turned away, if it guards all lines', () => {
  const guarded = { guards: [{ file: '/src/store.c', line: 41 }] };
  const last = (facts: Facts) => changeAnswer(hunt(facts)).neverRan.at(-1);
  expect(last(withLines(guarded, guarded))).toBe('Runs came as far as the condition at store.c:41.');
  expect(last(withLines(guarded, {}))).toMatch(/^To reach that code/);
});

test('edited code comes before new helpers, with a way to reach it', () => {
  expect(changeAnswer(hunt(withLines({ function: 'helper' }, { mayHandleError: true }, {}, {}))).neverRan).toEqual([
    'kv.c:2-4 in put, kv.c:1 in helper.',
    'To reach code after a failed call, add "error" to hunt.faults.',
  ]);
});

test('the answer advises "error" only if the definition can add it', () => {
  const shown = { wanted: [], evidence: noEvidence };
  expect(changeAnswer(hunt({ ...withLines({ mayHandleError: true }), shown })).neverRan.join()).not.toContain('error');
});

test.each([
  [{ runs: 9, differed: 0, struck: 0 }, 'The builds never differed in 9 short runs, apart from logs.'],
  [{ runs: 9, differed: 2, struck: 4 }, 'The builds differed in 2 of 9 short runs, and 4 faults hit there.'],
  [{ runs: 1, differed: 1, struck: 1, isWithoutFaults: true }, 'differed even without faults, and 1 fault hit there.'],
])('the answer says whether the builds differed: %j', (counts, sentence) => {
  const hunted = hunt({ ...withLines({ state: 'ran' }), differences: { isWithoutFaults: false, ...counts } });
  expect(changeAnswer(hunted).tested.join()).toContain(sentence);
});

test('builds that no short run has compared are not called alike', () => {
  const differences = { runs: 0, differed: 0, struck: 0, isWithoutFaults: false };
  const hunted = hunt({ ...withLines({ state: 'ran' }), differences });
  expect(changeAnswer(hunted).tested.join()).not.toContain('differ');
  expect(JSON.stringify(changeLimits(hunted))).toContain('where the builds differ');
});
