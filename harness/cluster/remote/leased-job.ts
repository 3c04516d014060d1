import { randomBytes } from 'node:crypto';
import { errorLine, OperatingError, waitUntil } from '#foundation';
import type { NewPod, PodImage, PodSpec } from '../kubernetes/pod-api.ts';
import type { Kubectl } from './kubectl.ts';
import { createNetworkPolicies } from './network-policies.ts';
import type { ListedPod } from './pod-state.ts';

/** The cluster removes a Job this long after its last renewal. */
const leaseSeconds = 60;
const renewEveryMs = 10_000;
const removeTimeoutMs = 20_000;
const jobLabel = 'ballotproof/job';

/** `replacements`: how often the Job replaces the lost pod of an index (default: 0). */
export type JobRequest = Readonly<{
  spec: PodSpec;
  count: number;
  replacements?: number;
  architecture: string;
  say(line: string): void;
}>;

/** The `spec` of a pod that waits for commands. `container` adds to its only container. */
export function waitingPod(image: PodImage, container: object = {}): PodSpec {
  const securityContext = {
    runAsUser: 0,
    runAsGroup: 0,
    allowPrivilegeEscalation: false,
    capabilities: { drop: ['ALL'] },
  };
  // The shell reaps orphans, and ends at once when the pod is deleted.
  const command = ['sh', '-c', 'trap exit TERM; while :; do sleep 3600 & wait; done'];
  return { containers: [{ name: 'ballotproof', ...image, command, securityContext, ...container }] };
}

/**
 * An indexed Job, which owns every pod of a command. This process keeps moving its deadline. If that stops for any reason, the cluster removes
 * the Job and its pods.
 */
export class LeasedJob implements AsyncDisposable {
  readonly name: string = `ballotproof-${randomBytes(5).toString('hex')}`;
  readonly kubectl: Kubectl;
  /** Why its pods have no network policies; null: they have them. */
  whyOpen: string | null = null;
  readonly #architecture: string;
  #uid: string | null = null;
  #renewal: NodeJS.Timeout | undefined;

  private constructor(kubectl: Kubectl, architecture: string) {
    this.kubectl = kubectl;
    this.#architecture = architecture;
  }

  /** @throws UsageError if the namespace refuses such pods */
  static async create(
    kubectl: Kubectl,
    { spec, count, replacements = 0, architecture, say }: JobRequest,
  ): Promise<LeasedJob> {
    const job = new LeasedJob(kubectl, architecture);
    const pod = job.pod({ name: 'trial', spec });
    // A Job with forbidden pods is accepted, and then waits in silence.
    await kubectl.create([pod], { isDryRun: true });
    const { labels, annotations } = pod.metadata;
    const startMs = Date.now();
    const [created] = await kubectl.create<Readonly<{ metadata: Readonly<{ uid: string }> }>>([
      {
        apiVersion: 'batch/v1',
        kind: 'Job',
        metadata: { name: job.name, labels },
        spec: {
          completionMode: 'Indexed',
          completions: count,
          parallelism: count,
          backoffLimitPerIndex: replacements,
          activeDeadlineSeconds: leaseSeconds,
          ttlSecondsAfterFinished: 0,
          template: { metadata: { labels, annotations }, spec: pod.spec },
        },
      },
    ]);
    job.#uid = created?.metadata.uid ?? null;
    job.#renewal = setInterval(() => {
      const patch = { spec: { activeDeadlineSeconds: Math.ceil((Date.now() - startMs) / 1000) + leaseSeconds } };
      // The next renewal may succeed. If none does, the pods end, which their users notice.
      kubectl.run(['patch', 'job', job.name, '--type=merge', `--patch=${JSON.stringify(patch)}`]).catch(() => null);
    }, renewEveryMs);
    try {
      // No pod listens yet. The policies need the Job as their owner.
      const owner = { name: job.name, labels: { [jobLabel]: job.name }, ownerReferences: [job.#asOwner] };
      job.whyOpen = await createNetworkPolicies(kubectl, owner);
      if (job.whyOpen !== null) say(job.whyOpen);
      return job;
    } catch (error) {
      await job[Symbol.asyncDispose]().catch(() => null); // its lease ends too
      throw error;
    }
  }

  /** The manifest of a further pod that belongs to the Job. */
  pod({ name, labels, spec }: NewPod): Readonly<{ metadata: Readonly<Record<string, unknown>>; spec: PodSpec }> {
    const manifest = {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: {
        name: `${this.name}-${name}`,
        // A service mesh would rewrite the packet filter.
        labels: {
          ...labels,
          [jobLabel]: this.name,
          'app.kubernetes.io/managed-by': 'ballotproof',
          'sidecar.istio.io/inject': 'false',
        },
        annotations: { 'linkerd.io/inject': 'disabled', 'cluster-autoscaler.kubernetes.io/safe-to-evict': 'false' },
        ...(this.#uid !== null && { ownerReferences: [this.#asOwner] }),
      },
      spec: {
        ...spec,
        restartPolicy: 'Never',
        automountServiceAccountToken: false,
        enableServiceLinks: false,
        terminationGracePeriodSeconds: 1,
        nodeSelector: { 'kubernetes.io/os': 'linux', 'kubernetes.io/arch': this.#architecture },
      },
    };
    return manifest;
  }

  get #asOwner(): object {
    return { apiVersion: 'batch/v1', kind: 'Job', name: this.name, uid: this.#uid };
  }

  /** Those of its indexes, and the further ones. */
  async pods(): Promise<readonly ListedPod[]> {
    const printed = await this.kubectl.run(['get', 'pods', `--selector=${jobLabel}=${this.name}`, '--output=json']);
    return (JSON.parse(printed) as Readonly<{ items: readonly ListedPod[] }>).items;
  }

  /** Deletes the Job, and waits until its pods are gone. @throws OperatingError */
  async [Symbol.asyncDispose](): Promise<void> {
    clearInterval(this.#renewal);
    try {
      await this.kubectl.run(['delete', 'job', this.name, '--wait=false', '--ignore-not-found']);
      await waitUntil(async () => (await this.pods()).length === 0, { timeoutMs: removeTimeoutMs, everyMs: 500 });
    } catch (error) {
      const line = `the Job ${this.name} could not be deleted, so the cluster removes it after ${leaseSeconds} s: ${errorLine(error)}`;
      throw new OperatingError('KUBERNETES_FAILED', line);
    }
  }
}
