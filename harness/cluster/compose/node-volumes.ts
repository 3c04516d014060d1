import { chmod, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import type Docker from 'dockerode';
import { copyFromImage, emptyFolder, folderOf } from '../docker/image-disk.ts';
import { NodeDisk } from '../injectors/disk/node-disk.ts';
import { runProgram } from '../injectors/disk/run-program.ts';
import { type ComposeFile, type ComposeService, isJob } from './compose-file.ts';
import { type CopyParts, kindOf, refillVolume } from './folder-copies.ts';
import { type Mount, mountOf } from './mounts.ts';
import { type OwnVolume, ownVolumes, sparedFolders } from './own-volumes.ts';
import { type StateProject, volumeId } from './state-volumes.ts';

export type NodeVolumesParts = CopyParts &
  Readonly<{
    project: StateProject;
    node: string;
    /** As in `ContainerSetup`. */
    data: readonly string[];
    /** The name of the image of a service, which is pulled if necessary. */
    imageOf(service: string): Promise<string>;
  }>;

/** The volumes with the state of a Compose service. In a run with disk faults they are folders on a disk of its own, like `data` of an image. */
export class NodeVolumes {
  /** Null: they are volumes of the engine. */
  disk: NodeDisk | null = null;
  readonly #parts: NodeVolumesParts;
  #own: readonly OwnVolume[] | null = null;

  constructor(parts: NodeVolumesParts) {
    this.#parts = parts;
  }

  /** Creates the disk in the folder of the node, and returns the file in which the node and its jobs use it. */
  async putOnDisk(file: ComposeFile, directory: string): Promise<ComposeFile> {
    const own = await this.#volumes();
    const disk = await NodeDisk.create(join(directory, 'disk'));
    this.disk = disk;
    await this.#fill(disk, () => true);
    const onDisk = (mount: Mount, place: number): Mount => ({
      type: 'bind',
      source: folderOf(disk, place),
      target: mount.target,
      ...(mount.read_only === true && { read_only: true }),
    });
    const changed = (name: string, service: ComposeService): ComposeService => {
      const given = (service.volumes ?? []).map(mountOf);
      const isNode = name === this.#parts.node;
      const added = isNode ? own.filter((one) => !given.some(({ target }) => target === one.target)) : [];
      const volumes = [...given, ...added].map((mount) => {
        const place = isNode || volumeId(mount) !== null ? placeOf(mount, own) : -1;
        return place < 0 ? mount : onDisk(mount, place);
      });
      return volumes.length === 0 ? service : { ...service, volumes };
    };
    const services = Object.entries(file.services).map(([name, service]) => [name, changed(name, service)]);
    return { ...file, services: Object.fromEntries(services) };
  }

  /** Their paths in the container. */
  async paths(): Promise<readonly string[]> {
    return (await this.#volumes()).map(({ target }) => target);
  }

  /** The paths of the host folders that are not on the disk, although nobody has said that the state is elsewhere. */
  sparedPaths(): readonly string[] {
    const { project, node, data } = this.#parts;
    return data.length === 0 ? sparedFolders(project, node) : [];
  }

  /** Those of `paths` that a new container would not have. */
  async pathsInContainer(): Promise<readonly string[]> {
    const own = this.disk === null ? await this.#volumes() : [];
    return own.flatMap(({ target, isAdded }) => (isAdded === true ? target : []));
  }

  /** Empties the folders that only the disk would carry over to a new container. */
  async forgetAdded(): Promise<void> {
    if (this.disk !== null) await this.#fill(this.disk, ({ isAdded }) => isAdded === true);
  }

  /** Makes them fresh for the successor of a stopped container. The engine copies the files of the image into an empty volume. */
  async erase(container: Docker.Container): Promise<void> {
    if (this.disk !== null) return this.#fill(this.disk, () => true);
    const { Mounts } = await container.inspect();
    for (const { type, source, target } of await this.#volumes()) {
      const volume = Mounts.find(({ Destination }) => join(Destination, '.') === join(target, '.'))?.Name;
      if (volume) await refillVolume(volume, type === 'bind' ? (source ?? null) : null, this.#parts);
    }
  }

  async #volumes(): Promise<readonly OwnVolume[]> {
    const { docker, project, node, data, imageOf } = this.#parts;
    if (this.#own !== null) return this.#own;
    const { Config } = await docker.getImage(await imageOf(node)).inspect();
    return (this.#own = ownVolumes(project, node, { data, ofImage: Object.keys(Config.Volumes ?? {}) }));
  }

  /** It syncs, because a power failure may only lose what the node has written. */
  async #fill(disk: NodeDisk, isWanted: (volume: OwnVolume) => boolean): Promise<void> {
    const own = await this.#volumes();
    for (const [place, volume] of own.entries()) {
      if (placeOf(volume, own) !== place || !isWanted(volume)) continue;
      const folder = await emptyFolder(disk, place);
      if (volume.type !== 'bind') await this.#copyFromImages(volume, folder);
      else if (kindOf(volume.source ?? '') === 'folder') await runProgram('cp', '-a', `${volume.source}/.`, folder);
    }
    await disk.sync();
  }

  /** As in the engine, each container that finds the volume empty gives it the files and the owner from its image. Jobs come first. */
  async #copyFromImages(volume: OwnVolume, folder: string): Promise<void> {
    const { docker, labels, project, node, imageOf } = this.#parts;
    const ofJobs = Object.entries(project.file.services).flatMap(([service, { volumes = [] }]) =>
      volumes
        .map(mountOf)
        .filter((mount) => isJob(project.file, service) && mount.source !== undefined && mount.source === volume.source)
        .map((mount) => ({ service, mount })),
    );
    for (const { service, mount } of [...ofJobs, { service: node, mount: volume }]) {
      if (Object(mount['volume']).nocopy === true || (await readdir(folder)).length > 0) continue;
      const image = await imageOf(service);
      const isCopied = await copyFromImage({ docker, labels, image }, { path: mount.target, folder });
      // The service would have created this folder itself, as any user.
      if (!isCopied && volume.isAdded === true) await chmod(folder, 0o777);
    }
  }
}

/** The index of the folder on the disk; -1: it has none. A volume may be mounted twice. */
function placeOf(mount: Mount, own: readonly OwnVolume[]): number {
  const id = volumeId(mount);
  return own.findIndex((one) => (id === null ? one.target === mount.target : volumeId(one) === id));
}
