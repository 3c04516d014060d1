import { expect, test } from 'vitest';
import { upgradeMemory, upgradeTriggers } from './memory.ts';

test('a memory gets the tables that it lacks, and the causes of its places the names of today', () => {
  const place = { kind: 'call' };
  expect(upgradeMemory({ runs: 2, places: [{ place, causes: { flicker: 1, burst: 2, laggard: 4 } }] })).toEqual({
    runs: 2,
    hidesSecrets: true,
    cases: {},
    exchanges: [],
    places: [{ place, causes: { burst: 3, relay: 4 } }],
  });
});

test('a trigger loses the password of AUTH, and keeps the next request', () => {
  expect(upgradeTriggers('"AUTH ann open-sesame then GET"')).toBe('"AUTH then GET"');
});
