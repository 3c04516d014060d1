import { describe, expect, test } from 'vitest';
import { ruleSetting } from '../rules/testing/played-scene.ts';
import { sharedBlame } from './blame.ts';
import { type Blaming, blamedTrials, nothingCompared } from './blamed-trials.ts';
import { answerOf, type Trial } from './certificate.ts';
import { type Evidence, proofsOf, trialsOf } from './evidence.ts';
import { failuresIn, softwareFindingsIn } from './failures.ts';
import { denseHuntTest, type FaultTest } from './fault-tests.ts';
import { gatherEvidence } from './gather-evidence.ts';
import { crashedTrial, failedTrial } from './testing/failed-trial.ts';
import { sizes } from './testing/sizes.ts';
import type { TrialOutcome } from './trial-outcome.ts';
import { unsafeNeighbours } from './unsafe-neighbours.ts';

// These tests follow a crash from its run over the comparison with today's quorums to the answer.

const passed: Trial = { what: '', command: '', verdict: 'valid', sentence: '' };
const [panic, segfault] = [crashedTrial('a panic'), crashedTrial('a segfault')];
const lostWrite = failedTrial(['data', 'a lost write']);
const kills: FaultTest = { what: 'kills', faults: ['kill'], windows: 3, windowSeconds: 5 };
const ofOutcome = { hasServed: true, hasLeaderChange: true, conflict: null, twoChosen: null };

/** Each list has the runs of one kind in their order. All further runs pass. `again`: the new quorums in the comparison. */
type Nodes = Partial<Record<'kills' | 'hunt' | 'today' | 'again', readonly Trial[]>> &
  Readonly<{ blaming?: Partial<Blaming>; isControlMissed?: boolean; runsMax?: number }>;

async function certified(nodes: Nodes) {
  const counts = { kills: 0, hunt: 0, today: 0, again: 0 };
  const hasTime = (): boolean => counts.kills + counts.hunt < (nodes.runsMax ?? 100);
  const next = (kind: keyof typeof counts): Trial => {
    counts[kind] += 1;
    return nodes[kind]?.[counts[kind] - 1] ?? passed;
  };
  const blaming: Blaming = {
    withoutRuns: null,
    isTodayAssumed: false,
    runsOfToday: [],
    repeatOf: () => async (quorums) => (hasTime() ? next(quorums === 'today' ? 'today' : 'again') : null),
    ...nodes.blaming,
  };
  const compared = nothingCompared();
  const blamed = ({ tests }: Evidence) => blamedTrials(trialsOf(tests), blaming, compared);
  const control: TrialOutcome = { ...passed, ...ofOutcome, conflict: nodes.isControlMissed ? null : 'a lost write' };
  const rules = { hasClaims: false, setting: ruleSetting('5/4/2', true), mixings: [] };
  const evidence = await gatherEvidence({
    ...rules,
    tests: [kills, denseHuntTest],
    neighbours: unsafeNeighbours(sizes('5/4/2')),
    usesAllTime: nodes.runsMax !== undefined,
    lanes: 1,
    run: async ({ isHunt }, neighbour) => {
      if (!hasTime()) return null;
      return neighbour === null ? { ...ofOutcome, ...next(isHunt ? 'hunt' : 'kills') } : control;
    },
    stop: new AbortController().signal,
    mayClearStalls: blaming.hasChangePassed === true,
    onEvidence: () => {},
    isLate: () => false,
    afterScenes: () => {},
    measure: async () => [{ path: 'classic path', outcome: 'agrees', sentence: '' }],
    areCleared: async (soFar) => failuresIn(await blamed(soFar)).length === 0,
    say: () => {},
    record: () => {},
  });
  const trials = await blamed(evidence);
  const judged = {
    safety: 'safe',
    objection: null,
    isNotForRaft: false,
    change: null,
    isInterrupted: false,
    trials,
  } as const;
  const { words, reason } = answerOf({ ...judged, proofs: proofsOf(evidence, rules), passedText: 'all held' }, null);
  const findings = softwareFindingsIn(trials).map(({ sentence }) => sentence);
  return { answer: `${words}: ${reason}`, findings, counts, blame: failuresIn(trials)[0]?.blame?.sentence };
}

const always = (run: Trial): readonly Trial[] => Array.from({ length: 20 }, () => run);
const green = "NO OBJECTION FOUND: your software has a bug, with today's quorums too. Apart from it, all held";

test.each(['kills', 'hunt'] as const)(
  "a crash in the test of %s that today's quorums have too is a finding, once a repeat has passed",
  async (kind) => {
    expect(await certified({ [kind]: [panic, panic], today: [panic] })).toMatchObject({
      answer: green,
      findings: ['a panic'],
      counts: { kills: 1, hunt: 1, [kind]: 3, today: 1 },
    });
  },
);

test.each<[string, Nodes]>([
  ['a repeat that proves too little', { kills: [panic, { ...passed, verdict: 'unknown' }] }],
  ['rounds that use all the time', { kills: [panic], runsMax: 12 }],
  ['two crashes that are both shown', { kills: [panic], hunt: [segfault], today: [panic, segfault] }],
])('the change also passes with %s', async (_, nodes) => {
  expect((await certified({ today: [panic], ...nodes })).answer).toBe(green);
});

