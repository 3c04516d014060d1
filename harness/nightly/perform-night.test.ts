import { expect, test } from 'vitest';
import type { Retry } from './ledger/retries.ts';
import type { NightRecord } from './night.ts';
import { type NightPerformance, performNight } from './perform-night.ts';
import type { CommandOutcome } from './subcommand/run-command.ts';
import type { Suite } from './suite.ts';

const never = new AbortController().signal;
const suite: Suite = {
  timeLimitMs: 600_000,
  keepBytes: 1e9,
  controls: [{ command: 'run broken --time-limit 10', weight: 1 }],
  tests: [
    { command: 'run a --time-limit 10', weight: 1 },
    { command: 'run b --time-limit 10', weight: 3 },
  ],
  known: [],
  places: new Map(),
};

const retry: Retry = {
  bug: 'f',
  fingerprint: 'f',
  command: 'run a --time-limit 10',
  seed: 77,
  isKnown: false,
  isDue: true,
};

/** Performs a night in which each command takes 30 seconds. */
async function night(changes: Partial<NightPerformance> = {}): Promise<readonly NightRecord[]> {
  let nowMs = 0;
  let seed = 0;
  const records = [...(changes.done ?? [])];
  await performNight({
    suite,
    done: [],
    retries: [],
    pause: async (delayMs) => void (nowMs += delayMs),
    nowMs: () => nowMs,
    newSeed: () => (seed += 1),
    record: (record) => void records.push(record),
    shrink: async () => {},
    signal: never,
    ...changes,
    run: async (request) => {
      nowMs += 30_000;
      return changes.run?.(request) ?? outcome({});
    },
  });
  return records;
}

function outcome(changes: Partial<CommandOutcome>): CommandOutcome {
  return {
    verdict: 'valid',
    sentence: '',
    fingerprint: null,
    directory: null,
    reproduce: '',
    tookMs: 30_000,
    ...changes,
  };
}

test('controls run first, then failures from earlier nights, then tests by weight until time runs out', async () => {
  const records = await night({ retries: [retry] });
  expect(records.slice(0, 2)).toMatchObject([
    { kind: 'control', command: 'run broken --time-limit 10' },
    { kind: 'regression', seed: 77, expects: 'f' },
  ]);
  expect(records).toHaveLength(20);
  const count = (command: string): number => records.filter((record) => record.command.startsWith(command)).length;
  expect(count('run b')).toBeGreaterThan(2 * count('run a'));
  expect(new Set(records.map(({ seed }) => seed)).size).toBe(20);
});

test('a test with an unknown verdict is retried once with the same seed', async () => {
  const records = await night({ run: async () => outcome({ verdict: 'unknown' }) });
  const [first, second, third] = records.filter(({ kind }) => kind === 'test');
  expect(second).toMatchObject({ command: first?.command, seed: first?.seed, isRepetition: true });
  expect(third).not.toHaveProperty('isRepetition');
});

test('a killed command gets three tries with one seed, and then the other tests get its time', async () => {
  const lost = outcome({ verdict: 'unknown', isCutOff: true, lostTo: 'SIGKILL' });
  const records = await night({ run: async ({ command }) => (command.startsWith('run a') ? lost : outcome({})) });
  expect(records.filter(({ command }) => command.startsWith('run a')).map(({ seed }) => seed)).toEqual([2, 2, 2]);
  expect(records).toHaveLength(20);
});

test('a second try that the time limit ends at its start is no failed command', async () => {
  const outcomes = [outcome({ verdict: 'unknown', isCutOff: true, lostTo: 'SIGKILL' })];
  const records = await night({
    suite: { ...suite, controls: [], timeLimitMs: 30_100 },
    run: async () => outcomes.shift() ?? outcome({ verdict: 'failed' }),
  });
  expect(records.map(({ isCutOff }) => isCutOff)).toEqual([true, true]);
});

test('a resumed nightly run does not repeat one-time steps', async () => {
  const records = await night();
  const continued = await night({ done: records.slice(0, 3) });
  expect(continued.filter(({ kind }) => kind === 'control')).toHaveLength(1);
});

test('nothing starts unless it fits in the time limit', async () => {
  expect(await night({ suite: { ...suite, timeLimitMs: 29_000 } })).toEqual([]);
});

test('the first failure of each kind is shrunk within the time limit, and controls are never shrunk', async () => {
  const shrunk: unknown[] = [];
  await night({
    run: async () => outcome({ verdict: 'invalid', fingerprint: 'f' }),
    shrink: async ({ kind }, leftMs) => void shrunk.push([kind, leftMs]),
  });
  expect(shrunk).toEqual([['test', 540_000]]);
});

test('bugs that earlier nights have tried again leave most of the time to the tests', async () => {
  const retries = Array.from({ length: 30 }, (_, at) => ({ ...retry, fingerprint: `f${at}`, isDue: false }));
  expect((await night({ retries })).filter(({ kind }) => kind === 'test')).toHaveLength(13);
});

test.each<[string, Partial<CommandOutcome>]>([
  ['spoiled', { verdict: 'unknown', spoiledBy: ['the machine stood still'] }],
  ['failed', { verdict: 'failed' }],
])('a %s command gets up to two more tries with its seed', async (_, changes) => {
  const seeds = async (times: number): Promise<readonly number[]> => {
    const outcomes = Array.from({ length: times }, () => outcome(changes));
    return (await night({ run: async () => outcomes.shift() ?? outcome({}) })).slice(0, 4).map(({ seed }) => seed);
  };
  expect([await seeds(1), await seeds(3)]).toEqual([
    [1, 1, 2, 3],
    [1, 1, 1, 2],
  ]);
});

test('a run that the deadline ends is cut off, unless it has a finding', async () => {
  const isCut = async (changes: Partial<CommandOutcome>): Promise<boolean | undefined> => {
    const short = { ...suite, controls: [], timeLimitMs: 30_000 };
    return (await night({ suite: short, run: async () => outcome(changes) }))[0]?.isCutOff;
  };
  expect([await isCut({ verdict: 'failed' }), await isCut({ verdict: 'invalid' })]).toEqual([true, undefined]);
});

test('a known failure is not shrunk', async () => {
  const shrunk: unknown[] = [];
  await night({
    suite: { ...suite, known: [{ fingerprint: 'old', ticket: '', until: null }] },
    run: async ({ command }) =>
      outcome({ verdict: 'invalid', fingerprint: command.startsWith('run a') ? 'old' : 'new' }),
    shrink: async ({ fingerprint }) => void shrunk.push(fingerprint),
  });
  expect(shrunk).toEqual(['new']);
});
