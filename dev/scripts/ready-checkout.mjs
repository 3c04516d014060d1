import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { areBundlesFresh } from './are-bundles-fresh.mjs';

const root = join(import.meta.dirname, '../..');
const modules = join(root, 'node_modules');

/**
 * Prepares a checkout to run the command on its own Node, from up-to-date bundles. Exits the process if another Node has run the
 * command, or if the checkout cannot run it.
 */
export async function readyCheckout() {
  if (!existsSync(join(modules, 'commander'))) {
    console.error(`Ballotproof's packages are not installed. Run "npm ci" in ${root}.`);
    process.exit(255);
  }
  const node = join(modules, `node-${process.platform}-${process.arch}`, 'bin', 'node');
  if (Number.parseInt(process.versions.node, 10) < 24 && existsSync(node)) {
    const { runProgram } = await import('./run-program.mjs');
    process.exit(await runProgram(node, process.argv.slice(1), { cwd: process.cwd() }));
  }
  process.env.NODE_COMPILE_CACHE ??= join(modules, '.cache', 'node-compile');
  if (!areBundlesFresh()) await (await import('./bundle.mjs')).makeBundles();
}
