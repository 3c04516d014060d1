import { expect, test } from 'vitest';
import type { Op } from '#checker';
import { judgeFinalCheck, workloadOf } from '#harness/judge';
import type { CommandEnd, System } from '#interfaces';
import { equalNodes } from '#nemesis';
import { type CheckedCluster, runFinalCheck, runFirstCheck } from './run-final-check.ts';

const written = [1, 2, 3];
const history = written.flatMap((value) =>
  (['invoke', 'ok'] as const).map(
    (type, half): Op => ({ index: 2 * value - 2 + half, process: 0, type, f: 'write', key: 'k', value, timeNs: value }),
  ),
);

/** `acknowledged`: the values in its history. `stored`: those in the store, which the check may change. */
type Check = (seen: Readonly<{ acknowledged: readonly number[]; stored: number[]; nowMs: number }>) => CommandEnd;

const ending = (code: number, lines: readonly string[]): CommandEnd => ({
  exit: { code },
  stdout: lines.join('\n'),
  stderr: '',
});
const listing = (lines: readonly string[]): CommandEnd => ending(Math.min(1, lines.length), lines);
const forLoss: Check = ({ acknowledged, stored }) =>
  listing(acknowledged.filter((value) => !stored.includes(value)).map((value) => `order ${value} is lost`));
const piped =
  (check: Check): Check =>
  (seen) => ({ ...check(seen), exit: { code: 0 } });

type Setting = Readonly<{ kept?: readonly number[]; plan?: Partial<CheckedCluster['plan']>; withinMs?: number }>;

/** The verdict of a run in which the store ends with the values `kept`, and the names of all calls. */
async function judged(check: Check, { kept = written, plan = {}, withinMs = 60_000 }: Setting = {}) {
  let nowMs = 0;
  const stored: number[] = [];
  const calls: string[] = [];
  const finalCheck: NonNullable<System['finalCheck']> = {
    workload: null,
    withinMs,
    run: async (_at, { ops, trial = 'final' }) => {
      calls.push(trial);
      const acknowledged = ops.flatMap(({ type, value }) => (type === 'ok' ? Number(value) : []));
      return { attempts: 1, waitedMs: 0, last: check({ acknowledged, stored, nowMs }), output: 'log' };
    },
  };
  const nodes = ['n1'];
  const clock = { wallMs: () => 0, nowNs: () => nowMs * 1e6, sleep: async (ms: number) => void (nowMs += ms) };
  const parts: CheckedCluster = {
    plan: { nodes, ...plan },
    cluster: {
      ...equalNodes(nodes),
      clock,
      addressOf: (node) => ({ node, client: { host: '', port: 0 }, adminPort: null }),
    },
    directory: '',
    signal: new AbortController().signal,
  };
  const first = await runFirstCheck(finalCheck, parts);
  stored.push(...kept);
  const workload = workloadOf({ workload: 'register' });
  const seen = await runFinalCheck(finalCheck, { ...parts, workload, ops: history, isReady: true, first });
  const [named] = judgeFinalCheck(seen, { ops: history, nodes });
  return { ...named, calls };
}

test.each<readonly [string, Check]>([
  ['an invented operation', forLoss],
  [
    'marked as failed',
    ({ acknowledged, stored }) => listing(stored.every((one) => acknowledged.includes(one)) ? [] : ['a stranger']),
  ],
  ['lost data', ({ acknowledged, stored }) => listing(acknowledged.length > stored.length + 2 ? ['too few'] : [])],
  ['an empty store', ({ stored }) => listing(stored.length === 0 ? ['no orders'] : [])],
])('a check can fail if it notices: %s', async (words, check) => {
  expect(await judged(check)).toMatchObject({
    noticesSabotage: true,
    verdict: { kind: 'valid', evidence: expect.arrayContaining([expect.stringContaining(words)]) },
  });
});

test.each<readonly [string, Check]>([
  ['is silent', () => ending(0, [])],
  ['only counts', ({ acknowledged }) => ending(0, [`checked ${acknowledged.length} orders`])],
  ['only wants two successes', ({ acknowledged: { length } }) => listing(length === 1 ? ['too few orders'] : [])],
  ['only wants a history', ({ acknowledged }) => listing(acknowledged.length === 0 ? ['no orders'] : [])],
])('a check that %s passes, but has never been seen to fail', async (_how, check) => {
  expect(await judged(check)).toMatchObject({ noticesSabotage: false, verdict: { kind: 'valid' } });
});

test.each<readonly [string, Check]>([
  ['fails before the first operation', () => ending(1, ['SHOP_URL is not set'])],
  ['loses its status', piped(forLoss)],
  ['names an operation after status 0', () => ending(0, ['op 0: order 1 is lost'])],
])('a check that %s complains, and accuses nobody', async (_how, check) => {
  expect((await judged(check, { kept: [1] })).verdict).toMatchObject({ kind: 'unknown', code: 'complains' });
});

test('a loss counts although the check dislikes an empty history', async () => {
  const check: Check = (seen) => (seen.acknowledged.length === 0 ? ending(1, ['no orders']) : forLoss(seen));
  expect((await judged(check, { kept: [] })).verdict).toMatchObject({ kind: 'invalid' });
});

test('a check whose status works may print notes, also in a run without sabotage', async () => {
  const check: Check = (seen) =>
    seen.stored.length === 0 || forLoss(seen).stdout !== '' ? forLoss(seen) : ending(0, ['all is shipped']);
  expect((await judged(check, { plan: { sabotagesCheck: false } })).verdict).toMatchObject({ kind: 'valid' });
});

test.each([
  ['invalid', Number.POSITIVE_INFINITY],
  ['valid', 60_500],
])('the verdict is %s if the check fails from 50 s until %d ms', async (kind, untilMs) => {
  const check: Check = ({ nowMs }) => listing(nowMs > 50_000 && nowMs < untilMs ? ['order 1 was shipped twice'] : []);
  expect((await judged(check)).verdict).toMatchObject({ kind });
});

test.each([
  [60_000, { kind: 'unknown', reasonId: 'singleUseCheck' }],
  [0, { kind: 'valid' }],
])('a check that drains the store, with a deadline of %d ms, gives %j', async (withinMs, verdict) => {
  const check: Check = (seen) => forLoss({ ...seen, stored: seen.stored.splice(0) });
  expect((await judged(check, { withinMs })).verdict).toMatchObject(verdict);
});

test.each([
  [{ plan: { isEdited: true } }, ['first', 'final', 'again', 'deadline-1']],
  [{ plan: { sabotagesCheck: false }, withinMs: 0 }, ['first', 'final']],
])('a run with %j makes the calls %j', async (setting, calls) => {
  expect((await judged(forLoss, setting)).calls).toEqual(calls);
});

test('a script that has only the status of its second check does not pass the lines of the first', async () => {
  const both: Check = (seen) => {
    const hasStranger = seen.stored.some((one) => !seen.acknowledged.includes(one));
    return ending(Number(hasStranger), [forLoss(seen).stdout]);
  };
  expect((await judged(both, { kept: [3] })).verdict).toMatchObject({ kind: 'unknown', code: 'complains' });
  expect((await judged(both)).verdict).toMatchObject({ kind: 'valid' });
});
