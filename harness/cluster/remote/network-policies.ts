import { UsageError } from '#foundation';
import { clusterLabel, openLabel } from '../kubernetes/node-pod.ts';
import type { Kubectl } from './kubectl.ts';

/** `labels`: those of all pods of a command. */
type Owner = Readonly<{ name: string; labels: Readonly<Record<string, string>>; ownerReferences?: readonly object[] }>;

/**
 * Lets the pods of a command accept connections only from each other, and its nodes make no others unless their definition allows it.
 * Returns why the namespace refuses that; null: it is done. @throws OperatingError
 */
export async function createNetworkPolicies(
  kubectl: Kubectl,
  { name, labels, ownerReferences }: Owner,
  options?: Readonly<{ isDryRun: boolean }>,
): Promise<string | null> {
  const own = [{ podSelector: { matchLabels: labels } }];
  const nodes = {
    matchLabels: labels,
    matchExpressions: [
      { key: clusterLabel, operator: 'Exists' },
      { key: openLabel, operator: 'DoesNotExist' },
    ],
  };
  // Without an answer, each lookup of a name would stall a server for seconds.
  const lookups = { ports: ['UDP', 'TCP'].map((protocol) => ({ protocol, port: 53 })) };
  const specs = {
    in: { podSelector: { matchLabels: labels }, policyTypes: ['Ingress'], ingress: [{ from: own }] },
    out: { podSelector: nodes, policyTypes: ['Egress'], egress: [{ to: own }, lookups] },
  };
  const policies = Object.entries(specs).map(([way, spec]) => ({
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name: `${name}-${way}`, labels, ownerReferences },
    spec,
  }));
  try {
    await kubectl.create(policies, options);
    return null;
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return `the pods are open to the whole cluster, because ${error.message}`;
  }
}
