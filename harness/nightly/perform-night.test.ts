import { expect, test } from 'vitest';
import { bugsOfNight } from './classify.ts';
import { newSearch } from './commit-search/commit-search.ts';
import { emptyLedger, type Ledger } from './ledger/bug.ts';
import type { NightRecord } from './night.ts';
import { type NightPerformance, performNight } from './perform-night.ts';
import type { CommandOutcome } from './subcommand/run-command.ts';
import type { Suite } from './suite.ts';
import { file, last, needs } from './testing/made-nights.ts';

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

/** So many open bugs of another build, each with its test file. */
function ledgerWith(count: number): Ledger {
  const records = Array.from({ length: count }, (_, at) => {
    const own = `f${at}-power`;
    const test = { ...file, hash: `h${at}`, symptom: `f${at}`, isShrunk: true };
    return needs('power', { command: 'run a --time-limit 10', fingerprint: own, names: { own, aliases: [] }, test });
  });
  return { bugs: last(['a', records]).bugs ?? [], passedRuns: {} };
}

/** Performs a night in which each test takes 30 seconds. A retest, an explanation and a search take all their time. */
async function night(changes: Partial<NightPerformance> = {}, ledger = emptyLedger): Promise<readonly NightRecord[]> {
  let nowMs = 0;
  let seed = 0;
  const records = [...(changes.done ?? [])];
  await performNight({
    suite,
    done: [],
    hasTests: true,
    hasRun: () => false,
    soFar: () => bugsOfNight({ suite, records, ledger, startedAt: '' }),
    testPath: ({ id }) => id,
    pause: async (delayMs) => void (nowMs += delayMs),
    nowMs: () => nowMs,
    newSeed: () => (seed += 1),
    record: (record) => void records.push(record),
    search: async (_, timeLimitMs) => {
      nowMs += timeLimitMs;
      return { test: '', state: newSearch('a') };
    },
    signal: never,
    ...changes,
    shrink: async (run, request) => {
      nowMs += request.timeLimitMs;
      return changes.shrink?.(run, request) ?? { isDone: false };
    },
    run: async (request) => {
      const tookMs = request.retests === undefined ? 30_000 : request.timeLimitMs;
      nowMs += tookMs;
      return changes.run?.(request) ?? outcome({ tookMs, ...(request.retests && { verdict: 'unknown' }) });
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
    systems: [{ name: 'kv', commit: 'b' }],
    ...changes,
  };
}

test('controls run first, then the tests by weight until time runs out', async () => {
  const records = await night();
  expect(records[0]).toMatchObject({ kind: 'control', command: 'run broken --time-limit 10' });
  expect(records).toHaveLength(20);
  const count = (command: string): number => records.filter((record) => record.command.startsWith(command)).length;
  expect(count('run b')).toBeGreaterThan(2 * count('run a'));
  expect(new Set(records.map(({ seed }) => seed)).size).toBe(20);
});

test.each([[['hunt a', 'hunt b', 'hunt c', 'run d --time-limit 10']], [['hunt a --time-limit 9m', 'run b', 'run c']]])(
  'hunts leave time for the first turn of each test: %s',
  async (commands) => {
    // An interrupted command ends 20 seconds later.
    let nowMs = 0;
    const turns = new Map<string, number>();
    const tests = commands.map((command) => ({ command, weight: 1 }));
    await night({
      suite: { ...suite, controls: [], tests },
      nowMs: () => nowMs,
      run: async ({ command, timeLimitMs }) => {
        const tookMs = Math.min(timeLimitMs + 20_000, command.startsWith('run') ? 30_000 : 545_000);
        if (!turns.has(command)) turns.set(command, tookMs);
        nowMs += tookMs;
        return outcome({ tookMs });
      },
    });
    const isEnough = (command: string): boolean =>
      (turns.get(command) ?? 0) >= (command.startsWith('run') ? 30_000 : 120_000);
    expect(commands.filter(isEnough)).toEqual(commands);
  },
);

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
    shrink: async ({ command }, { timeLimitMs }) => ({ isDone: shrunk.push([command, timeLimitMs]) > 0 }),
  });
  expect(shrunk).toEqual([['run a --time-limit 10', 100_000]]);
});

test('open bugs come after the first tests, get a third of each night, and take turns over the nights', async () => {
  let ledger = ledgerWith(4);
  const turns = new Set<string>();
  for (let count = 0; count < 5; count++) {
    const records = await night({}, ledger);
    const own = records.filter(({ kind }) => kind === 'regression' || kind === 'work');
    expect(records.indexOf(own[0] as NightRecord)).toBe(3);
    expect(own.reduce((sum, { tookMs }) => sum + tookMs, 0)).toSatisfy((ms) => ms > 150_000 && ms <= 200_000);
    expect(own.filter(({ isCutOff }) => isCutOff)).toEqual([]);
    for (const { retests, command } of own) turns.add(retests ?? command);
    ledger = bugsOfNight({ suite, records, ledger, startedAt: '' });
  }
  expect([...turns].filter((turn) => turn.startsWith('h'))).toHaveLength(4);
  expect([...turns].filter((turn) => turn.startsWith('search'))).not.toEqual([]);
});

test('a search that stops before its turn ends, because no further run fits, gets the next turn too', async () => {
  let [nowMs, turns] = [0, 0];
  const search: NightPerformance['search'] = async (_, timeLimitMs) => {
    [nowMs, turns] = [nowMs + 0.7 * timeLimitMs, turns + 1];
    return { test: 'h0', state: newSearch('a') };
  };
  const run: NightPerformance['run'] = async ({ retests }) => {
    nowMs += retests === undefined ? 30_000 : 0;
    return outcome({ tookMs: 30_000 });
  };
  await night({ search, run, nowMs: () => nowMs }, ledgerWith(1));
  expect(turns).toBeGreaterThan(1);
});

test('many new bugs leave a third of the night to the tests, and their experiments know the other open bugs', async () => {
  const others: (readonly string[])[] = [];
  const records = await night(
    {
      run: async ({ seed, retests }) =>
        outcome(retests ? { tookMs: 1 } : { verdict: 'invalid', fingerprint: `g${seed}` }),
      shrink: async (_, request) => ({ isDone: others.push(request.others) > 0 }),
    },
    ledgerWith(1),
  );
  expect(records.filter(({ kind }) => kind === 'test').length).toBeGreaterThanOrEqual(5);
  expect(others[0]).toEqual(['f0-power']);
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
    shrink: async ({ fingerprint }) => ({ isDone: shrunk.push(fingerprint) > 0 }),
  });
  expect(shrunk).toEqual(['new']);
});
