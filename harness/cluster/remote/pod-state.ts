import type { RunningPod } from '../kubernetes/pod-api.ts';

type ContainerStatus = Readonly<{
  name: string;
  image: string;
  state: Readonly<{
    running?: object;
    waiting?: Readonly<{ reason?: string; message?: string }>;
    terminated?: Readonly<{ exitCode: number; reason?: string; message?: string }>;
  }>;
}>;

/** The fields of a pod that Ballotproof reads. */
export type ListedPod = Readonly<{
  metadata: Readonly<{ name: string; deletionTimestamp?: string; annotations?: Readonly<Record<string, string>> }>;
  spec: Readonly<{ nodeName?: string }>;
  status: Readonly<{
    phase: string;
    podIP?: string;
    message?: string;
    conditions?: readonly Readonly<{ status: string; message?: string }>[];
    initContainerStatuses?: readonly ContainerStatus[];
    containerStatuses?: readonly ContainerStatus[];
  }>;
}>;

/** `lacks-image`: its host does not have an image, and cannot pull it. `refused`: no container can be made of an image. */
export type PodState =
  | Readonly<{ kind: 'running'; pod: RunningPod }>
  | Readonly<{ kind: 'waiting' | 'failed' | 'lacks-image' | 'refused'; reason: string }>;

export function podState({ metadata, spec, status }: ListedPod): PodState {
  const { containerStatuses: containers = [], initContainerStatuses: first = [], podIP: address } = status;
  const host = spec.nodeName ?? '';
  if (metadata.deletionTimestamp !== undefined) return { kind: 'failed', reason: 'it was deleted' };
  for (const { name, image, state } of [...first, ...containers]) {
    const { reason = '', message = reason } = state.waiting ?? state.terminated ?? {};
    if (reason === 'ErrImageNeverPull') return { kind: 'lacks-image', reason: `host ${host} lacks the image ${image}` };
    if (/^(?:ErrImagePull|ImagePullBackOff|InvalidImageName)$/.test(reason))
      return { kind: 'lacks-image', reason: `host ${host} cannot pull the image ${image} (${message})` };
    if (reason.startsWith('CreateContainer')) return { kind: 'refused', reason: `${image} cannot start: ${message}` };
    const hasEnded =
      state.terminated !== undefined && !(state.terminated.exitCode === 0 && first.some((one) => one.name === name));
    if (hasEnded || reason.endsWith('Error'))
      return { kind: 'failed', reason: `its container ${name} failed: ${message}` };
  }
  if (status.phase === 'Failed' || status.phase === 'Succeeded')
    return { kind: 'failed', reason: status.message ?? 'it has ended' };
  if (address !== undefined && containers.length > 0 && containers.every(({ state }) => state.running !== undefined))
    return { kind: 'running', pod: { name: metadata.name, address, host } };
  const unmet = status.conditions?.find((condition) => condition.status === 'False' && condition.message !== undefined);
  return { kind: 'waiting', reason: unmet?.message ?? status.phase };
}
