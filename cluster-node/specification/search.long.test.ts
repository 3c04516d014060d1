import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { analyzeModules, fileSourceResolver, newIdGenerator, parse } from '@informalsystems/quint';
import { expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { parseSetting } from '#quorums';
import { search } from './search.ts';

/** The same for safe and unsafe sizes. */
const budget = { seed: 1, samples: 300 };

test.each(['5/3/3/3', '4/2/2'])('the search finds two chosen values for %s', (sizes) => {
  const setting = parseSetting(sizes);
  const votes = search(setting, budget).steps?.filter(({ name }) => name === 'phase2b') ?? [];
  const tallies = [...Map.groupBy(votes, ({ round, value }) => `${round} ${value}`).values()];
  // In both settings, classic and fast quorums have the same size.
  const chosen = tallies.filter((tally) => new Set(tally.map(({ node }) => node)).size >= setting.classic);
  expect(new Set(chosen.map(([vote]) => vote?.value))).toEqual(new Set(['x', 'y']));
});

test.each(['5/3/3/4', '5/5/3/3', '4/3/2', '4/2/3'])('the same search finds none for %s', (sizes) => {
  expect(search(parseSetting(sizes), budget)).toEqual({ samples: budget.samples, steps: null });
});

test.each([
  ['PICK forgets the silent acceptors', '5/3/3/4', '.size() + silent >=', '.size() >='],
  ['PICK ignores a single reported value', '4/3/2', 'if (values.size() == 1) values', 'if (values.size() == 1) Set()'],
])('it finds two chosen values for safe sizes if %s', (_, sizes, right, wrong) => {
  const directory = testFolder('ballotproof-specification-');
  for (const file of ['paxos.qnt', 'search.qnt'])
    writeFileSync(join(directory, file), readFileSync(join(import.meta.dirname, file), 'utf8').replace(right, wrong));
  expect(search(parseSetting(sizes), budget, directory).steps).not.toBeNull();
});

test("all modules pass Quint's checks of types and effects", () => {
  const code = ['search', 'replicas', 'recorded'].map(
    (name) => `module uses_${name} { import ${name}.* from "./${name}" }`,
  );
  const path = fileSourceResolver().lookupPath(import.meta.dirname, 'all.qnt');
  const { modules, table, errors } = parse(newIdGenerator(), path.toSourceName(), path, code.join('\n'));
  expect(modules.map(({ name }) => name)).toContain('paxos');
  expect([...errors, ...analyzeModules(table, modules)[0]].map(({ message }) => message)).toEqual([]);
});
