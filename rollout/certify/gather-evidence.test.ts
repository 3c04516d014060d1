import { once } from 'node:events';
import { setImmediate } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
import { mixedQuorums, paxosRules } from '#nemesis';
import type { QuorumModel } from '#quorums';
import { noContestedPicks } from '../../definitions/claims/contested-picks.ts';
import { ruleSetting } from '../rules/testing/played-scene.ts';
import { answerOf, type PathResult } from './certificate.ts';
import { controlOf, missingEvidence, proofsOf } from './evidence.ts';
import { denseHuntTest, type FaultTest, faultTests } from './fault-tests.ts';
import { gatherEvidence } from './gather-evidence.ts';
import { type Mixing, splitsWanted } from './mixed-nodes.ts';
import { passedTextOf } from './passed-text.ts';
import { failedTrial } from './testing/failed-trial.ts';
import { sizes } from './testing/sizes.ts';
import type { TrialOutcome } from './trial-outcome.ts';
import { type Neighbour, unsafeNeighbours } from './unsafe-neighbours.ts';

const valid: TrialOutcome = {
  command: '',
  verdict: 'valid',
  sentence: 'fine',
  hasServed: true,
  hasLeaderChange: true,
  conflict: null,
  twoChosen: null,
};
const scenes = paxosRules.map(({ id }) => [id]);
const ofScenes = {
  cost: { start: 1, work: 2 },
  staging: { environment: 'sim', scenes, hasRegisters: true, repeats: null },
};
const convicted = { verdict: 'invalid', conflict: 'a lost write' } as const;

/** How the nodes differ from correct ones. `runsMax`: the number of runs for which there is time. */
type Nodes = Readonly<{
  candidate?: (test: FaultTest, unwanted: AbortSignal) => Partial<TrialOutcome> | Promise<Partial<TrialOutcome>>;
  control?: (neighbour: Neighbour, run: number) => Partial<TrialOutcome>;
  path?: PathResult['outcome'];
  isFragile?: boolean;
  hidesFast?: boolean;
  runsMax?: number;
  usesAllTime?: boolean;
  hasClaims?: boolean;
  lanes?: number;
  setting?: string;
  hunt?: Partial<TrialOutcome>;
  playsScenes?: boolean;
  isLate?: boolean;
  model?: QuorumModel;
  stop?: AbortSignal;
  mixing?: Mixing;
  whyNoProcedure?: string;
}>;

async function certified({
  candidate = () => ({}),
  control = () => convicted,
  path = 'agrees',
  isFragile = false,
  hidesFast = false,
  runsMax = 100,
  usesAllTime = false,
  hasClaims = false,
  lanes = 1,
  setting = '5/4/2',
  hunt,
  playsScenes = false,
  isLate = false,
  stop = new AbortController().signal,
  model,
  mixing,
  whyNoProcedure,
}: Nodes) {
  let [runs, measurements] = [0, 0];
  const tests = [
    ...faultTests(sizes(setting), new Set(['persistence', 'leader']), { hasClaims, playsScenes }),
    ...(playsScenes && mixing?.test ? [mixing.test] : []),
  ];
  const rules = { hasClaims, setting: ruleSetting(setting, true), mixings: mixing ? [mixing] : [], whyNoProcedure };
  const begun: string[] = [];
  const told: string[] = [];
  const evidence = await gatherEvidence({
    ...rules,
    tests: hunt === undefined ? tests : [...tests, denseHuntTest],
    neighbours: unsafeNeighbours(sizes(setting), model),
    lanes,
    usesAllTime,
    isLate: () => isLate,
    afterScenes: () => {},
    stop,
    onEvidence: () => {},
    run: async (one, neighbour, unwanted) => {
      if (runs === runsMax) return null;
      runs += 1;
      begun.push(`${neighbour === null ? '' : 'control '}${one.faults[0]} ${one.windows}`);
      if (one.isHunt === true) return { ...valid, hasServed: false, hasLeaderChange: false, ...hunt };
      return {
        ...valid,
        ...(one.isScenes === true && ofScenes),
        ...(neighbour === null ? await candidate(one, unwanted) : control(neighbour, runs)),
      };
    },
    measure: async () => {
      measurements += 1;
      const fast = { path: 'fast path', outcome: 'unmeasured', sentence: 'no claims', isHidden: true } as const;
      return [
        ...(hidesFast ? [fast] : []),
        { path: 'classic path', outcome: path, isFragile, sentence: 'progress with 4 crashes' },
      ];
    },
    say: (line) => told.push(line),
    record: ({ verdict }) => told.push(`recorded ${verdict}`),
  });
  const judged = {
    safety: 'safe',
    objection: null,
    isNotForRaft: false,
    change: null,
    isInterrupted: false,
    passedText: passedTextOf(
      { controls: evidence.controls.map(controlOf), paths: evidence.paths, rules: [] },
      'your nodes',
    ),
    trials: evidence.tests.flatMap(({ test: { what }, runs: own }) => own.map((run) => ({ what, ...run }))),
    proofs: proofsOf(evidence, rules),
    missing: missingEvidence(evidence, rules),
  } as const;
  return { ...answerOf(judged, null), runs, measurements, begun, told, evidence, missing: judged.missing };
}

