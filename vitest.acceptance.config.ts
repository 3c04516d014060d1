import type { ViteUserConfig } from 'vitest/config';
import { commonSettings } from './dev/scripts/vitest-settings.ts';

/** `npm run acceptance` starts Vitest with this configuration once for each case. */
const config: ViteUserConfig = {
  test: {
    ...commonSettings,
    name: 'acceptance',
    include: ['dev/acceptance/*.acceptance.test.ts'],
    reporters: ['verbose', './dev/scripts/closing-line-reporter.ts'],
    disableConsoleIntercept: true,
    testTimeout: 3_600_000,
  },
};

export default config;
