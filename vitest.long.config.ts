import type { ViteUserConfig } from 'vitest/config';

/** Tests that take minutes: `npm run test:long`. */
const config: ViteUserConfig = {
  test: {
    name: 'long',
    include: ['**/*.long.test.ts'],
    exclude: ['**/node_modules/**', 'store/**', 'dist/**'],
    reporters: ['default', './scripts/closing-line-reporter.ts'],
    pool: 'forks',
    // Avoids a crash of V8; see vitest.config.ts.
    execArgv: ['--no-wasm-code-gc'],
    allowOnly: false,
    // Some start clusters, which must not compete with other tests for the processors.
    fileParallelism: false,
    testTimeout: 600_000,
    hookTimeout: 120_000,
  },
};

export default config;
