import type Docker from 'dockerode';
import { OperatingError, spoilers } from '#foundation';
import { negotiatedVersion } from './api-version.ts';
import { engineAddress, type NoEngine, setupRemedy } from './engine-address.ts';
import { engineWords, withPlainErrors } from './engine-error.ts';

/** A container engine that answers. */
export type Engine = Readonly<{
  /** A client without time limits, for streams and for waiting. */
  docker: Docker;
  /** A client whose requests time out if the engine does not respond. */
  withTimeout(timeoutMs: number): Docker;
  /** Environment variables that direct the `docker` command to this engine. */
  variables: Readonly<Record<string, string>>;
  version: string;
  /** The API version that requests name. */
  apiVersion: string;
  kernel: string;
  /** In Node's naming, for example `x64`. */
  architecture: string;
  /** Whether root in a container maps to the user who runs the engine, for host files. */
  isRootTheUser: boolean;
  /** Whether it has another operating system than this process, as with Docker Desktop. */
  isInVirtualMachine: boolean;
}>;

const answerTimeoutMs = 5_000;
const permissionRemedy = 'Run as root or as a member of the group "docker", or use --environment process.';

/** The engine that the `docker` command would use, if it answers within five seconds. */
export async function findEngine(): Promise<Engine | NoEngine> {
  const address = engineAddress();
  if (!('options' in address)) return address;
  const { default: Client } = await import('dockerode'); // loaded lazily: it is slow to load, and most commands do not need it
  try {
    const offered = await new Client({ ...address.options, timeout: answerTimeoutMs }).version();
    if (offered.Components?.some(({ Name }) => /podman/i.test(Name))) {
      const reason = `the container engine at ${address.name} is Podman ${offered.Version}, which Ballotproof does not support`;
      return { reason, remedy: 'Install Docker and let DOCKER_HOST name its socket, or use --environment process.' };
    }
    const apiVersion = negotiatedVersion({
      oldest: offered.MinAPIVersion ?? offered.ApiVersion,
      newest: offered.ApiVersion,
    });
    const options = { ...address.options, version: `v${apiVersion}` };
    const info: unknown = await new Client({ ...options, timeout: answerTimeoutMs }).info();
    return {
      docker: withPlainErrors(new Client(options)),
      withTimeout: (timeoutMs) => withPlainErrors(new Client({ ...options, timeout: timeoutMs })),
      variables: address.variables,
      version: offered.Version,
      apiVersion,
      kernel: offered.KernelVersion ?? 'unknown',
      architecture: offered.Arch === 'amd64' ? 'x64' : offered.Arch,
      isRootTheUser: isRootTheUser(info as EngineInfo),
      isInVirtualMachine: process.platform !== 'linux' || (info as EngineInfo).OperatingSystem === 'Docker Desktop',
    };
  } catch (error) {
    const message = engineWords(error);
    const reason = `the container engine at ${address.name} does not answer (${message})`;
    if (message.includes('EACCES')) return { reason, remedy: permissionRemedy };
    return { reason, remedy: setupRemedy, spoiledBy: spoilers.engine };
  }
}

type EngineInfo = Readonly<{ SecurityOptions?: readonly string[] | null; OperatingSystem?: string }>;

/**
 * Rootless engines and the virtual machine of Docker Desktop map root to their user, and other users to subordinate ids.
 * https://docs.docker.com/engine/security/rootless/uid-gid-mapping/
 */
function isRootTheUser({ SecurityOptions, OperatingSystem }: EngineInfo): boolean {
  return OperatingSystem === 'Docker Desktop' || (SecurityOptions ?? []).includes('name=rootless');
}

/** Whether an engine was found. */
export function isEngine(found: Engine | NoEngine): found is Engine {
  return 'docker' in found;
}

/** @throws OperatingError ENVIRONMENT_UNAVAILABLE when no engine answers */
export async function engineOrThrow(): Promise<Engine> {
  const found = await findEngine();
  if (isEngine(found)) return found;
  const { reason, remedy, spoiledBy } = found;
  throw new OperatingError('ENVIRONMENT_UNAVAILABLE', `${reason}. ${remedy}`, { spoiledBy });
}

/** The HTTP status with which the engine refused a request; null for other errors. */
export function refusalStatus(error: unknown): number | null {
  if (!(error instanceof Error) || !('statusCode' in error)) return null;
  return typeof error.statusCode === 'number' ? error.statusCode : null;
}

/** Performs `task` and ignores refusals with one of `statuses`, for example because the container is gone already. */
export async function unlessRefused(statuses: readonly number[], task: () => Promise<unknown>): Promise<void> {
  try {
    await task();
  } catch (error) {
    const status = refusalStatus(error);
    if (status === null || !statuses.includes(status)) throw error;
  }
}
