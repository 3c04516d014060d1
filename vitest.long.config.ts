import { availableParallelism } from 'node:os';
import type { ViteUserConfig } from 'vitest/config';
import { commonSettings } from './dev/scripts/vitest-settings.ts';

/** Files that start no real node and have no time budget, so that the load of the machine cannot change their results. */
const computing = [
  'checker/**/*',
  'cli/{disk-faults,documented-output,quorum-fault-runs,repeatable-runs,simulated-definitions,simulated-images,simulated-programs,transaction-runs}',
  'cli/{antithesis,documented-steps,maelstrom}',
  'cli/quorum/simulated-paxos',
  'cli/search/{debugging,declared-checks,dense-runs,exact-search,member-runs,operator-runs,simulation}',
  'cluster-node/simulator/**/*',
  'cluster-node/specification/{play-behaviour,search}',
  'cluster-node/system/replay/play/shrink-for-nodes',
  'dev/scripts/*',
  'harness/environments/compose/read-project',
  'harness/environments/simulated/{native-comparison,system-calls}',
  'harness/judge/{forged-files,sabotaged-harness}',
  'harness/report/page/*',
  'harness/run/data-bugs',
  'systems/simulated-systems',
].map((name) => `${name}.long.test.ts`);

/** Files whose real nodes mostly wait. They measure no speed, and need no leftovers of a killed run, which any other run removes. */
const waiting = [
  'cli/{append,call-faults,custom-faults,installed-package,local-reads,own-system,secrets,versions}',
  'cli/search/{hunt-system,stored-plan}',
  'cli/systems/check',
  'cluster-node/specification/check-records',
  'definitions/yaml/program-client',
  'harness/environments/compose/external-cluster',
  'harness/environments/docker/{own-image,reach-containers,revival,relay/relayed-links}',
  'harness/judge/{defined-systems,sabotaged-processes}',
].map((name) => `${name}.long.test.ts`);

/** Files like those of the projects `process` and `docker` that are too slow for `npm test`. They run as there, four at a time. */
const clusters = ['**/*.{process,docker}.long.test.ts'];

/** Tests that take minutes: `npm run test:long`. The groups run one after the other. */
const config: ViteUserConfig = {
  test: {
    ...commonSettings,
    projects: [
      { extends: true, test: { name: 'computing', include: computing, maxWorkers: availableParallelism() } },
      { extends: true, test: { name: 'waiting', include: waiting, maxWorkers: 2, sequence: { groupOrder: 1 } } },
      { extends: true, test: { name: 'clusters', include: clusters, maxWorkers: 4, sequence: { groupOrder: 2 } } },
      {
        extends: true,
        test: {
          name: 'alone',
          include: ['**/*.long.test.ts'],
          exclude: [...computing, ...waiting, ...clusters],
          maxWorkers: 1,
          sequence: { groupOrder: 3 },
        },
      },
    ],
  },
};

export default config;
