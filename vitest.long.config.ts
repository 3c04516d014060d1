import { availableParallelism } from 'node:os';
import type { ViteUserConfig } from 'vitest/config';

const never = ['**/node_modules/**', 'store/**', 'dist/**'];

/** Files that start no real node and have no time budget, so that the load of the machine cannot change their results. */
const computing = [
  'checker/**/*',
  'cluster-node/simulator/**/*',
  'cli/{disk-faults,documented-output,quorum-fault-runs,repeatable-runs,simulated-definitions,simulated-programs,transaction-runs}',
  'cli/quorum/simulated-paxos',
  'cli/simulation/{exact-search,simulation}',
  'harness/environments/compose/read-project',
  'harness/environments/supervised/{native-comparison,system-calls}',
  'harness/judge/{forged-files,sabotaged-harness}',
  'harness/report/page/instance-drawing',
  'harness/run/data-bugs',
  'cluster-node/specification/{play-behaviour,search}',
  'cluster-node/system/replay/play/shrink-for-nodes',
].map((name) => `${name}.long.test.ts`);

/** Tests that take minutes: `npm run test:long`. */
const config: ViteUserConfig = {
  test: {
    reporters: ['default', './dev/scripts/closing-line-reporter.ts'],
    pool: 'forks',
    // Avoids a crash of V8; see vitest.config.ts.
    execArgv: ['--no-wasm-code-gc'],
    allowOnly: false,
    testTimeout: 600_000,
    hookTimeout: 120_000,
    projects: [
      {
        extends: true,
        test: { name: 'computing', include: computing, exclude: never, maxWorkers: availableParallelism() },
      },
      {
        extends: true,
        test: {
          name: 'alone',
          include: ['**/*.long.test.ts'],
          exclude: [...never, ...computing],
          // Clusters must not compete with other tests for the processors.
          maxWorkers: 1,
          sequence: { groupOrder: 1 },
        },
      },
    ],
  },
};

export default config;
