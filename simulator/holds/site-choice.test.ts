import { expect, test } from 'vitest';
import { seededRng } from '#foundation';
import { SiteChoice, syncTraits } from './site-choice.ts';
import { type HoldLimits, SITE } from './site-list.ts';

const everyTrait = Object.values(SITE).reduce<number>((all, bit) => all | bit, 0);

test.each<readonly [HoldLimits, readonly number[]]>([
  [{}, [1, 2]],
  [{ only: ['put'] }, [1, 2]],
  [{ only: ['get'] }, []],
  [{ only: ['Store::put@new:2'] }, [2]],
  [{ only: ['Store::put@old:2'] }, [1, 2]],
  [{ without: ['get'] }, [1, 2]],
  [{ only: ['put'], without: ['Store::put'] }, []],
])('%j chooses the sites %j of Store::put in the build "new"', (limits, chosen) => {
  expect([1, 2].filter(new SiteChoice(limits, seededRng(1)).inFunction('Store::put', 'new'))).toEqual(chosen);
});

test('runs differ in their kinds of site, and each has the locks', () => {
  const drawn = new Set(Array.from({ length: 100 }, (_, seed) => new SiteChoice({}, seededRng(seed)).traits));
  expect(drawn.size).toBeGreaterThan(1);
  expect([...drawn].reduce((all, traits) => all | traits)).toBe(everyTrait);
  for (const traits of drawn) expect(traits & syncTraits).toBe(syncTraits);
});

test('a named function has every kind of site', () => {
  for (let seed = 0; seed < 20; seed++)
    expect(new SiteChoice({ only: ['put'] }, seededRng(seed)).traits & everyTrait).toBe(everyTrait);
});

test('a name that fits no function is missing, also beside one that fits', () => {
  const choice = new SiteChoice({ only: ['put', 'get', 'flsh'], without: ['get'] }, seededRng(1));
  for (const name of ['Store::put', 'get', 'flush']) choice.inFunction(name, 'new');
  expect([...choice.missing]).toEqual(['flsh']);
});
