import { expect, test } from 'vitest';
import { checkInWorker, type Op } from '#checker';
import { seededRng } from '#foundation';
import { runSelfTests } from './self-tests.ts';
import { workloadOf } from './workloads.ts';

const limits = { timeLimitMs: 20_000, signal: new AbortController().signal };

/** Writes 1 to 4 to each key in turn, and reads each value back. */
function history(keys: readonly string[]): readonly Op[] {
  const operations = keys.flatMap((key) =>
    [1, 2, 3, 4].flatMap((value) => [{ key, f: 'write', value } as const, { key, f: 'read', value } as const]),
  );
  return operations.flatMap((operation, place) =>
    (['invoke', 'ok'] as const).map((type, half): Op => {
      const index = 2 * place + half;
      const value = type === 'invoke' && operation.f === 'read' ? null : operation.value;
      return { ...operation, value, index, process: 0, type, timeNs: index };
    }),
  );
}

test('a checker that skips some keys misses the planted violations', async () => {
  const workload = workloadOf({ workload: 'register' });
  const ops = history(['r0', 'r1', 'r2', 'r3', 'r4']);
  const outcomes = async (judged: (key: Op['key'], keys: readonly Op['key'][]) => boolean): Promise<Set<string>> => {
    const check: typeof workload.check = (given) => {
      const keys = [...new Set(given.map(({ key }) => key))];
      return checkInWorker(
        given.filter(({ key }) => judged(key, keys)),
        { nilReads: 'value', model: 'register', ...limits },
      );
    };
    const rng = seededRng(1);
    const facts = await runSelfTests(ops, { workload: { ...workload, check }, rng, limits });
    return new Set(facts.map(({ outcome }) => outcome));
  };
  expect(await outcomes(() => true)).toEqual(new Set(['convicted']));
  expect(await outcomes((key, keys) => key === keys[0])).toContain('not-convicted');
  expect(await outcomes((key, keys) => key === keys.at(-1))).toContain('not-convicted');
});