test.each([
  ['kv.c:250', 'valid'],
  ['kv.c:275', 'invalid'],
])("beside a crash of today's quorums at kv.c:250, one in the same function at %s is %s", async (line, verdict) => {
  const at = (place: string): Trial => ({ ...segfault, crashLines: [place] });
  const { answer } = await certified({ kills: [at(line)], today: [at('kv.c:250')] });
  expect(answer === green).toBe(verdict === 'valid');
});

test.each<[string, Nodes, RegExp]>([
  ['every run of its test crashes', { kills: always(panic) }, /no run of kills has passed, because of a bug/],
  ['its run has a complaint too', { kills: [{ ...panic, complaint: 'a check threw' }] }, /a check threw/],
  ['other evidence is missing', { isControlMissed: true }, /did not convict/],
  [
    'the comparison gets a complaint with the new quorums',
    { today: [passed, panic], again: [{ ...passed, verdict: 'unknown', complaint: 'n2 is silent' }] },
    /n2 is silent/,
  ],
])('a shared crash leaves too little evidence if %s', async (_, nodes, reason) => {
  const { answer, findings } = await certified({ kills: [panic], today: [panic], ...nodes });
  expect([answer.split(':')[0], answer, findings]).toEqual([
    'NOT ENOUGH EVIDENCE',
    expect.stringMatching(reason),
    ['a panic'],
  ]);
});

const both = failedTrial(['data', 'a lost write'], ['report', 'a panic']);

test.each<[string, Nodes, string]>([
  ['only the new quorums crash', { today: [], again: always(panic) }, 'a panic'],
  ['the crash is too rare to tell', { today: [] }, 'a panic'],
  ["today's quorums crash elsewhere", { today: always(segfault) }, 'a panic'],
  ['another test has a new crash', { hunt: [segfault] }, 'a segfault'],
  ['the repeat has a new crash', { kills: [panic, segfault] }, 'a segfault'],
  ['the same run has a new crash', { kills: [panic, crashedTrial('a panic', 'a segfault')] }, 'a panic'],
  ['the comparison finds a new crash', { today: [passed, panic], again: [segfault] }, 'a segfault'],
  ['the comparison finds wrong data', { today: [passed, panic], again: [lostWrite] }, 'a lost write'],
  ['the repeat has wrong data', { kills: [panic, lostWrite] }, 'a lost write'],
  ['both settings have wrong data', { kills: [lostWrite], today: [lostWrite] }, 'a lost write'],
  ['both have the crash and wrong data', { kills: [both], today: [both] }, 'a lost write'],
  ['--today is not given', { blaming: { isTodayAssumed: true } }, 'a panic'],
  ["today's quorums are the new ones", { blaming: { withoutRuns: sharedBlame({}) } }, 'a panic'],
])('the answer is DO NOT if %s', async (_, nodes, failure) => {
  const { answer } = await certified({ kills: [panic], today: always(panic), ...nodes });
  expect(answer).toMatch(new RegExp(`^DO NOT: a test failed.*: ${failure}$`));
});

test.each<[string, Trial, Trial?]>([
  ['no run of the change has passed', { ...panic, hasOnlyCrashes: false }],
  ['cannot be told apart', { ...failedTrial(['report', 'an exit']), hasOnlyCrashes: true }],
  ['a worse failure: a lost write', panic, both],
])('a shared failure may still count, and its test is not repeated then: %s', async (why, failed, today = failed) => {
  expect(await certified({ kills: [failed], today: [today] })).toMatchObject({
    answer: expect.stringMatching(/^DO NOT: /),
    blame: expect.stringContaining(why),
    findings: [],
    counts: { kills: 1 },
  });
});

test("a crash is also sought with today's quorums under the other tests that have shown it", async () => {
  const repeatOf: Blaming['repeatOf'] =
    ({ what }) =>
    async () =>
      what === denseHuntTest.what ? panic : passed;
  expect((await certified({ kills: [panic], hunt: [panic], blaming: { repeatOf } })).answer).toBe(green);
});

test("a crash is compared with today's quorums only once", async () => {
  expect((await certified({ kills: [panic] })).counts.today).toBe(8);
});

describe('after a change that has passed', () => {
  const blaming = { hasChangePassed: true };

  test("a stall that today's quorums have too stands beside the answer, unless they also lose data", async () => {
    const stall = failedTrial(['stuck', 'a stall']);
    expect(await certified({ kills: [stall], today: [stall], blaming })).toMatchObject({
      answer: green,
      findings: ['a stall'],
    });
    expect(await certified({ kills: [panic], today: [both], blaming })).toMatchObject({
      answer: expect.stringMatching(/^DO NOT: /),
      blame: expect.stringContaining('a lost write'),
    });
  });

  test.each<[string, Nodes]>([
    ["today's quorums have it too", {}],
    ["today's quorums do not show it", { today: [] }],
    ["today's quorums only crash", { today: always(panic) }],
    ['no run of its test passes', { kills: always(lostWrite) }],
    ['other evidence is missing', { isControlMissed: true }],
  ])('wrong data is an objection if %s', async (_, nodes) => {
    const { answer } = await certified({ kills: [lostWrite], today: always(lostWrite), blaming, ...nodes });
    expect(answer).toMatch(/^DO NOT: .*a lost write$/);
  });
});
