import { expect, test } from 'vitest';
import { raceSort } from '#nemesis';
import type { ThreadStack } from '#simulator';
import { kindAliases, sortAliases } from './fingerprints.ts';

const withoutRole = (kind: string): string => kind;

test('a kind that has never changed has no alias', () => {
  const report = { message: 'no disk', kindOf: (message: string) => `crash ${message}`, plainKind: 'crash no disk' };
  expect(kindAliases({ kind: 'crash no disk', report }, ['n1'], withoutRole)).toEqual([]);
});

test('only a deadlock of monitors was once called stuck', () => {
  const aliasesWith = (waitsFor: string): readonly string[] =>
    kindAliases({ kind: 'deadlock in put', threads: [{ waitsFor } as ThreadStack] }, ['n1'], withoutRole);
  expect([aliasesWith('a monitor'), aliasesWith('a lock')]).toEqual([['stuck'], []]);
});

test('a race has the sort of stalls only in a run without other faults', () => {
  expect(sortAliases(raceSort, { hasOnlyStalls: true })).toEqual(['network']);
  expect(sortAliases(raceSort, { hasOnlyStalls: false })).toEqual([]);
  expect(sortAliases('power', { hasOnlyStalls: true })).toEqual([]);
});
