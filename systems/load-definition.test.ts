import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { loadDefinition, storedWorkloads } from './load-definition.ts';

function moduleWith(keys: string): string {
  const path = join(testFolder('ballotproof-module-'), 'ids.mjs');
  const clients = 'process: () => "ids", ready: async () => true, workloads: { ids: () => ({}) }';
  writeFileSync(
    path,
    `const ids = { next: () => ({ f: 'id' }), check: () => [] };\nexport default { ${clients}, ${keys} };`,
  );
  return path;
}

test('a module with a mistake starts no node, but a stored run gets its workloads', async () => {
  const path = moduleWith('customWorkloads: { ids }, start: "togther"');
  await expect(loadDefinition(path)).rejects.toThrow('did you mean "together"?');
  expect(Object.keys(await storedWorkloads(path))).toEqual(['ids']);
});

test("the module of a stored run gets today's keys, so that run can be checked and replayed", async () => {
  const path = moduleWith('ownWorkloads: { ids }');
  expect(Object.keys(await storedWorkloads(path))).toEqual(['ids']);
  expect(Object.keys((await loadDefinition(path)).definition.customWorkloads ?? {})).toEqual(['ids']);
});
