import type Docker from 'dockerode';
import { fileTextOrNull } from '#foundation';
import { controllerVariable } from '../../injectors/controller-variable.ts';
import { refusalStatus, unlessRefused } from '../engine.ts';

/** The address of this process in a network that its container has joined. Disposal leaves the network, unless it was in it before. */
export type Membership = AsyncDisposable & Readonly<{ address: string }>;

/** The container of this engine in which this process runs; null if there is none. */
export async function ownContainer(docker: Docker): Promise<Docker.ContainerInspectInfo | null> {
  const mounts = fileTextOrNull('/proc/self/mountinfo') ?? '';
  const id = process.env[controllerVariable] ?? /\/([\da-f]{64})\/hostname \/etc\/hostname /.exec(mounts)?.[1];
  if (id === undefined) return null;
  try {
    return await docker.getContainer(id).inspect();
  } catch (error) {
    if (refusalStatus(error) === 404) return null;
    throw error;
  }
}

/** Connects the container of this process to a network, by name or id. Null if it has no container with its own network. */
export async function joinNetwork(docker: Docker, network: string): Promise<Membership | null> {
  const own = await ownContainer(docker);
  if (own === null || /^(host$|none$|container:)/.test(own.HostConfig.NetworkMode ?? '')) return null;
  const before = addressIn(network, own);
  if (before !== undefined) return { address: before, [Symbol.asyncDispose]: async () => {} };
  // With this priority, engines from version 28 keep the default route of the container.
  const endpoint: object = { GwPriority: -1 };
  await docker.getNetwork(network).connect({ Container: own.Id, EndpointConfig: endpoint });
  const address = addressIn(network, await docker.getContainer(own.Id).inspect()) ?? '';
  return { address, [Symbol.asyncDispose]: () => leaveNetwork(docker, network) };
}

/** Disconnects the container of this process from a network, if it is connected. */
export async function leaveNetwork(docker: Docker, network: string): Promise<void> {
  const own = await ownContainer(docker);
  if (own === null || addressIn(network, own) === undefined) return;
  await unlessRefused([404], () => docker.getNetwork(network).disconnect({ Container: own.Id, Force: true }));
}

function addressIn(network: string, { NetworkSettings }: Docker.ContainerInspectInfo): string | undefined {
  const endpoints = Object.entries(NetworkSettings.Networks);
  return endpoints.find(([name, { NetworkID }]) => name === network || NetworkID === network)?.[1].IPAddress;
}
