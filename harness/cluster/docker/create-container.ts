import { join, posix } from 'node:path';
import type Docker from 'dockerode';
import type { NodeFiles } from '#harness/stored';
import type { System } from '#interfaces';
import { sdkLibraryPath } from '#simulator';
import { withAssertionVariables } from '../assertion-files.ts';
import type { NodeClocks } from '../injectors/clock/node-clocks.ts';
import { NodeDisk } from '../injectors/disk/node-disk.ts';
import { missingFolders } from './container-data.ts';
import {
  type ContainerStart,
  copyFiles,
  directoryInside,
  filesInside,
  scriptOf,
  startOptions,
} from './container-start.ts';
import type { Holder } from './holder.ts';
import { diskBinds, fillFromImage } from './image-disk.ts';
import { refusedStart } from './refused-start.ts';
import { removeContainer } from './remove-cluster.ts';
import { sdkLibraryToMount } from './sdk-library-mount.ts';

export type ContainerParts = ContainerStart &
  Readonly<{
    docker: Docker;
    holder: Holder;
    name: string;
    image: string;
    system: System;
    labels: Readonly<Record<string, string>>;
  }>;

/** A node's resources outside its container. */
export type NodeResources = Readonly<{ files: NodeFiles; clocks: NodeClocks; disk: NodeDisk | null }>;

/** Creates the container of a node, with the files of its definition, and does not start it. */
export async function createContainer(parts: ContainerParts, resources: NodeResources): Promise<Docker.Container> {
  const wish = { folder: resources.files.assertions, inside: filesInside.assertions, image: parts.image };
  const options = containerOptions(parts, resources, await sdkLibraryToMount(parts.docker, wish));
  const container = await parts.docker.createContainer(options).catch((error: unknown) => {
    throw explainedRefusal(error, parts);
  });
  const { setup, place } = parts;
  await copyFiles(container, setup.files(place), await missingFolders(container, setup.data?.(place.name) ?? []));
  return container;
}

/** The engine's refusal to create or start a container, in the words of a definition. */
export function explainedRefusal(error: unknown, parts: ContainerParts): unknown {
  const { system, place, secrets } = parts;
  const script = scriptOf(parts, 'first');
  const written = typeof script === 'string' ? 'string' : 'list';
  return refusedStart(error, {
    system: system.name,
    node: place.name,
    command: script === null ? 'none' : written,
    secrets,
  });
}

/** Replaces a stopped container by a new one that has its name, and its data or else that of the image. */
export async function replaceContainer(
  old: Docker.Container,
  parts: ContainerParts,
  resources: NodeResources,
  { keepsData }: Readonly<{ keepsData: boolean }> = { keepsData: true },
): Promise<Docker.Container> {
  const { docker, labels, name, image, setup, place } = parts;
  const data = setup.data?.(place.name) ?? [];
  if (!keepsData && resources.disk !== null) await fillFromImage(resources.disk, { docker, labels, image, data });
  const container = await createContainer({ ...parts, name: `${name}-next` }, resources);
  // A dedicated disk is mounted in both containers, so it needs no copy.
  for (const path of keepsData && resources.disk === null ? data : []) {
    const archive = await old.getArchive({ path });
    await container.putArchive(archive, { path: posix.dirname(path) });
  }
  await removeContainer(docker, old.id);
  await container.rename({ name });
  return container;
}

/** The disk of a node. It holds the node's data directory, or the directories of the image that the system names. */
export async function diskFor(
  { docker, labels, image, setup, place }: ContainerParts,
  files: NodeFiles,
): Promise<NodeDisk> {
  const data = setup.data?.(place.name);
  if (data === undefined) return NodeDisk.create(files.data);
  const disk = await NodeDisk.create(join(files.directory, 'disk'));
  await fillFromImage(disk, { docker, labels, image, data });
  return disk;
}

/** Unless a node is confined, its servers may change users and owners, as on any machine. */
function containerOptions(
  parts: ContainerParts,
  { files, clocks, disk }: NodeResources,
  library: string | null,
): Docker.ContainerCreateOptions {
  const { holder, name, image, setup, place, labels } = parts;
  const { HostConfig, ...command } = startOptions(parts);
  const variables = {
    ...withAssertionVariables(filesInside.assertions, setup.environment(place)),
    ...clocks.variables,
  };
  return {
    name,
    Image: image,
    Labels: { ...labels },
    ...command,
    Env: Object.entries(variables).map(([variable, value]) => `${variable}=${value}`),
    HostConfig: {
      ...HostConfig,
      NetworkMode: `container:${holder.id}`,
      // z: SELinux lets containers use the directory
      Binds: [
        `${files.directory}:${directoryInside}:z`,
        ...(library === null ? [] : [`${library}:${sdkLibraryPath}:ro,z`]),
        ...(disk === null ? [] : diskBinds(disk, setup.data?.(place.name) ?? [])),
      ],
      ...(setup.isConfined === true && { CapDrop: ['ALL'], SecurityOpt: ['no-new-privileges'], ReadonlyRootfs: true }),
    },
  };
}
