import { join } from 'node:path';
import type { ViteUserConfig } from 'vitest/config';

/** Cases start whole runs, benchmarks and test suites, one at a time. `npm run acceptance` uses this configuration. */
const config: ViteUserConfig = {
  test: {
    root: join(import.meta.dirname, '../..'),
    name: 'acceptance',
    include: ['dev/acceptance/*.acceptance.test.ts'],
    reporters: ['verbose', './dev/scripts/closing-line-reporter.ts'],
    pool: 'forks',
    // Avoids a crash of V8; see ../../vitest.config.ts.
    execArgv: ['--no-wasm-code-gc'],
    allowOnly: false,
    fileParallelism: false,
    disableConsoleIntercept: true,
    testTimeout: 2 * 3_600_000,
    hookTimeout: 60_000,
  },
};

export default config;