test('a failure is recorded before it is announced, and that of a control is not recorded', async () => {
  const { told } = await certified({ candidate: () => convicted });
  expect(told).toEqual(['recorded invalid', expect.stringMatching(/: invalid$/)]);
  expect((await certified({})).told).not.toContain('recorded invalid');
});

test('correct nodes take each test once', async () => {
  expect(await certified({})).toMatchObject({
    verdict: 'valid',
    reason: expect.stringContaining('convicted the unsafe 5/3/2 and the unsafe 5/4/1'),
    runs: 9,
  });
});

test('a hidden fast path is sought once, and the answer says that it was not measured', async () => {
  const { verdict, reason, measurements } = await certified({ hidesFast: true, usesAllTime: true, runsMax: 30 });
  expect([verdict, measurements]).toEqual(['valid', 1]);
  expect(reason).toMatch(/^the tests found nothing wrong, but the fast path was not measured: no claims\./);
});

test('a time limit from the user is used up', async () => {
  expect(await certified({ usesAllTime: true, runsMax: 15 })).toMatchObject({ verdict: 'valid', runs: 15 });
});

test.each([
  ['agrees', 'invalid', 'a test failed'],
  ['unmeasured', 'invalid', 'a test failed'],
  ['contradicted', 'unknown', 'the nodes do not behave like these quorums'],
] as const)('two chosen values that no node saw, and a measurement that is "%s"', async (path, verdict, reason) => {
  const candidate = () => ({ verdict: 'invalid', twoChosen: 'two values are chosen' }) as const;
  expect(await certified({ candidate, path })).toMatchObject({
    verdict,
    reason: expect.stringContaining(reason),
    runs: 1,
  });
});

test('a violation on the candidate ends the tests', async () => {
  const candidate = ({ faults }: FaultTest) => (faults.includes('pause@leader') ? convicted : {});
  expect(await certified({ candidate })).toMatchObject({ words: 'DO NOT', runs: 5 });
  expect(await certified({ candidate, lanes: 2 })).toMatchObject({ words: 'DO NOT', runs: 6 });
});

test.each([
  [{}, 'NO OBJECTION FOUND', 'found nothing wrong'],
  [convicted, 'DO NOT', 'a test failed (overlapping faults)'],
  [{ verdict: 'unknown' }, 'NOT ENOUGH EVIDENCE', 'the test of overlapping faults proved too little'],
] as const)('a dense hunt that ends with %j gives %s', async (hunt, words, reason) => {
  expect(await certified({ hunt })).toMatchObject({ words, reason: expect.stringContaining(reason) });
});

const exit = failedTrial(['report', 'an exit']);

test('after an exit all other evidence is gathered, and the failed test is not repeated', async () => {
  const candidate = ({ faults }: FaultTest) => (faults.includes('quorum:contested-classic') ? exit : {});
  expect(await certified({ candidate })).toMatchObject({ words: 'DO NOT', runs: 9, measurements: 1, missing: [] });
});

test('wrong data outranks an earlier exit', async () => {
  const candidate = ({ faults }: FaultTest) =>
    faults.includes('kill@all') ? failedTrial(['data', 'a stale read']) : exit;
  expect((await certified({ candidate })).reason).toMatch(/a stale read$/);
});

