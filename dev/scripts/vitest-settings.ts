import { spawnSync } from 'node:child_process';
import { delimiter, dirname, join } from 'node:path';
import type { TestUserConfig } from 'vitest/config';

const root = join(import.meta.dirname, '../..');

// As bin/ballotproof.mjs does. Without it, each thread and node that a test starts spends seconds on compiling its sources.
process.env['NODE_COMPILE_CACHE'] ??= join(root, 'node_modules', '.cache', 'node-compile');

// The `python3` of pyenv is a shell script that takes ten times as long to start as Python, and much longer in the simulator.
const python = spawnSync('python3', ['-c', 'import sys; print(sys.executable, end="")'], { encoding: 'utf8' });
const folders = (process.env['PATH'] ?? '').split(delimiter);
if (python.status === 0 && !folders.includes(dirname(python.stdout))) {
  process.env['PATH'] = [dirname(python.stdout), ...folders].join(delimiter);
}

/** The settings that all kinds of tests share. */
export const commonSettings: TestUserConfig = {
  root,
  exclude: ['**/node_modules/**', 'store/**', 'dist/**'],
  reporters: ['default', './dev/scripts/closing-line-reporter.ts'],
  // Threads start no faster here, and only a process may take signals.
  pool: 'forks',
  // Node imports the sources itself, from its cache. Vite would transform each file again, and calls between modules would be slower.
  experimental: { viteModuleRunner: false, nodeLoader: false },
  // Node's type stripper is WebAssembly. V8 13.6 sometimes aborts the process when it frees such code:
  // https://github.com/nodejs/node/issues/64500
  execArgv: ['--no-wasm-code-gc'],
  allowOnly: false,
  testTimeout: 600_000,
  hookTimeout: 120_000,
};
