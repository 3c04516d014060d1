import { UsageError } from '#foundation';
import { ClusterImages } from './cluster-images.ts';
import type { ClusterAccess, Kubectl } from './kubectl.ts';
import { LeasedJob, waitingPod } from './leased-job.ts';
import { openNamespace, podRefusal } from './rights.ts';

/** `mirrorFolder`: where a pod that simulates has its copy of this machine; null: the pods simulate no definition. */
type PlaceRequest = Readonly<{
  store: string;
  mirrorFolder: string | null;
  say(line: string): void;
  signal: AbortSignal;
}>;

type WorkerPlace = Readonly<{
  images: ClusterImages;
  createJob(count: number, replacements: number): Promise<LeasedJob>;
}>;

/** The limit also tells Node how many simulations a command of a night should run at once. */
const resources = { requests: { cpu: '1', memory: '1Gi' }, limits: { cpu: '1' } };

/**
 * The simulator makes namespaces and mounts (`SYS_ADMIN`), gives each node a root (`SYS_CHROOT`), lets it open all files there (`DAC_OVERRIDE`), and
 * reads the memory of a program that forbids dumps (`SYS_PTRACE`). The usual profiles of seccomp and AppArmor forbid `personality` and `mount`.
 */
const simulatorRights: object = {
  runAsUser: 0,
  runAsGroup: 0,
  capabilities: { drop: ['ALL'], add: ['SYS_ADMIN', 'SYS_CHROOT', 'DAC_OVERRIDE', 'SYS_PTRACE'] },
  seccompProfile: { type: 'Unconfined' },
  appArmorProfile: { type: 'Unconfined' },
};

/** Why the namespace refuses the pods that simulate definitions; null: it accepts them. */
export function simulatorRefusal(kubectl: Kubectl): Promise<string | null> {
  return podRefusal(kubectl, { resources, securityContext: simulatorRights });
}

/** Opens a namespace for the pods of workers. @throws UsageError if it refuses them */
export async function openWorkerPlace(place: ClusterAccess, request: PlaceRequest): Promise<WorkerPlace> {
  const { store, mirrorFolder, say, signal } = request;
  const kubectl = await openNamespace(place, say);
  const refusal = mirrorFolder === null ? null : await simulatorRefusal(kubectl);
  if (refusal !== null) throw new UsageError(`workers cannot simulate there: ${refusal}.`);
  const images = await ClusterImages.open({ ...place, store, say, signal });
  const createJob = async (count: number, replacements: number): Promise<LeasedJob> => {
    const { image, imagePullPolicy } = await images.offer('ballotproof');
    signal.throwIfAborted();
    const mirror = { securityContext: simulatorRights, volumeMounts: [{ name: 'mirror', mountPath: mirrorFolder }] };
    const spec = {
      ...waitingPod({ image, imagePullPolicy }, { resources, ...(mirrorFolder !== null && mirror) }),
      ...(mirrorFolder !== null && { volumes: [{ name: 'mirror', emptyDir: {} }] }),
    };
    return LeasedJob.create(kubectl, { spec, count, replacements, architecture: images.architecture, say });
  };
  return { images, createJob };
}
