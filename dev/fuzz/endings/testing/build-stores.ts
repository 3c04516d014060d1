import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TinyStore, tinyStore } from '../../../../cli/testing/tiny-store.ts';

/** Builds the tiny store with and without a bug. The setting `build` of `tiny.yaml` and `quorums.yaml` chooses the program. */
export function buildStores(): TinyStore {
  const stores = tinyStore();
  stores.build('buggy', ['losesWritesInKill']);
  const path = stores.build('correct', [], 'settings: { build: buggy }');
  const plain = readFileSync(path, 'utf8').replace('./server', './{build}/server');
  const withQuorums = plain.replace('nodes: 1', 'quorums: 1/1/1').replace('{data}', '{data} {phase1} {classic}');
  writeFileSync(join(stores.folder, 'tiny.yaml'), plain);
  writeFileSync(join(stores.folder, 'quorums.yaml'), withQuorums);
  return stores;
}
