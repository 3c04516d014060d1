import type { ViteUserConfig } from 'vitest/config';
import { commonSettings } from './dev/scripts/vitest-settings.ts';

/** Cases start whole runs, benchmarks and test suites, one at a time. `npm run acceptance` uses this configuration. */
const config: ViteUserConfig = {
  test: {
    ...commonSettings,
    name: 'acceptance',
    include: ['dev/acceptance/*.acceptance.test.ts'],
    setupFiles: ['dev/acceptance/testing/skip-other-parts.ts'],
    reporters: ['verbose', './dev/scripts/closing-line-reporter.ts'],
    fileParallelism: false,
    disableConsoleIntercept: true,
    testTimeout: 2 * 3_600_000,
  },
};

export default config;