test('software that counts majorities gets old data as its control, which only wrong data convicts', async () => {
  const nodes = { setting: '5/3/3', model: { settable: 'members' } } as const;
  const { verdict, begun } = await certified(nodes);
  expect([verdict, begun.filter((one) => one.startsWith('control'))]).toEqual(['valid', ['control quorum:old-data 1']]);
  expect(await certified({ ...nodes, control: () => exit })).toMatchObject({
    verdict: 'unknown',
    reason: expect.stringMatching(/^the tests saw no lost write/),
  });
});

const allPicks = { ofRounds: 2, olderInMajority: 1, splitVotes: 1, olderFirst: 1, chosenFirst: 1, dissentFirst: 1 };

test.each([
  [null, undefined, 'tested; let the nodes log their elections, or give a longer --time-limit'],
  [3, undefined, 'tested; give a longer --time-limit'],
  [3, 'line 2 has A, but line 3 has B', 'tested; in a run, line 2 has A, but line 3 has B. Let all claims'],
])('the advice for missing picks follows the claims (%s, %s)', async (phase1, misfit, advice) => {
  const claims = { votersMin: { phase1, classic: null, fast: null }, ...(misfit !== undefined && { misfit }) };
  expect((await certified({ candidate: () => ({ claims }), hasClaims: true })).reason).toContain(advice);
});

test.each([
  ['ofRounds', /no contested pick between votes of different rounds, /],
  ['olderInMajority', /with the older value in the majority/],
  ['splitVotes', /the split votes of a fast round/],
] as const)('claims without a pick of the kind %s are not enough, and its test is repeated', async (kind, reason) => {
  const candidate = () => ({ picks: { ...allPicks, [kind]: 0 } });
  const { evidence, ...answer } = await certified({ candidate, hasClaims: true, setting: '5/3/3/4' });
  expect(answer).toMatchObject({ words: 'NOT ENOUGH EVIDENCE', reason: expect.stringMatching(reason) });
  const repeated = evidence.tests.filter(({ runs }) => runs.length > 1).map(({ test: { faults } }) => faults.join());
  expect(repeated).toEqual([kind === 'splitVotes' ? 'quorum:contested-fast' : 'quorum:contested-classic']);
});

test('claims with every kind of pick that the quorums allow are enough', async () => {
  const candidate = () => ({ picks: { ...noContestedPicks, ofRounds: 1 } });
  expect(await certified({ candidate, hasClaims: true })).toMatchObject({ verdict: 'valid', runs: 9 });
});

test('an order of the votes that was not seen is sought in every round, but is not required', async () => {
  const candidate = () => ({ picks: { ...allPicks, olderFirst: 0 } });
  const { verdict, evidence } = await certified({ candidate, hasClaims: true });
  expect([verdict, evidence.tests.map(({ runs }) => runs.length)]).toEqual(['valid', [4, 1, 1, 1, 1, 1, 1]]);
});

test('quorums that allow no contested pick get no certificate from claims', async () => {
  const { missing } = await certified({ hasClaims: true, setting: '5/1/5' });
  expect(missing.join()).toContain('no contested pick can be staged');
});

test.each<[string, Nodes, RegExp]>([
  ['ignore both flags', { control: () => ({}) }, /did not convict the unsafe 5\/3\/2 in 4 runs.*add "claims"/],
  [
    'ignore the flag of phase 1',
    { control: ({ phase }) => (phase === 'phase1' ? {} : convicted) },
    /did not convict the unsafe 5\/3\/2/,
  ],
  [
    'ignore the flag of phase 2',
    { control: () => ({ verdict: 'invalid', twoChosen: 'by one vote each' }) },
    /did not convict the unsafe 5\/4\/1/,
  ],
  ['crash with unsafe quorums', { control: () => ({ verdict: 'invalid' }) }, /did not convict/],
  [
    'refuse unsafe quorums',
    { control: () => ({ verdict: 'failed', hasServed: false }) },
    /did not work with the unsafe 5\/3\/2.*--set/,
  ],
  [
    'use other quorums',
    { path: 'contradicted' },
    /^classic path: progress with 4 crashes, so the nodes do not behave like these quorums/,
  ],
  ['cannot be measured', { path: 'unmeasured' }, /unknown whether the nodes use these quorums/],
  ['keep their leader', { candidate: () => ({ hasLeaderChange: false }) }, /^no leader change was ever seen/],
  ['never start', { candidate: () => ({ verdict: 'failed', hasServed: false }) }, /served no client/],
  ['stall in every run', { candidate: () => ({ verdict: 'unknown' }) }, /proved too little/],
  ['have no time at all', { runsMax: 0 }, /no time to run a test/],
  ['have no time for a control', { runsMax: 8 }, /no time to try the tests on the unsafe 5\/4\/1/],
])('nodes that %s leave too little evidence', async (_, nodes, reason) => {
  expect(await certified(nodes)).toMatchObject({ words: 'NOT ENOUGH EVIDENCE', reason: expect.stringMatching(reason) });
});

