import { spawnSync } from 'node:child_process';
import { delimiter, dirname, join } from 'node:path';
import type { TestTagDefinition, TestUserConfig } from 'vitest/config';
import { SlowestFirst } from './slowest-first.ts';

declare module 'vitest' {
  interface ProvidedContext {
    /** For each need of tests, whether this machine lacks it. */
    isMissing: Readonly<Record<string, boolean>>;
    /** Whether `dist` has the bundles of the current sources. */
    areBundlesFresh?: boolean;
    /** Whether threads and helper processes do without the bundles. */
    startsFromSources?: boolean;
    /** The factor for a number of random cases. It is 1, and more in the project `units` of the long tests. */
    effort: number;
  }
  interface TaskMeta {
    /** The commands, seeds and logs of a failed test or hook. */
    evidence?: string;
  }
}

const root = join(import.meta.dirname, '../..');

// As bin/ballotproof.mjs does. Without it, each thread and node that a test starts spends seconds on compiling its sources.
process.env['NODE_COMPILE_CACHE'] ??= join(root, 'node_modules', '.cache', 'node-compile');

// The `python3` of pyenv is a shell script that takes ten times as long to start as Python, and much longer in the simulator.
const python = spawnSync('python3', ['-c', 'import sys; print(sys.executable, end="")'], { encoding: 'utf8' });
const folders = (process.env['PATH'] ?? '').split(delimiter);
if (python.status === 0 && !folders.includes(dirname(python.stdout))) {
  process.env['PATH'] = [dirname(python.stdout), ...folders].join(delimiter);
}

// With a literal path, Vite would bundle half of the harness into the configuration, and probe the machine again for each project.
const { needs } = (await import(join(root, 'cli/testing/needs.ts'))) as { needs: TestTagDefinition[] };

/** The settings that all kinds of tests share. */
export const commonSettings: TestUserConfig = {
  root,
  exclude: ['**/node_modules/**', 'store/**', 'dist/**'],
  reporters: ['default', './dev/scripts/closing-line-reporter.ts'],
  setupFiles: 'foundation/testing/set-up-worker.ts',
  sequence: { sequencer: SlowestFirst },
  // Threads start no faster here, and only a process may take signals.
  pool: 'forks',
  // Node imports the sources itself, from its cache. Vite would transform each file again, and calls between modules would be slower.
  experimental: { viteModuleRunner: false, nodeLoader: false },
  // Node's type stripper is WebAssembly. V8 13.6 sometimes aborts the process when it frees such code:
  // https://github.com/nodejs/node/issues/64500
  execArgv: ['--no-wasm-code-gc'],
  allowOnly: false,
  tags: needs,
  provide: { effort: 1, isMissing: Object.fromEntries(needs.map(({ name, skip }) => [name, skip === true])) },
  // These limits only end a test that hangs. They are so long that a slow or busy machine does not reach them.
  testTimeout: 600_000,
  hookTimeout: 600_000,
  expect: { poll: { timeout: 120_000 } },
};
