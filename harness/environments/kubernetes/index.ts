export { KubernetesEnvironment, OutsideOfCluster } from './kubernetes-environment.ts';
