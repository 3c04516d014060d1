import type Docker from 'dockerode';
import { errorMessage } from '#foundation';
import type { Exit, System } from '#interfaces';
import type { StopRule } from '../drivers.ts';
import { stopSignalOf } from '../images/image-settings.ts';
import type { NodeLife } from '../injectors/faulty-node.ts';
import { refusalStatus, unlessRefused } from './engine.ts';
import { requestOwn } from './own-requests.ts';

/** The engine's information about a container's process. */
export type ContainerState = Readonly<{
  Status?: string;
  Running: boolean;
  Paused: boolean;
  Restarting: boolean;
  Pid: number;
  StartedAt: string;
}>;

/** The kernel's state letter for a stopped process. */
const stopped = 'T';

/** The current incarnation of a container; null when it is not running. */
export async function containerLife(container: Docker.Container): Promise<NodeLife | null> {
  const state = await containerState(container);
  if (state === null || !state.Running || state.Restarting) return null;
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

/** How `docker stop` would stop it. */
export async function containerStopRule(container: Docker.Container): Promise<StopRule> {
  let rule: StopRule = {};
  await unlessRefused([404], async () => {
    const { Config } = await container.inspect();
    const { StopSignal, StopTimeout: seconds } = Config as Readonly<{
      StopSignal?: string;
      StopTimeout?: number | null;
    }>;
    // A negative time means for ever.
    rule = {
      signal: stopSignalOf(StopSignal),
      graceMs: typeof seconds === 'number' && seconds >= 0 ? seconds * 1000 : undefined,
    };
  });
  return rule;
}

/** Resolves when the running container ends. */
export async function containerExit(container: Docker.Container): Promise<Exit> {
  const { StatusCode } = (await container.wait()) as Readonly<{ StatusCode: number }>;
  return exitOf(StatusCode);
}

/** As in a shell, a code over 128 means a signal. The two signals that the harness sends are named. */
export function exitOf(code: number): Exit {
  if (code === 137) return { signal: 'SIGKILL' };
  return code === 143 ? { signal: 'SIGTERM' } : { code };
}

/** Does nothing if the container does not run. If a node may have several processes, a pause freezes all of them, not only the first. */
export function signalContainer(
  container: Docker.Container,
  name: NodeJS.Signals,
  { isOneProcess = false }: System,
): Promise<void> {
  const notRunning = [404, 409, 500];
  if (isOneProcess || (name !== 'SIGSTOP' && name !== 'SIGCONT'))
    return requestOwn(container, 'kill', [404, 409], () => container.kill({ signal: name })).catch(
      async (error: unknown) => {
        // Engines also answer with 500 if the container has just ended, or is slow to die.
        if (refusalStatus(error) !== 500) throw error;
        const isEnding = /not running|already finished|no such process|exit event|paused/i.test(errorMessage(error));
        if (!isEnding && (await containerLife(container)) !== null) throw error;
      },
    );
  if (name === 'SIGSTOP') return requestOwn(container, 'pause', notRunning, () => container.pause());
  return unlessRefused(notRunning, () => container.unpause());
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
