import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import type { ViteUserConfig } from 'vitest/config';

// As bin/ballotproof.mjs does: nodes and threads that tests start find their sources compiled.
process.env['NODE_COMPILE_CACHE'] ??= join(import.meta.dirname, 'node_modules', '.cache', 'node-compile');

const simulation = '**/*.sim.test.ts';
const processes = '**/*.process.test.ts';
const containers = '**/*.docker.test.ts';
/** Run by `npm run test:long` and `npm run acceptance`, each with a configuration of its own. */
const ownCommands = ['**/*.long.test.ts', '**/*.acceptance.test.ts'];
const never = ['**/node_modules/**', 'store/**', 'dist/**', ...ownCommands];

const config: ViteUserConfig = {
  test: {
    reporters: ['default', './dev/scripts/closing-line-reporter.ts'],
    // Threads start no faster here, and only a process may take signals.
    pool: 'forks',
    // Worker threads load TypeScript with Node's type stripper, which is WebAssembly. V8 13.6 sometimes aborts the process when
    // it frees such code: https://github.com/nodejs/node/issues/64500
    execArgv: ['--no-wasm-code-gc'],
    // By default one processor is left idle, which on a machine with two doubles the time.
    maxWorkers: availableParallelism(),
    allowOnly: false,
    // To import the sources anew for each of 400 files takes a third of the time. What a test changes for the whole process
    // (assertions, listeners) it has to restore.
    isolate: false,
    projects: [
      {
        extends: true,
        test: {
          name: 'unit',
          include: ['**/*.test.{ts,mjs}'],
          exclude: [...never, simulation, processes, containers],
          testTimeout: 30_000,
        },
      },
      {
        extends: true,
        test: { name: 'sim', include: [simulation], exclude: never, testTimeout: 600_000 },
      },
      {
        extends: true,
        test: {
          name: 'process',
          include: [processes],
          exclude: never,
          // Clusters mostly wait for timeouts, so that four at a time share two cores; more would measure the load.
          maxWorkers: 4,
          sequence: { groupOrder: 1 },
          testTimeout: 600_000,
          hookTimeout: 60_000,
        },
      },
      {
        extends: true,
        test: {
          name: 'docker',
          include: [containers],
          exclude: never,
          maxWorkers: 4,
          sequence: { groupOrder: 1 },
          testTimeout: 600_000,
          hookTimeout: 120_000,
        },
      },
    ],
  },
};

export default config;
