import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { projectRoot } from '../dev/scripts/run-program.mjs';

/** Prints the address of each module that the command asks for. */
const listModules = `
import { registerHooks } from 'node:module';
registerHooks({
  resolve(name, context, next) {
    const found = next(name, context);
    console.error(found.url);
    return found;
  },
});`;

test('the check of a small file loads few bundles, and neither the bundler nor the slow modules of Node', () => {
  node('bin/ballotproof.mjs', '--version'); // builds the bundles, if they are old
  const { status, stderr } = node(
    `--import=data:text/javascript,${encodeURIComponent(listModules)}`,
    'bin/ballotproof.mjs',
    'check',
    'examples/histories/stale-read.jsonl',
  );
  const loaded = [...new Set(stderr.split('\n'))];
  expect(status).toBe(1);
  expect(loaded).toContain('node:vm');
  expect.soft(loaded.filter((url) => url.includes('/dist/')).length).toBeLessThanOrEqual(10);
  expect
    .soft(loaded.filter((url) => /^node:(child_process|crypto|worker_threads)$|\/bundle\.mjs$/.test(url)))
    .toEqual([]);
});

function node(...args) {
  return spawnSync(process.execPath, args, { cwd: projectRoot, encoding: 'utf8' });
}