test.each<[string, Nodes]>([
  ['a violation', { candidate: () => convicted }],
  ['a leader that never changes', { candidate: () => ({ hasLeaderChange: false }) }],
  ['other quorums', { path: 'contradicted' }],
])('after %s, nothing is blamed on the time limit', async (_, nodes) => {
  const { missing } = await certified(nodes);
  expect(missing.join()).not.toContain('--time-limit');
});

test.each([0, 3, 8])('an interruption after %i runs is not blamed on the time limit', async (runsMax) => {
  const { evidence } = await certified({ runsMax });
  const rules = { hasClaims: false, setting: ruleSetting('5/4/2', true), mixings: [], isInterrupted: true };
  expect(missingEvidence(evidence, rules).join()).not.toContain('--time-limit');
});

test('the long outage is watched once, however much time is left', async () => {
  const { evidence } = await certified({ usesAllTime: true, runsMax: 30 });
  expect(evidence.tests.find(({ test: one }) => one.isOutage)?.runs).toHaveLength(1);
});

test('the candidate takes the test of the controls as often as they need it', async () => {
  const { verdict, evidence } = await certified({ control: (_, run) => (run < 13 ? {} : convicted) });
  const counts = [...evidence.tests, ...evidence.controls].map(({ runs }) => runs.length);
  expect([verdict, counts]).toEqual(['valid', [1, 1, 3, 1, 1, 1, 1, 3, 3]]);
});

test('slow elections get longer windows', async () => {
  const candidate = ({ windowSeconds }: FaultTest) => (windowSeconds < 11 ? ({ verdict: 'unknown' } as const) : {});
  expect((await certified({ candidate })).verdict).toBe('valid');
});

const complained = { verdict: 'unknown', complaint: 'n2 never served again' } as const;

test('a complaint on the new quorums is not made up for, and one on unsafe quorums is expected', async () => {
  let count = 0;
  const { words, reason } = await certified({ candidate: () => (count++ === 0 ? complained : {}) });
  expect([words, reason]).toEqual(['NOT ENOUGH EVIDENCE', expect.stringContaining('n2 never served again')]);
  expect((await certified({ control: (_, run) => (run < 8 ? complained : convicted) })).verdict).toBe('valid');
});

test('no test begins after another one has given the answer', async () => {
  expect(await certified({ stop: AbortSignal.abort() })).toMatchObject({ verdict: 'unknown', runs: 0 });
});

test('nodes without data are not killed', () => {
  expect(
    faultTests(sizes('5/4/2'), new Set(['leader']), { hasClaims: true, playsScenes: false }).filter(({ faults }) =>
      /kill|power|restart/.test(faults.join()),
    ),
  ).toEqual([]);
});

test('a violation counts although the test beside it has ended the certification', async () => {
  let count = 0;
  const outcomes = [
    { verdict: 'invalid', twoChosen: 'two values' },
    { verdict: 'invalid', sentence: 'a crash' },
  ] as const;
  const { verdict, reason } = await certified({
    lanes: 2,
    path: 'contradicted',
    candidate: () => outcomes[count++] ?? {},
  });
  expect([verdict, reason]).toEqual(['invalid', expect.stringContaining('a crash')]);
});

test('a crash with unsafe quorums is shown, although a later run has convicted them', () => {
  const [neighbour] = unsafeNeighbours(sizes('5/4/2')) as readonly [Neighbour];
  const runs = [
    { ...valid, verdict: 'invalid', sentence: 'a crash' },
    { ...valid, ...convicted },
  ] as const;
  expect(controlOf({ neighbour, runs }).otherFailure).toContain('a crash');
});

