import { expect, test } from 'vitest';
import { mutantNamed } from '#cluster-node';
import type { SimViolation } from '../scenario/index.ts';
import type { Conviction } from './conviction.ts';
import { type MutantReport, mutantReport, mutantText } from './mutant-report.ts';
import type { TriedMutant } from './try-mutants.ts';

const conviction: Conviction = { seed: 3, judge: 'agreement', message: 'two values', events: 77 };
const seen: Conviction = { ...conviction, judge: 'linearizability' };
const violation: SimViolation = { judge: 'stall', fingerprint: '', message: 'no progress', atEvent: 9, atMs: 1 };

function tried(name: string, seeds: number, byEverybody: Conviction | null): TriedMutant {
  return {
    mutant: mutantNamed(name),
    directed: { byEverybody: conviction, byClients: seen, control: null },
    swarm: {
      byEverybody: { seeds, conviction: byEverybody },
      byClients: { seeds: 40, conviction: null },
      control: { seeds: 50, violation: null },
    },
    shrunk: { operations: 2, faults: 1, messages: 3, isMinimal: true },
  };
}

function reportOf(done: readonly TriedMutant[], wanted: number = done.length): MutantReport {
  return mutantReport(done, { wanted, durationMs: 1_000 });
}

test('the verdict is valid if every mutant is caught and the correct protocol passes', () => {
  const report = reportOf([tried('amnesia', 2, conviction), tried('no-k2a', 8, conviction)]);
  expect(report).toMatchObject({ verdict: 'valid', survived: [], accused: [] });
  expect(mutantText(report)).toContain('All 2 mutants were caught.');
});

test('a mutant that survives the random scenarios is listed, even if its directed scenario catches it', () => {
  const report = reportOf([tried('amnesia', 2, conviction), tried('no-k2a', 5_000, null)]);
  expect(report).toMatchObject({ verdict: 'invalid', survived: ['no-k2a'] });
  expect(mutantText(report)).toContain('1 of 2 mutants survived: no-k2a.');
});

test('a mutant that its directed scenario does not catch has survived', () => {
  const missed = { byEverybody: null, byClients: null, control: null };
  const report = reportOf([{ ...tried('amnesia', 2, conviction), directed: missed }]);
  expect(report).toMatchObject({ verdict: 'invalid', survived: ['amnesia'] });
});

test.each([
  ['in the directed scenario, stall: no progress', { directed: violation, swarm: null }],
  ['with seed 12, stall: no progress', { directed: null, swarm: { ...violation, seed: 12 } }],
])('the report shows a failure of the correct protocol %s', (sentence, accusation) => {
  const innocent = tried('amnesia', 2, conviction);
  const report = reportOf([
    {
      ...innocent,
      directed: { byEverybody: conviction, byClients: seen, control: accusation.directed },
      swarm: {
        byEverybody: { seeds: 2, conviction },
        byClients: { seeds: 2, conviction: seen },
        control: { seeds: 12, violation: accusation.swarm },
      },
    },
  ]);
  expect(report).toMatchObject({ verdict: 'invalid', survived: [], accused: ['amnesia'] });
  expect(mutantText(report)).toContain(sentence);
});

test('an interrupted run is unknown, unless a mutant has survived', () => {
  const report = reportOf([tried('amnesia', 2, conviction)], 2);
  expect(report).toMatchObject({ verdict: 'unknown', wanted: 2, survived: [] });
  expect(mutantText(report)).toContain('Interrupted: only 1 of 2 mutants were tried.');
  expect(mutantText(report)).toContain('All 1 mutants tried were caught.');
  expect(reportOf([tried('no-k2a', 5_000, null)], 2).verdict).toBe('invalid');
});

test('the median includes survivors, as infinitely many seeds', () => {
  const seeds = [4, 1, 9].map((count) => tried('amnesia', count, conviction));
  expect(reportOf(seeds).medianSeeds).toBe(4);
  expect(reportOf([...seeds, tried('no-k2a', 2, null), tried('no-k2a', 2, null)]).medianSeeds).toBe(9);
  expect(reportOf([tried('no-k2a', 2, null)]).medianSeeds).toBeNull();
});

test('mutants caught by client histories alone are counted, in either trial', () => {
  const unseen = { byEverybody: conviction, byClients: null, control: null };
  const report = reportOf([tried('amnesia', 2, conviction), { ...tried('no-k2a', 2, conviction), directed: unseen }]);
  expect(mutantText(report)).toContain('Caught by client histories alone: 1; missed: no-k2a.');
  expect(report.verdict).toBe('valid');
});

test('the table shows the size of the reduced scenario, and whether it is minimal', () => {
  const small = tried('amnesia', 2, conviction);
  const cut: TriedMutant = { ...small, shrunk: { operations: 9, faults: 0, messages: 11, isMinimal: false } };
  const text = mutantText(reportOf([small, cut, { ...small, shrunk: null }]));
  expect(text.match(/ [\d+…]+$/gm)).toEqual([' 2+1+3', ' 9+0+11…', ' 40', ' 40', ' 40']); // the second table ends with seeds
});

test('bugs that the node cannot have are listed with the reason', () => {
  const { notInTheNode } = reportOf([]);
  expect(notInTheNode.map(({ number }) => number)).toEqual([32, 43, 51, 53, 61]);
});
