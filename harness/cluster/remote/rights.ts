import { UsageError } from '#foundation';
import { resources } from '../kubernetes/node-pod.ts';
import { type ClusterAccess, Kubectl, lackOfRights } from './kubectl.ts';
import { waitingPod } from './leased-job.ts';

/** The rules of examples/ci/kubernetes-role.yaml without which nothing runs. */
export const roleRules = [
  { apiGroups: ['batch'], resources: ['jobs'], verbs: ['create', 'get', 'patch', 'delete'] },
  { apiGroups: [''], resources: ['pods'], verbs: ['create', 'get', 'list', 'delete'] },
  { apiGroups: [''], resources: ['pods/exec'], verbs: ['create', 'get'] },
] as const;

/** Says where the command is about to work, and checks that it may. @throws UsageError, OperatingError */
export async function openNamespace(place: ClusterAccess, say: (line: string) => void): Promise<Kubectl> {
  const kubectl = await Kubectl.open(place);
  say(`Kubernetes: context ${kubectl.context}, namespace ${kubectl.namespace}`);
  const missing = await missingRights(kubectl);
  if (missing.length > 0) throw new UsageError(lackOfRights(missing, kubectl.namespace));
  return kubectl;
}

/** The rights of the Role that the user lacks, such as `delete pods`. */
export async function missingRights(kubectl: Kubectl): Promise<readonly string[]> {
  const rights = roleRules.flatMap(({ apiGroups: [group], resources: [path], verbs }) =>
    verbs.map((verb) => ({ group, path, verb })),
  );
  const reviews = await kubectl.create<Readonly<{ status: Readonly<{ allowed: boolean }> }>>(
    rights.map(({ group, path, verb }) => {
      const [resource, subresource] = path.split('/');
      const resourceAttributes = { namespace: kubectl.namespace, group, resource, subresource, verb };
      return { apiVersion: 'authorization.k8s.io/v1', kind: 'SelfSubjectAccessReview', spec: { resourceAttributes } };
    }),
  );
  return rights.flatMap(({ path, verb }, at) => (reviews[at]?.status.allowed === true ? [] : `${verb} ${path}`));
}

/** Why the namespace refuses a pod whose container has these fields, with the remedy. Null: it accepts it. Nothing is created. */
export async function podRefusal(kubectl: Kubectl, container: object = {}): Promise<string | null> {
  // A quota may refuse a container without requests.
  const spec = waitingPod(
    { image: 'localhost/ballotproof:trial', imagePullPolicy: 'Never' },
    { resources, ...container },
  );
  try {
    await kubectl.create([{ apiVersion: 'v1', kind: 'Pod', metadata: { generateName: 'ballotproof-' }, spec }], {
      isDryRun: true,
    });
    return null;
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return error.message.replace(/\.$/, '');
  }
}

export function capabilityRefusal(kubectl: Kubectl, capability: string): Promise<string | null> {
  return podRefusal(kubectl, { securityContext: { capabilities: { add: [capability] } } });
}