test('scenes come first, replace the scripted tests and try the controls, alike on any number of cores', async () => {
  const { verdict, begun } = await certified({ playsScenes: true });
  expect([verdict, begun.join()]).toEqual([
    'valid',
    expect.stringMatching(
      /^(quorum:scenes \d+,){4}quorum:crash 3,partition\S+ 3,kill@all 6,quorum:long-outage 1(,control quorum:scenes 3){2}$/,
    ),
  ]);
  expect((await certified({ playsScenes: true, lanes: 8 })).begun).toEqual(begun);
});

test('if time is short, the later scenes wait for the other evidence', async () => {
  const { verdict, begun } = await certified({ playsScenes: true, isLate: true, runsMax: 9 });
  expect([verdict, begun.at(-1)]).toEqual(['valid', expect.stringMatching(/^quorum:scenes/)]);
});

test('a conviction ends the later run beside it, which then does not count', async () => {
  let count = 0;
  const candidate = async (_: FaultTest, unwanted: AbortSignal) =>
    count++ === 0 ? convicted : once(unwanted, 'abort').then(() => ({ verdict: 'unknown' }) as const);
  const { words, runs, evidence } = await certified({ playsScenes: true, lanes: 2, candidate });
  expect([words, runs, evidence.tests[0]?.runs.length]).toEqual(['DO NOT', 2, 1]);
});

test('of two runs that fail side by side, the first gives the answer although it is slower', async () => {
  const outcomes = [setImmediate(failedTrial(['data', 'the first'])), failedTrial(['data', 'the second'])];
  const { reason } = await certified({ playsScenes: true, lanes: 2, candidate: () => outcomes.shift() ?? {} });
  expect(reason).toMatch(/the first$/);
});

test('a leader with too few answers is not enough evidence', async () => {
  const votes = { wins: [{ answered: ['n1', 'n2'], isShort: true, fullTrips: 1 }], oldWrites: [] };
  const candidate = () => ({ staging: { ...ofScenes.staging, votes } });
  expect(await certified({ playsScenes: true, candidate })).toMatchObject({
    verdict: 'unknown',
    reason: expect.stringMatching(/^n1 became the leader when only n2 had answered/),
  });
});

test('idle scenes are not enough evidence', async () => {
  const candidate = () => ({ staging: { ...ofScenes.staging, scenes: [[]] } });
  expect(await certified({ playsScenes: true, candidate })).toMatchObject({
    verdict: 'unknown',
    reason: expect.stringMatching(/^only 0 of \d+ message schedules/),
  });
});

test.each([
  ['are idle', { staging: { ...ofScenes.staging, scenes: [[]] } }],
  ['cannot be finished', { verdict: 'failed', hasServed: false } as const],
])('if the first scenes %s and one crash stops the writes, the answer says that at once', async (_, outcome) => {
  const nodes = { playsScenes: true, candidate: () => outcome, path: 'contradicted', isFragile: true } as const;
  expect(await certified(nodes)).toMatchObject({
    reason: expect.stringMatching(/^classic path: /),
    runs: 2,
    measurements: 1,
  });
});

test('real nodes whose elections need not meet get rivals, and need scenes with them too', async () => {
  const { begun, reason } = await certified({ setting: '5/2/4' });
  expect([begun[0], reason]).toEqual(['quorum:rivals 4', expect.stringMatching(/same term.*--environment sim/)]);
  const candidate = () => ({ staging: { ...ofScenes.staging, rivals: 3 } });
  expect((await certified({ setting: '5/2/4', playsScenes: true, candidate })).verdict).toBe('valid');
});

test('only a contested pick that the claims of the scenes lack gets its own test', async () => {
  const candidate = ({ faults }: FaultTest) => ({
    picks: { ...allPicks, splitVotes: Number(faults.includes('quorum:contested-fast')) },
  });
  const { verdict, begun } = await certified({ playsScenes: true, hasClaims: true, setting: '5/3/3/4', candidate });
  expect([verdict, begun.filter((one) => one.includes('contested'))]).toEqual(['valid', ['quorum:contested-fast 2']]);
});

test('without a leader and without scenes, no test is named after a moment that it cannot stage', () => {
  const tests = faultTests(sizes('5/3/3'), new Set(['persistence']), { hasClaims: false, playsScenes: false });
  const faults = tests.flatMap((one) => (one.isSpare === true ? [] : one.faults));
  expect(faults.filter((fault) => /tight|contested|promised/.test(fault))).toEqual(['quorum:tight-classic']);
});

