import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { test } from './testing/acceptance-test.ts';
import { ballotproof, expectJson } from './testing/ballotproof.ts';
import { projectDirectory } from './testing/shell.ts';

/** A node cannot keep a file, because each run gives it a new root. */
test('a hunt says that a system does not repeat if its client keeps a file from run to run', async ({ shell }) => {
  const folder = join(shell.directory, 'own');
  cpSync(join(projectDirectory, 'examples/systems'), folder, { recursive: true });
  const system = join(folder, 'my-kv.mjs');
  const counting = `import { appendFileSync, statSync } from 'node:fs';
function fetch(url, options) {
  const file = ${JSON.stringify(join(shell.directory, 'requests'))};
  appendFileSync(file, '.');
  return globalThis.fetch(url, { ...options, headers: { count: statSync(file).size } });
}
`;
  writeFileSync(system, counting + readFileSync(system, 'utf8'));
  const options = '--environment sim --workload register --nodes 1 --nemesis none --nemesis-interval 1 --seeds 1';
  const places = ['--system', system, '--store', shell.storeDirectory];
  const hunt = await ballotproof(shell, ['hunt', ...places, ...options.split(' '), '--json']);
  expect([hunt.status, expectJson(hunt)]).toMatchObject([2, { repeats: { twice: 1, different: 1 } }]);
});
