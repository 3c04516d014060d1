import { expect, test } from 'vitest';
import { seededRng } from '#foundation';
import { blameOf, type Repeat } from './blame.ts';
import { blamedTrials } from './blamed-trials.ts';
import type { Trial } from './certificate.ts';
import { failuresIn } from './failures.ts';
import { failedTrial } from './testing/failed-trial.ts';

const exit = failedTrial(['report', 'an exit']);
const panic = failedTrial(['report', 'a panic']);
const staleRead = failedTrial(['data', 'a stale read']);
const passed: Trial = { what: 'a test', command: '', verdict: 'valid', sentence: '' };

/** The share of each answer for a bug that shows in these shares of the runs. */
async function answers(rates: Readonly<Record<'today' | 'candidate', number>>) {
  const rng = seededRng(1);
  const counts = { today: 0, change: 0, unknown: 0 };
  const repeat: Repeat = async (quorums) => (rng.fraction() < rates[quorums] ? exit : passed);
  for (let trial = 0; trial < 4096; trial += 1) counts[(await blameOf(exit, repeat)).on] += 1 / 4096;
  return counts;
}

test.each([0.1, 0.3, 0.45, 0.6, 0.9])(
  'a bug of both settings in %d of the runs is seldom blamed on the change',
  async (rate) => {
    expect((await answers({ today: rate, candidate: rate })).change).toBeLessThan(0.015);
  },
);

test('a frequent bug is blamed on the right side, and a bug of the change never on today', async () => {
  expect((await answers({ today: 0.5, candidate: 0.5 })).today).toBeGreaterThan(0.95);
  expect(await answers({ today: 0, candidate: 1 })).toEqual({ today: 0, change: 1, unknown: 0 });
  expect((await answers({ today: 0, candidate: 0.3 })).today).toBe(0);
});

test.each([
  ['fail in another way', panic],
  ['get no verdict', { verdict: 'unknown' } as const],
  ['get no time', null],
])("it stays unknown if today's quorums %s", async (_, run) => {
  expect((await blameOf(staleRead, async (quorums) => (quorums === 'today' ? run : staleRead))).on).toBe('unknown');
});

test.each([
  [100, 'change'],
  [10, 'unknown'],
])(
  "wrong data after 50 operations, while today's quorums only exit after %i, gets the blame %s",
  async (operations, on) => {
    const failed = { ...staleRead, operations: 50 };
    expect(
      (await blameOf(failed, async (quorums) => (quorums === 'today' ? { ...exit, operations } : failed))).on,
    ).toBe(on);
  },
);

test('an old crash does not excuse a new one in the same run', async () => {
  const both = failedTrial(['report', 'an exit'], ['report', 'a panic']);
  expect((await blameOf(both, async (quorums) => (quorums === 'today' ? exit : both))).on).not.toBe('today');
});

test("a crash of the change comes before an earlier one that today's quorums have too", async () => {
  const trials = await blamedTrials([exit, exit, panic], {
    withoutRuns: null,
    isTodayAssumed: false,
    runsOfToday: [exit],
    repeatOf: (failed) => async (quorums) => (quorums === 'today' ? passed : failed),
  });
  expect(failuresIn(trials).map(({ sentence, blame }) => [sentence, blame?.on])).toEqual([
    ['a panic', 'change'],
    ['an exit', 'today'],
  ]);
});

test("assumed majorities get one run, and are not called today's quorums", async () => {
  let runs = 0;
  const sentences = [];
  for (const run of [passed, exit]) {
    const repeat: Repeat<Trial> = async () => {
      runs += 1;
      return run;
    };
    const blaming = { withoutRuns: null, isTodayAssumed: true, runsOfToday: [], repeatOf: () => repeat };
    sentences.push((await blamedTrials([exit], blaming))[0]?.blame?.sentence);
  }
  expect([runs, ...sentences]).toEqual([2, expect.stringContaining('--today'), expect.stringMatching(/^Majorities/)]);
});
