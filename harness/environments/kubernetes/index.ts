/**
 * Nodes in pods. This part runs inside the cluster; `harness/remote` runs on the user's machine.
 *
 * Entry point: kubernetes-environment.ts.
 *
 * Invariant: it has no credentials, and asks the user's machine for every pod.
 */

export { KubernetesEnvironment, OutsideOfCluster } from './kubernetes-environment.ts';
