import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { loadDefinition, storedWorkloads } from './load-definition.ts';

test.each([
  ['ownWorkloads: { ids }', 'unknown key "ownWorkloads"'],
  ['customWorkloads: { ids }, start: "togther"', 'did you mean "together"?'],
])('a module with %s starts no node, but a stored run gets its workloads', async (keys, error) => {
  const path = join(testFolder('ballotproof-module-'), 'ids.mjs');
  const clients = 'process: () => "ids", ready: async () => true, workloads: { ids: () => ({}) }';
  writeFileSync(
    path,
    `const ids = { next: () => ({ f: 'id' }), check: () => [] };\nexport default { ${clients}, ${keys} };`,
  );
  await expect(loadDefinition(path)).rejects.toThrow(error);
  expect(Object.keys(await storedWorkloads(path))).toEqual(['ids']);
});
