import type Docker from 'dockerode';
import { fileTextOrNull, OperatingError } from '#foundation';
import { containerState } from './container-life.ts';

/**
 * The pid of the first process of a container; none if it does not run. If the engine runs in a virtual machine, an unrelated process of
 * this machine may have that pid. So its control group has to name the container.
 * @throws OperatingError NODE_OUT_OF_REACH
 */
export async function containerProcess(container: Docker.Container, node: string): Promise<readonly number[]> {
  const state = await containerState(container);
  if (state?.Running !== true) return [];
  if (fileTextOrNull(`/proc/${state.Pid}/cgroup`)?.includes(container.id) === true) return [state.Pid];
  throw new OperatingError(
    'NODE_OUT_OF_REACH',
    `the process of ${node} is not on this machine, so it cannot be traced.`,
  );
}
