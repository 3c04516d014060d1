import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { paxosRules } from '#nemesis';
import { temporaryDirectory } from '../temporary-directory.ts';
import { type BrokenStore, brokenStores } from './broken-stores.ts';
import { parseRulesOptions, rulesSummary } from './rules-benchmark.ts';
import { keepWitness, writeStore } from './store-files.ts';

const [first] = brokenStores as readonly [BrokenStore];

test.each(brokenStores)('$name breaks a listed rule, fits its example and has no claims', (store) => {
  using directory = temporaryDirectory();
  expect(paxosRules.map(({ id }) => id)).toContain(store.rule);
  expect(parseRulesOptions([store.name]).stores).toEqual([store]);
  expect(readFileSync(writeStore(store, directory.path), 'utf8')).not.toMatch(/^claims/m);
  const source = readFileSync(join(directory.path, store.store, 'server.py'), 'utf8');
  for (const [, replacement] of store.patches) expect(source).toContain(replacement);
});

test.each([
  ['absent', 'there is no broken store "absent"'],
  ['--seed x', 'seed'],
  ['--witnesses --keep-witnesses', 'cannot be combined'],
])('%s is refused', (words, message) => {
  expect(() => parseRulesOptions(words.split(' '))).toThrow(message);
});

test('nine certificates in ten have to convict, and every witness', () => {
  const results = Array.from({ length: 10 }, (_, place) => ({ store: first, isConvicted: place > 0, cpuMs: 1000 }));
  expect(rulesSummary(results, { runsWitnesses: false })).toEqual({
    lines: [`batch 1: convicted 9 of 10, in 10 CPU seconds; missed ${first.name}`],
    isEnough: true,
  });
  expect(rulesSummary(results.slice(0, 9), { runsWitnesses: false }).isEnough).toBe(false);
  expect(rulesSummary(results, { runsWitnesses: true }).isEnough).toBe(false);
});

test('a kept witness names the example in place of the temporary store', () => {
  using directory = temporaryDirectory();
  const file = join(directory.path, 'scene.yaml');
  writeFileSync(file, 'system: gone.yaml\nscene: []\n');
  keepWitness(first, file, file);
  const [, system = 'absent'] = /^system: (.*)\nscene/.exec(readFileSync(file, 'utf8')) ?? [];
  expect(existsSync(join(directory.path, system))).toBe(true);
});
