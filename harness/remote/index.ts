export { checkNamespace } from './check-namespace.ts';
export { huntOnWorkers, ownersHunt } from './hunt-on-workers.ts';
export type { ClusterPlace } from './kubectl.ts';
export { huntTrials, type Trial } from './mirrored-machine.ts';
export { nightOnWorkers } from './night-on-workers.ts';
export { runInCluster } from './run-in-cluster.ts';
