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

test('triggers of version 1 keep their findings and races, and lose their families and the password of AUTH', () => {
  const trigger = { family: 'partition', losesPower: false, hitsLeader: null, call: null, place: null };
  const race = { trigger: { ...trigger, family: 'threads:held' }, context: [], racing: ['put'] };
  const finding = { kind: 'lost', fingerprints: ['0a-network'] };
  const sentence = 'AUTH ann open-sesame then GET';
  const upgraded = upgradeTriggers({
    version: 1,
    findings: [{ ...finding, sentence, avoided: [{ trigger, context: [] }, race] }],
  });
  expect(upgraded).toEqual({
    version: 2,
    findings: [{ ...finding, sentence: 'AUTH then GET', avoided: [{ kind: 'race', racing: ['put'] }] }],
  });
  expect(upgradeTriggers(upgraded)).toBe(upgraded);
});
