import type Docker from 'dockerode';
import type { NodeLife } from '../faults/faulty-node.ts';
import { unlessRefused } from './engine.ts';

/** The engine's information about a container's process. */
export type ContainerState = Readonly<{ Running: boolean; Paused: boolean; Pid: number; StartedAt: string }>;

/** The kernel's state letter for a stopped process. */
const stopped = 'T';

/** The current incarnation of a container; null when it is not running. */
export async function containerLife(container: Docker.Container): Promise<NodeLife | null> {
  const state = await containerState(container);
  if (state === null || !state.Running) return null;
  const { Pid, StartedAt, Paused } = state;
  return {
    key: `${Pid}/${StartedAt}`,
    process: `pid ${Pid}`,
    state: Paused ? stopped : await kernelState(container, Pid),
  };
}

/** Null when the container is gone. */
export async function containerState(container: Docker.Container): Promise<ContainerState | null> {
  let state: ContainerState | null = null;
  await unlessRefused([404], async () => {
    state = (await container.inspect()).State;
  });
  return state;
}

/** As in a shell, a status over 128 means a signal. The two signals that the harness sends are named. */
export function exitStatusText(status: number): string {
  if (status === 137) return 'was ended by SIGKILL';
  return status === 143 ? 'was ended by SIGTERM' : `exited with status ${status}`;
}

/** The state that `ps` reports on the engine's machine; null when `ps` fails or the process has ended. */
async function kernelState(container: Docker.Container, pid: number): Promise<string | null> {
  try {
    const { Processes } = (await container.top({ ps_args: '-eo pid,stat' })) as { Processes: string[][] };
    return Processes.find(([id]) => Number(id) === pid)?.[1]?.[0] ?? null;
  } catch {
    return null;
  }
}
