import { expect, test } from 'vitest';
import { noEvidence } from '#harness/judge';
import { denseHuntOf, doubtAbout, hasOtherFailedRun } from './dense-hunts.ts';

const passed = { ...noEvidence, runs: { passed: 3, failed: 0, inconclusive: 0 } };
const owing = (subject: string, isRequired = true) => ({
  shown: { wanted: [{ subject, isRequired, why: 'it was not seen' }], evidence: passed },
});
const enough = {
  shown: { wanted: [], evidence: passed },
  runs: { valid: 3, unknown: 0, invalid: 0 },
  tried: { faults: { partition: 7, kill: 3 }, events: { 'leader-change': 2 }, recoveries: 3 },
  unknown: [],
} as const;
const stuck = {
  run: 2,
  seed: 2,
  sentence: 'n1 is stuck.',
  fingerprint: null,
  directory: 'store/tries/2',
  count: 2,
  later: [],
};

test.each([
  [{}, null],
  [owing('check:terms'), 'it was not seen'],
  [owing('fault:stall', false), null],
  [owing('turn:stall'), null],
  [
    { shown: { wanted: [], evidence: { ...passed, complaint: 'n1 exited.' } } },
    'a run ended unknown, and may hide a bug: n1 exited',
  ],
  [{ runs: { valid: 1, unknown: 0, invalid: 0 } }, 'no run of full length ended in time.'],
  [
    { runs: { valid: 1, unknown: 2, invalid: 0 }, unknown: [stuck] },
    '2 runs ended unknown, first store/tries/2: n1 is stuck.',
  ],
  [{ tried: { ...enough.tried, faults: { partition: 9 } } }, 'only 9 faults took effect.'],
  [{ tried: { ...enough.tried, events: {} } }, 'the leader never changed.'],
])('the doubt about a hunt with %j is %j', (change, doubt) => {
  expect(doubtAbout({ ...enough, ...change })).toBe(doubt);
});

test('hunts are summed up', () => {
  const other = { ...enough, environment: 'process' };
  expect(denseHuntOf([{ ...enough, environment: 'sim' }, other])?.lines).toEqual([
    'The hunt with overlapping faults made 6 runs in the simulator and as processes: 6 valid.',
    'Tried: 20 faults (14 partition, 6 kill); nodes recovered 6 times.',
    expect.stringContaining('(4)'),
  ]);
});

test('a hunt without a finished run is left out', () => {
  expect(denseHuntOf([{ ...enough, runs: { valid: 0, unknown: 0, invalid: 0 }, environment: 'sim' }])).toBeNull();
});

test.each([
  [['a', 'a'], [], false],
  [['a', 'b'], [], true],
  [['a'], [null], true],
])('findings in the runs %j, and other failures in %j, are of several runs: %s', (found, aside, expected) => {
  const runsOf = (directories: readonly (string | null)[]) => directories.map((directory) => ({ directory }));
  expect(hasOtherFailedRun({ failures: runsOf(found), otherFailures: runsOf(aside) })).toBe(expected);
});
