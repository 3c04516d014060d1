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
    const [, program, ...args] = process.argv;
    const store = args.filter((word, at) => /^--store(?:=|$)/.test(word) || args[at - 1] === '--store');
    const afterKill = [node, program, 'clean', ...store];
    process.exit(await runProgram(node, [program, ...args], { cwd: process.cwd(), afterKill }));
  }
  process.env.NODE_COMPILE_CACHE ??= join(modules, '.cache', 'node-compile');
  if (!areBundlesFresh()) await (await import('./bundle.mjs')).makeBundles();
}
