export { checkNamespace } from './check-namespace.ts';
export type { ClusterPlace } from './kubectl.ts';
export { runInCluster } from './run-in-cluster.ts';
