import { expect, test } from 'vitest';
import type { Op, OpType } from '#checker';
import { seededRng } from '#foundation';
import { judgeHistory, workloadOf } from '#harness/judge';
import { runSelfTests } from '#harness/judge/testing';
import type { WorkloadDefinition } from '#interfaces';

const limits = { timeLimitMs: 20_000, signal: new AbortController().signal };

/** A ticket must never be issued twice. */
const tickets: WorkloadDefinition = {
  next: () => ({ f: 'ticket' }),
  final: [{ f: 'last' }],
  check: (history) => {
    const given = history.filter(({ f, type }) => f === 'ticket' && type === 'ok').map(({ value }) => value);
    return given.length === new Set(given).size ? [] : ['a ticket was given out twice'];
  },
  plant: (history) => history.map((op) => (op.type === 'ok' ? { ...op, value: 1 } : op)),
};

const history = (...answers: readonly number[]): readonly Op[] =>
  answers.flatMap((value, ticket) =>
    (['invoke', 'ok'] satisfies OpType[]).map((type, place) => {
      const index = ticket * 2 + place;
      return { index, process: 0, type, f: 'ticket', value: type === 'ok' ? value : null, timeNs: index };
    }),
  );

const workload = workloadOf({ workload: 'tickets' }, { tickets });

test('a custom check function checks the history, and a planted violation verifies that it works', async () => {
  expect((await judgeHistory(history(1, 2), workload, limits)).kind).toBe('valid');
  expect(await judgeHistory(history(1, 1), workload, limits)).toMatchObject({
    kind: 'invalid',
    evidence: ['a ticket was given out twice'],
  });
  const facts = await runSelfTests(history(1, 2), { workload, rng: seededRng(1), limits });
  expect(facts.map(({ outcome }) => outcome)).toEqual(['convicted']);
});

test('a custom check without a planted violation skips its self-test, and a built-in model tests itself', async () => {
  const { plant: _, ...unproved } = tickets;
  const [fact] = await runSelfTests(history(1, 2), {
    workload: workloadOf({ workload: 'tickets' }, { tickets: unproved }),
    rng: seededRng(1),
    limits,
  });
  expect(fact).toMatchObject({ outcome: 'skipped', reason: 'the definition has no "plant"' });
  const ofSet = workloadOf(
    { workload: 'mine' },
    { mine: { next: (value) => ({ f: 'add', value }), check: 'set-full' } },
  );
  expect(Object.keys(ofSet.plantings)).toEqual(['lost element']);
});

test('the final operations go through every node', () => {
  expect(workload.finalReadCount([], ['n1', 'n2'])).toBe(2);
});

test.each<[object, string | RegExp]>([
  [{ check: () => true }, '"check" of the workload tickets returned true, but must return a list'],
  [{ check: () => undefined }, 'returned undefined'],
  [{ check: () => [false] }, 'returned [false]'],
  [{ check: () => Promise.reject(new Error('a\nb')) }, /threw "a b" at custom-workload.test.ts:\d+, but/],
  [{ plant: () => undefined }, '"plant" of the workload tickets returned undefined'],
  [{ plant: async () => null }, 'returned a promise'],
  [{ final: ['last'] }, '"final" of the workload tickets is ["last"]'],
])('a mistake in a workload is wrong usage: %#', async (changes, words) => {
  const judged = async (): Promise<unknown> => {
    const mistaken = workloadOf({ workload: 'tickets' }, { tickets: { ...tickets, ...changes } });
    return runSelfTests(history(1, 2), { workload: mistaken, rng: seededRng(1), limits });
  };
  await expect(judged()).rejects.toThrow(words);
  await expect(judged()).rejects.toMatchObject({ code: 'USAGE' });
});
