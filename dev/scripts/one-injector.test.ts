import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const root = join(import.meta.dirname, '../..');
const folders = 'api,cli,cluster-node,definitions,harness,nemesis,rollout,simulator,systems,workloads';
const sources = globSync(`{${folders}}/**/*.ts`, { cwd: root, exclude: ['**/*.test.ts', '**/testing/**'] }).map(
  (path) => ({ path, text: readFileSync(join(root, path), 'utf8').replaceAll(/^\s*(\/?\*|\/\/).*/gm, '') }),
);

/** A use of the methods of an injector, or of the injector of a cluster. `FaultActions` has an `inject` too. */
const injection = /(?<!actions)\.(inject|healAll)[(.]|[cC]luster\.faults\b|\bfaults\b[^{}\n]*\} = [\w.#]*[cC]luster\b/;
const blow = /\b(node|member)\.(kill|erase|signal)\(/;

function filesWith(pattern: RegExp, apartFrom: RegExp): readonly string[] {
  return sources.flatMap(({ path, text }) => (pattern.test(text) && !apartFrom.test(path) ? path : [])).toSorted();
}

test('only FaultActions calls the injector, so the history has every fault', () => {
  // These implement an injector, or wrap one. The last two read the `faults` of a definition.
  const injectors =
    /^(harness\/cluster\/injectors\/|definitions\/(antithesis\/(stop-faults|test-set-up)|custom-faults|hunt-offer|speaks\/with-bundled-client)\.ts)/;
  // The trial of `doctor` has no clients, and so no history.
  expect(filesWith(injection, injectors)).toEqual(['cli/try-cluster.ts', 'nemesis/fault-actions.ts']);
});

test('outside the injectors, only the first start kills nodes, and it notes that', () => {
  expect(filesWith(blow, /^harness\/cluster\/injectors\//)).toEqual(['harness/cluster/start-under-faults.ts']);
});

test.each([
  'await cluster.faults.inject(fault, signal)',
  'await cluster.faults\n  .inject(fault, signal)',
  'await injector.healAll(signal)',
  'new StagedFault(this.#cluster.faults)',
  'const { clock, faults } = this.#cluster;',
])('%s counts as a use of the injector', (text) => {
  expect(text).toMatch(injection);
});
