import { availableParallelism } from 'node:os';
import type { ViteUserConfig } from 'vitest/config';
import { commonSettings } from './dev/scripts/vitest-settings.ts';

/** Clusters run last. They mostly wait for timeouts, so that four at a time share two cores; more would measure the load. */
const clusters = { maxWorkers: 4, sequence: { groupOrder: 1 } };

/** `npm test`. Long tests and acceptance cases have configurations of their own. */
const config: ViteUserConfig = {
  test: {
    ...commonSettings,
    globalSetup: 'dev/scripts/set-up-bundles.mjs',
    // The extra worker computes while another one waits.
    maxWorkers: availableParallelism() + 1,
    // To import the sources anew for each of 400 files takes a third of the time. What a test changes for the whole process
    // (assertions, listeners) it has to restore.
    isolate: false,
    projects: [
      { extends: true, test: { name: 'lint', include: ['**/*.lint.test.ts'] } },
      {
        extends: true,
        test: {
          name: 'unit',
          include: ['**/*.test.{ts,mjs}'],
          exclude: ['**/*.{lint,sim,process,docker,long,acceptance}.test.ts'],
        },
      },
      { extends: true, test: { name: 'sim', include: ['**/*.sim.test.ts'] } },
      { extends: true, test: { name: 'process', include: ['**/*.{process,docker}.test.ts'], ...clusters } },
    ],
  },
};

export default config;
