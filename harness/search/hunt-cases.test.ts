import { expect, test } from 'vitest';
import type { VerdictKind } from '#checker';
import { huntCases } from './hunt-cases.ts';
import type { HuntAttempt, HuntSearch } from './search.ts';

/** `family`: the seed that it was drawn from; `depth`: how often it was varied. */
type Case = Readonly<{ family: number; depth: number }>;

function standIn(outcome: (one: Case) => Partial<HuntAttempt> | null): HuntSearch<Case> & Readonly<{ ran: Case[] }> {
  const ran: Case[] = [];
  const usual = {
    verdict: 'valid',
    sentence: '',
    fingerprint: null,
    directory: null,
    tookMs: 1,
    reached: ['up'],
  } as const;
  return {
    ran,
    draw: (seed) => ({ family: seed, depth: 0 }),
    vary: ({ family, depth }) => ({ family, depth: depth + 1 }),
    run: async (one) => {
      ran.push(one);
      const ended = outcome(one);
      return ended === null ? null : { ...usual, ...ended };
    },
  };
}

test('without new situations it draws consecutive seeds, and stops at the first violation', async () => {
  const search = standIn(({ family }) => (family >= 13 ? { verdict: 'invalid' } : {}));
  const hunted = await huntCases(search, { firstSeed: 10 });
  expect(search.ran).toEqual([10, 11, 12, 13].map((family) => ({ family, depth: 0 })));
  expect(hunted).toMatchObject({ verdict: 'invalid', failure: { number: 4 }, counts: { valid: 3, invalid: 1 } });
});

test('if it continues, it reports the first violation and varies none', async () => {
  const search = standIn(({ family }) => (family % 2 === 0 ? { verdict: 'invalid', reached: [`${family}`] } : {}));
  const hunted = await huntCases(search, { firstSeed: 1, runsMax: 6, continues: () => true });
  expect(search.ran).toEqual([1, 2, 3, 4, 5, 6].map((family) => ({ family, depth: 0 })));
  expect(hunted).toMatchObject({ verdict: 'invalid', failure: { number: 2 }, counts: { valid: 3, invalid: 3 } });
});

test('it follows new situations to a violation that no drawn case has', async () => {
  const search = standIn(({ family, depth }) =>
    family === 3 ? { verdict: depth === 4 ? 'invalid' : 'valid', reached: [`depth ${depth}`] } : {},
  );
  const { failure } = await huntCases(search, { firstSeed: 1, runsMax: 12 });
  expect(failure?.one).toEqual({ family: 3, depth: 4 });
  expect(search.ran.filter(({ family, depth }) => family !== 3 && depth > 0)).toEqual([]);
});

test('half of the runs are drawn even if every run is new', async () => {
  let count = 0;
  const search = standIn(() => ({ reached: ['a', 'b', 'c', 'd'].map((name) => `${name}${count++}`) }));
  await huntCases(search, { firstSeed: 1, runsMax: 40 });
  expect(search.ran.filter(({ depth }) => depth === 0)).toHaveLength(21);
});

test.each<[readonly VerdictKind[], VerdictKind]>([
  [[], 'unknown'],
  [['unknown', 'unknown'], 'unknown'],
  [['unknown', 'valid', 'unknown'], 'unknown'],
  [['unknown', 'valid'], 'valid'],
  [['unknown', 'unknown', 'invalid'], 'invalid'],
])('a hunt that is interrupted after the runs %j is %s', async (verdicts, expected) => {
  const search = standIn(({ family }) => (verdicts[family] === undefined ? null : { verdict: verdicts[family] }));
  expect((await huntCases(search, { firstSeed: 0 })).verdict).toBe(expected);
});

test('with several runs at once, the order in which they end changes nothing', async () => {
  const hunt = async (turnsOf: (one: Case) => number) => {
    const search = standIn(({ family, depth }) => ({ reached: [`${family % 5} ${depth % 3}`] }));
    const run: HuntSearch<Case>['run'] = async (one, place) => {
      for (let turn = 0; turn < turnsOf(one); turn++) await Promise.resolve();
      return search.run(one, place);
    };
    const runs: unknown[] = [];
    await huntCases({ ...search, run }, { firstSeed: 1, runsMax: 30, atOnce: 4, onEnd: (ended) => runs.push(ended) });
    return { runs, order: search.ran };
  };
  const one = await hunt(({ family }) => family);
  const other = await hunt(({ family }) => 50 - family);
  expect(one.order).not.toEqual(other.order);
  expect(one.runs).toHaveLength(30);
  expect(one.runs).toEqual(other.runs);
});
