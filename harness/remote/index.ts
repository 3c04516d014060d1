/**
 * Runs a command in the pods of a Kubernetes cluster, with the user's `kubectl`. This part stays on the user's machine.
 *
 * Entry point: run-in-cluster.ts.
 *
 * Invariant: this machine obeys no pod: it runs no plan, reads no file and creates no pod that it did not decide on.
 */

export { checkNamespace } from './check-namespace.ts';
export { huntOnWorkers } from './hunt-on-workers.ts';
export type { ClusterAccess } from './kubectl.ts';
export { huntTrials, type Trial } from './mirrored-machine.ts';
export { nightOnWorkers } from './night-on-workers.ts';
export { ownersHunt } from './owners-hunt.ts';
export { runInCluster } from './run-in-cluster.ts';
