import type { ViteUserConfig } from 'vitest/config';
import { commonSettings } from './dev/scripts/vitest-settings.ts';

/** Files that start no real node and have no time budget, so that the load of the machine cannot change their results. */
const computing = [
  'checker/**/*',
  'cli/{documented-cheap-pages,lost-workers,simulated-definitions}',
  'cli/{ci-job,documented-steps,export,marks,node-limits,one-screen,site,stacks}',
  'cli/systems/new',
  'cli/search/{aimed-runs,coverage,exact-search,opening,operator-runs,retest,simulation,watching}',
  'cluster-node/simulator/**/*',
  'cluster-node/specification/{play-behaviour,search}',
  'dev/bench/bugs/bugs-benchmark',
  'dev/bench/history/overlapping-bugs',
  'harness/coverage/go-lines',
  'harness/cluster/compose/read-project',
  'harness/cluster/simulated/{container-life,crashes-and-limits,native-comparison,supervise-with-once,system-calls}',
  'harness/judge/forged-files',
  'harness/{report,search/hunt/report}/page/*',
  'quorums/testing/judge-changes',
].map((name) => `${name}.long.test.ts`);

/** Computing files that make their runs in their own process. They share that process, and so its loaded code and its warm supervisor. */
const calling = [
  'cli/{changed-members,changed-nodes,disk-bugs,disk-faults,logs,maelstrom,pre-votes,promised-times,restarted-roles,role-members}',
  'cli/{quorum-fault-runs,quorum/simulated-paxos,repeatable-runs,transaction-runs}',
  'cli/search/{costs,debugging,dense-runs,excuses,explained,failed-scenes,member-runs,new-findings,old-bugs,other-architecture}',
  'cli/search/{added-faults,clock-margin,differences,listed-folders,places,round-test-file,stops-and-memory,test-files}',
  'definitions/roles/role-runs',
  'harness/{judge/sabotaged-harness,run/data-bugs,run/watchers/violation-watch}',
].map((name) => `${name}.long.test.ts`);

/** Files whose real nodes mostly wait. They measure no speed, and need no leftovers of a killed run, which any other run removes. */
const waiting = [
  'cli/{append,call-faults,custom-faults,installed-package,local-reads,network-faults,own-system,secrets,stopped-processes,versions}',
  'cli/search/{both-worlds,exact-findings,hunt-system,known-on-real-nodes,stored-plan,two-bugs}',
  'cli/systems/check',
  'cluster-node/specification/check-records',
  'definitions/nodes/named-processes',
  'definitions/yaml/{prepare-field,program-client}',
  'harness/cluster/compose/{external-cluster,service-faults}',
  'harness/cluster/docker/{own-image,reach-containers,revival,relay/relayed-links}',
  'harness/cluster/simulated/lost-peers',
  'harness/judge/{defined-systems,sabotaged-processes}',
].map((name) => `${name}.long.test.ts`);

/** Files like those of the projects `unit` and `sim` that are too slow for `npm test`. They share worker processes, as they would there. */
const units = ['**/*.{unit,property,sim}.long.test.ts', ...calling];

/** The same for the project `process`. As a project of their own they run beside each other, and not beside computing files. */
const clusters = ['**/*.{process,docker}.long.test.ts'];

/** Files whose real nodes have to keep their timing. They bear one neighbour of their kind, but no busy machine. */
const paced = [
  'cli/{documented-definitions,in-controller,long-run,mutants,quorum/break,quorum/measure,search/play}',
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