test('a procedure that cannot be performed gets no certificate', async () => {
  expect(await certified({ whyNoProcedure: 'the nodes keep no data' })).toMatchObject({
    verdict: 'unknown',
    reason: 'the steps of the change were not performed: the nodes keep no data',
  });
});

describe('a change of the fast quorum', () => {
  const nodes = ['n1', 'n2', 'n3', 'n4', 'n5'];
  const quorums = mixedQuorums(nodes, { from: sizes('5/3/3/5'), to: sizes('5/3/3/4'), members: nodes });
  const names = { from: 'old', to: 'new' };
  const mixed = { what: 'mixed', faults: ['mixed'], windows: 1, windowSeconds: 2, mixedQuorums: quorums };
  const mixing = (pick: Mixing['pick']): Mixing => ({ names, ofStep: '', pick, quorums, test: mixed });
  const handOvers = (splits: number, back = 1) => ({
    handOvers: [
      ...Array.from({ length: back }, () => ({ learner: 'from', isByFollower: false, pick: null }) as const),
      { learner: 'to', isByFollower: false, pick: null } as const,
      ...Array.from({ length: splits }, () => ({ learner: 'to', isByFollower: false, pick: 'election' }) as const),
    ],
  });
  const played = (pick: Mixing['pick'], outcome: Partial<TrialOutcome>) =>
    certified({ playsScenes: true, mixing: mixing(pick), candidate: (one) => (one.what === 'mixed' ? outcome : {}) });

  test('is played until enough leaders have picked between split votes', async () => {
    const { verdict, begun } = await played('unstated', handOvers(splitsWanted / 3));
    expect([verdict, begun.filter((one) => one.startsWith('mixed'))]).toEqual([
      'valid',
      ['mixed 1', 'mixed 1', 'mixed 1'],
    ]);
  });

  test('gets no certificate without such picks, unless the model states the rule', async () => {
    expect(await played('unstated', handOvers(0))).toMatchObject({
      verdict: 'unknown',
      reason: expect.stringContaining('no test has shown how your leaders pick a value'),
    });
    const { verdict, begun } = await played('stated', handOvers(0));
    expect([verdict, begun]).toEqual(['valid', expect.arrayContaining(['mixed 3'])]);
  });

  test('needs picks in a recovery too, if followers count votes', async () => {
    const withRecoveries = (count: number) => ({
      handOvers: [
        ...handOvers(splitsWanted).handOvers,
        { learner: 'to', isByFollower: true, pick: null } as const,
        ...Array.from({ length: count }, () => ({ learner: 'to', isByFollower: true, pick: 'recovery' }) as const),
      ],
    });
    expect((await played('unstated', withRecoveries(0))).reason).toContain('between split votes in a recovery');
    expect((await played('unstated', withRecoveries(splitsWanted))).verdict).toBe('valid');
  });

  test('gets no certificate for an unstated rule if no scene can split the votes', async () => {
    const whole = mixedQuorums(nodes, { from: sizes('5/3/3/5'), to: sizes('5/3/3'), members: nodes });
    const unsplit: Mixing = { names, ofStep: '', pick: 'unstated', quorums: whole, test: mixed };
    const { reason } = await certified({ playsScenes: true, mixing: unsplit, candidate: () => handOvers(0) });
    expect(reason).toContain('no message schedule can split the votes');
  });

  test('needs scenes in both directions', async () => {
    expect(await played('irrelevant', handOvers(0, 0))).toMatchObject({
      verdict: 'unknown',
      reason: expect.stringContaining('from a node with the old quorums to one with the new ones'),
    });
  });

  test('is refused if a scene fails, whatever the model states', async () => {
    expect((await played('stated', convicted)).verdict).toBe('invalid');
  });

  test.each([
    ['unstated', 'unknown'],
    ['stated', 'valid'],
  ] as const)('where no scenes can be played, a rule that is %s makes it %s', async (pick, verdict) => {
    expect((await certified({ mixing: { names, ofStep: '', pick, test: null, whyNot: 'no simulator' } })).verdict).toBe(
      verdict,
    );
  });
});
