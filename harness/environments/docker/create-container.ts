import { join, posix } from 'node:path';
import type Docker from 'dockerode';
import type { Address, ClusterNode, System } from '#ports';
import type { NodeClocks } from '../clock/index.ts';
import { OwnDisk } from '../disk/index.ts';
import { NodeFiles } from '../node-files.ts';
import type { Holder } from './holder.ts';
import { diskBinds, fillFromImage } from './image-disk.ts';
import { installedInImage } from './node-image.ts';
import { nodePorts } from './node-ports.ts';
import { copyFiles, directoryInside, ownImageOptions } from './own-image.ts';
import { refusedStart } from './refused-start.ts';
import { removeContainer } from './remove-cluster.ts';

export type ContainerParts = Readonly<{
  docker: Docker;
  holder: Holder;
  name: string;
  image: string;
  system: System;
  /** The node's position in the cluster. */
  place: ClusterNode;
  /** The address at which this node reaches each other node. */
  peers: Readonly<Record<string, Address>>;
  labels: Readonly<Record<string, string>>;
}>;

/** A node's resources outside its container. */
export type NodeResources = Readonly<{ files: NodeFiles; clocks: NodeClocks; disk: OwnDisk | null }>;

const filesInside = new NodeFiles(directoryInside);

/** Creates the container of a node, with the files of its definition, and does not start it. */
export async function createContainer(parts: ContainerParts, resources: NodeResources): Promise<Docker.Container> {
  const container = await parts.docker.createContainer(containerOptions(parts, resources)).catch((error: unknown) => {
    throw explainedRefusal(error, parts);
  });
  await copyFiles(container, parts.system.container?.files(parts.place) ?? {});
  return container;
}

/** The engine's refusal to create or start a container, in the words of the definition if there is one. */
export function explainedRefusal(error: unknown, { system, place }: ContainerParts): unknown {
  if (system.container === undefined) return error;
  const script = system.container.script(place, 'first');
  const written = typeof script === 'string' ? 'string' : 'list';
  const { secrets = {} } = system.container;
  return refusedStart(error, {
    system: system.name,
    node: place.name,
    command: script === null ? 'none' : written,
    secrets,
  });
}

/** Replaces a stopped container by a new one that has its name and its data. */
export async function replaceContainer(
  old: Docker.Container,
  parts: ContainerParts,
  resources: NodeResources,
): Promise<Docker.Container> {
  const { docker, name, system } = parts;
  const container = await createContainer({ ...parts, name: `${name}-next` }, resources);
  // A dedicated disk is mounted in both containers, so it needs no copy.
  for (const path of resources.disk === null ? (system.container?.data ?? []) : []) {
    const archive = await old.getArchive({ path });
    await container.putArchive(archive, { path: posix.dirname(path) });
  }
  await removeContainer(docker, old.id);
  await container.rename({ name });
  return container;
}

/** The disk of a node. It holds the built-in node's data directory, or the directories that a definition names. */
export async function diskFor({ docker, image, system }: ContainerParts, files: NodeFiles): Promise<OwnDisk> {
  const { container: setup } = system;
  if (setup === undefined) return OwnDisk.create(files.data);
  const disk = await OwnDisk.create(join(files.directory, 'disk'));
  await fillFromImage(disk, { docker, image, data: setup.data });
  return disk;
}

function containerOptions(
  parts: ContainerParts,
  { files: { directory }, clocks, disk }: NodeResources,
): Docker.ContainerCreateOptions {
  const { holder, name, image, system, place, peers, labels } = parts;
  const common = { name, Image: image, Labels: { ...labels } };
  const network = { NetworkMode: `container:${holder.id}` };
  if (system.container !== undefined) {
    const { HostConfig, ...own } = ownImageOptions(system.container, place, new NodeFiles(directory));
    const Binds = [...(HostConfig?.Binds ?? []), ...(disk === null ? [] : diskBinds(disk, system.container.data))];
    return { ...common, ...own, HostConfig: { ...HostConfig, ...network, Binds } };
  }
  const { file, args, env } = system.command({
    node: holder.node,
    installation: installedInImage,
    dataDirectory: filesInside.data,
    traceFile: filesInside.trace,
    listen: { host: '0.0.0.0', peerPort: nodePorts.peer, clientPort: nodePorts.client, adminPort: nodePorts.admin },
    peers,
  });
  return {
    ...common,
    // The node writes its log itself, so that the log survives a crash of the controller or the engine.
    Entrypoint: ['/bin/sh', '-c', `exec "$0" "$@" >>${filesInside.log} 2>&1`],
    Cmd: [file, ...args],
    Env: Object.entries({ ...env, ...clocks.variables }).map(([variable, value]) => `${variable}=${value}`),
    HostConfig: {
      ...network,
      Binds: [`${directory}:${directoryInside}:z`], // z: SELinux lets containers use the directory
      CapDrop: ['ALL'],
      SecurityOpt: ['no-new-privileges'],
      ReadonlyRootfs: true,
      LogConfig: { Type: 'none', Config: {} },
    },
  };
}
