import type { ViteUserConfig } from 'vitest/config';
import { commonSettings } from './dev/scripts/vitest-settings.ts';

/** Files that start no real node and have no time budget, so that the load of the machine cannot change their results. */
const computing = [
  'checker/**/*',
  'cli/{disk-faults,documented-cheap-pages,pre-votes,promised-times,quorum-fault-runs,repeatable-runs,simulated-definitions,transaction-runs}',
  'cli/{ci-job,disk-bugs,documented-steps,export,logs,maelstrom,marks,node-limits,one-screen,restarted-roles,role-members,stacks}',
  'cli/quorum/simulated-paxos',
  'cli/systems/new',
  'cli/search/{aimed-runs,costs,coverage,debugging,dense-runs,exact-search,excuses,explained,failed-scenes,member-runs,new-findings,opening,operator-runs,other-architecture,places,retest,round-test-file,simulation,stops-and-memory,test-files,watching}',
  'cluster-node/simulator/**/*',
  'cluster-node/specification/{play-behaviour,search}',
  'cluster-node/system/replay/play/shrink-for-nodes',
  'definitions/roles/role-runs',
  'dev/bench/bugs/bugs-benchmark',
  'harness/coverage/go-lines',
  'harness/cluster/compose/read-project',
  'harness/cluster/simulated/{container-life,crashes-and-limits,native-comparison,supervise-with-once,system-calls}',
  'harness/judge/{forged-files,sabotaged-harness}',
  'harness/{report,search/hunt/report}/page/*',
  'harness/run/data-bugs',
  'harness/run/watchers/violation-watch',
].map((name) => `${name}.long.test.ts`);

/** Files whose real nodes mostly wait. They measure no speed, and need no leftovers of a killed run, which any other run removes. */
const waiting = [
  'cli/{append,call-faults,custom-faults,installed-package,local-reads,network-faults,own-system,secrets,stopped-processes,versions}',
  'cli/search/{hunt-system,stored-plan,two-bugs}',
  'cli/systems/check',
  'cluster-node/specification/check-records',
  'definitions/nodes/named-processes',
  'definitions/yaml/{prepare-field,program-client}',
  'harness/cluster/compose/external-cluster',
  'harness/cluster/docker/{own-image,reach-containers,revival,relay/relayed-links}',
  'harness/cluster/simulated/lost-peers',
  'harness/judge/{defined-systems,sabotaged-processes}',
].map((name) => `${name}.long.test.ts`);

/** Files like those of the projects `unit` and `sim` that are too slow for `npm test`. They share worker processes, as they would there. */
const units = ['**/*.{unit,property,sim}.long.test.ts'];

/** The same for the project `process`. As a project of their own they run beside each other, and not beside computing files. */
const clusters = ['**/*.{process,docker}.long.test.ts'];

/** Files whose real nodes have to keep their timing. They bear one neighbour of their kind, but no busy machine. */
const paced = [
  'cli/{documented-definitions,long-run,mutants,quorum/break,search/play}',
  'cluster-node/{large-values,system/replay/nodes/broken-protocol}',
  'harness/cluster/injectors/clock/{clocks-in-containers,clocks-of-processes,patched-clocks}',
].map((name) => `${name}.long.test.ts`);

/** Files of `npm test` that multiply their random cases by `inject('effort')`. */
const thorough = [
  'checker/history/respelled.property',
  'checker/linearizability/check-linearizability.property',
  'definitions/marks/curl-line.property',
  'harness/search/triage/new-or-old.models',
  'simulator/disk/page-cache.property',
].map((name) => `${name}.test.ts`);

const together = [...computing, ...waiting];

/** Tests that take minutes: `npm run test:long`. While some files wait for real nodes, others compute. The rest runs afterwards. */
const config: ViteUserConfig = {
  test: {
    ...commonSettings,
    globalSetup: 'dev/scripts/set-up-bundles.mjs',
    projects: [
      { extends: true, test: { name: 'clusters', include: clusters, maxWorkers: 4 } },
      { extends: true, test: { name: 'together', include: together, exclude: [...units, ...clusters], maxWorkers: 4 } },
      {
        extends: true,
        test: {
          name: 'units',
          include: [...units, ...thorough],
          isolate: false,
          maxWorkers: 4,
          provide: { effort: 5 },
        },
      },
      { extends: true, test: { name: 'paced', include: paced, maxWorkers: 2, sequence: { groupOrder: 1 } } },
      {
        extends: true,
        test: {
          name: 'alone',
          include: ['**/*.long.test.ts'],
          exclude: [...clusters, ...together, ...units, ...paced],
          // These files also show that threads and processes can start from the sources.
          provide: { startsFromSources: true },
          maxWorkers: 1,
          sequence: { groupOrder: 2 },
        },
      },
    ],
  },
};

export default config;
