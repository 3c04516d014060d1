import type { ImageSource } from '#interfaces';
import type { ImageSettings } from '../images/image-settings.ts';

/** An image as pods name it. */
export type PodImage = Readonly<{ image: string; imagePullPolicy: 'Never' | 'IfNotPresent' }>;

export type OfferedImage = PodImage & Readonly<{ settings: ImageSettings }>;

/** All that the controller can choose of the pod of a node. `files`: the paths of the `files` of the definition. */
export type NodeWish = Readonly<{
  /** Unique among the clusters of a command. */
  cluster: string;
  node: string;
  tokenHash: string;
  image: ImageSource | 'ballotproof';
  upgrade: ImageSource | null;
  files: readonly string[];
  isConfined: boolean;
  /** Those that the holder needs for the faults of the run, beside those for signals. */
  capabilities: readonly string[];
  hasTunnel: boolean;
  reachesOutside: boolean;
}>;

/** The `spec` of a pod: https://kubernetes.io/docs/reference/kubernetes-api/workload-resources/pod-v1/#PodSpec */
export type PodSpec = Readonly<Record<string, unknown>>;

/** A pod that is to be created. Its name in the namespace begins with that of the Job. */
export type NewPod = Readonly<{ name: string; labels?: Readonly<Record<string, string>>; spec: PodSpec }>;

/** A pod whose containers run. */
export type RunningPod = Readonly<{ name: string; address: string; host: string }>;

/**
 * All that the controller in its pod can do with the cluster. That pod has no credentials, so the user's machine does it, and only to pods of
 * this command, with the images of its system.
 */
export interface PodApi {
  /** An image of a system, or that of Ballotproof, which has Node, iptables, the agents and a static `/bin/busybox`. @throws UsageError */
  image(source: ImageSource | 'ballotproof'): Promise<OfferedImage>;
  /** Creates pods, and waits until all their containers run. @throws UsageError with the reason why they cannot */
  create(wishes: readonly NodeWish[]): Promise<readonly RunningPod[]>;
  /** Deletes the pods with these names, each `CLUSTER-NODE`, and waits until they are gone. They need not exist. */
  remove(names: readonly string[]): Promise<void>;
  /** The capabilities among these that the namespace does not let a container add, each with the reason and the remedy. */
  refusedCapabilities(names: readonly string[]): Promise<Readonly<Record<string, string>>>;
}

/** A message from the controller to its parent process: a call of `PodApi`, or `keep`, which copies a failing run. */
export type PodCall = Readonly<{ kind: 'pod-call'; id: number; method: keyof PodApi | 'keep'; argument: unknown }>;

export type PodReply = Readonly<{ id: number; result?: unknown; error?: Readonly<{ code: string; message: string }> }>;
