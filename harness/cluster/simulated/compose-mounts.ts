import { statSync } from 'node:fs';
import { posix } from 'node:path';
import { UsageError } from '#foundation';
import type { ContainerMount } from '#simulator';
import { isWithin, type Mount, mountOf } from '../compose/mounts.ts';
import type { UserProject } from '../compose/read-project.ts';
import { isOfMachine, promisedVolumes, stateVolumes, volumeId, writableFiles } from '../compose/state-volumes.ts';
import { type StoredFile, storedFiles } from '../compose/stored-files.ts';
import type { Service } from './service.ts';

/**
 * `dataOf`: the folders on the disk of a node. Without any, its state volumes are, and the volumes of its image. Shared ones are only with
 * `hasDiskFaults`, because a sync takes time there.
 */
type MountRules = Readonly<{
  nodes: readonly string[];
  dataOf: (node: string) => readonly string[];
  hasDiskFaults: boolean;
}>;

/** Decides where the mounts of each service lie in a simulation. */
export class ProjectMounts {
  /** The real paths, by the keys that the mounts have for them. */
  readonly sources: Record<string, string> = {};
  readonly #keys = new Map<string, string>();
  readonly #project: UserProject;
  readonly #nodes: readonly string[];
  readonly #dataOf: MountRules['dataOf'];
  readonly #copied: readonly (string | null)[];
  /** The folders on the disks of nodes that other services have too, by `volumeId`. */
  readonly #shared = new Map<string | null, Readonly<{ node: string; name: string }>>();

  constructor(project: UserProject, { nodes, dataOf, hasDiskFaults }: MountRules) {
    this.#copied = writableFiles(project.file);
    [this.#project, this.#nodes, this.#dataOf] = [project, nodes, dataOf];
    for (const node of hasDiskFaults ? nodes : []) {
      const data = dataOf(node);
      for (const mount of stateVolumes(project, node)) {
        if (
          mount.isShared &&
          (data.length === 0 || data.some((path) => isSame(path, mount.target))) &&
          !this.#shared.has(volumeId(mount))
        )
          this.#shared.set(volumeId(mount), { node, name: `shared-${this.#shared.size}` });
      }
    }
  }

  /** @throws UsageError */
  of(name: string, ofImage: readonly string[]): readonly ContainerMount[] {
    const { file } = this.#project;
    const { volumes = [], tmpfs = [] } = file.services[name] ?? {};
    const given: readonly Mount[] = [
      ...volumes.map(mountOf).filter((mount) => !isOfMachine(mount)),
      ...[tmpfs].flat().map((text) => ({ type: 'tmpfs', target: String(text).replace(/:.*/, '') })),
      ...this.#stored(name).flatMap(([target, { file: source }]) =>
        source === undefined ? [] : { type: 'bind', source, target, read_only: true },
      ),
    ];
    const isFree = (path: string): boolean => !given.some(({ target }) => isSame(target, path));
    const givenAt = (path: string): Mount =>
      given.find(({ target }) => isSame(target, path)) ?? { type: 'volume', target: path };
    const own = stateVolumes(this.#project, name).flatMap(({ target, isShared }) => (isShared ? [] : target));
    const data = this.#nodes.includes(name) ? this.#dataOf(name) : [];
    const wanted = data.length > 0 ? data : [...own, ...ofImage.filter(isFree)];
    const onDisk = this.#nodes.includes(name)
      ? wanted.filter((path) => !this.#shared.has(volumeId(givenAt(path))))
      : [];
    // A volume may be mounted twice.
    const ids = onDisk.map((target) => volumeId(givenAt(target)) ?? `at ${target}`);
    const disks = onDisk.map((target, place): ContainerMount => {
      const first = ids.findIndex((id) => id === ids[place]);
      return { kind: 'disk', name: String(first), target, ...this.#content(givenAt(target), name) };
    });
    const others = given.filter(({ target }) => !onDisk.some((path) => isSame(path, target)));
    return [...disks, ...others.map((mount, place) => this.#mount(mount, name, place))];
  }

  /** Like `of`, in a run with new containers. Each `VOLUME` of the image then needs a mount, so that it outlives the root. */
  withRenewal(name: string, ofImage: readonly string[]): Pick<Service, 'mounts' | 'renewal'> {
    const { file } = this.#project;
    const { volumes = [], hostname } = file.services[name] ?? {};
    const usual = this.of(name, ofImage);
    const added = ofImage
      .filter((path) => !usual.some(({ target }) => isSame(target, path)))
      .map((target, place): ContainerMount => {
        const isOnDisk = usual.some((outer) => outer.kind === 'disk' && isWithin(target, outer.target));
        return { kind: isOnDisk ? 'disk' : 'volume', name: `image-${name}-${place}`, target };
      });
    const kept = [...ofImage, ...volumes.map((volume) => mountOf(volume).target)];
    const lost = usual.flatMap(({ kind, target }) =>
      kind === 'disk' && !kept.some((path) => isWithin(target, path)) ? target : [],
    );
    const renewal = { lost, promised: promisedVolumes(this.#project, name), keepsHostname: hostname !== undefined };
    return { mounts: [...usual, ...added], renewal };
  }

  /** The configs and secrets that are no files. */
  textsOf(name: string): Readonly<Record<string, string>> {
    const texts = this.#stored(name).filter(([, { file }]) => file === undefined);
    return Object.fromEntries(
      texts.map(([target, { content, environment = '' }]) => [
        target,
        content ?? this.#project.variables[environment] ?? '',
      ]),
    );
  }

  /** The permissions that the file gives to some of `textsOf`. As in Compose, a file of the host keeps its own. */
  modesOf(name: string): Readonly<Record<string, number>> {
    return Object.fromEntries(
      this.#stored(name).flatMap(([target, { file, mode }]) =>
        file !== undefined || mode === undefined
          ? []
          : [[target, typeof mode === 'number' ? mode : Number.parseInt(mode.replace('o', ''), 8)]],
      ),
    );
  }

  #mount(mount: Mount, service: string, place: number): ContainerMount {
    const { type, target, read_only: isReadOnly = false } = mount;
    if (type === 'tmpfs') return { kind: 'memory', target };
    if (type !== 'volume' && type !== 'bind') this.#refuse(service, `a mount of type ${type}`);
    const content = this.#content(mount, service);
    const shared = this.#shared.get(volumeId(mount));
    if (shared !== undefined) return { kind: 'disk', ...shared, target, isReadOnly, ...content };
    const name = content.source ?? (mount.source === undefined ? `own-${service}-${place}` : `named-${mount.source}`);
    const isCopy = this.#copied.includes(volumeId(mount));
    return { kind: 'volume', name, target, isReadOnly, ...content, ...(isCopy && { isCopy }) };
  }

  /** With which files it begins. */
  #content(mount: Mount, service: string): Readonly<{ source?: string; isEmpty?: boolean }> {
    const options = new Map(Object.entries(mount['volume'] ?? {}));
    if (options.has('subpath')) this.#refuse(service, '"subpath"', 'Use a volume for each path');
    const source = this.#keyOf(mount, service);
    return source === undefined ? { isEmpty: options.get('nocopy') === true } : { source };
  }

  #keyOf(mount: Mount, service: string): string | undefined {
    if (mount.type !== 'bind' || mount.source === undefined) return undefined;
    const { source: path } = mount;
    const status = statSync(path, { throwIfNoEntry: false });
    const real = volumeId(mount) ?? path;
    if (
      [path, real].some((one) => /^(?:\/var)?\/run\//.test(one)) ||
      (status !== undefined && !status.isFile() && !status.isDirectory())
    )
      this.#refuse(service, `the mount ${path}`);
    const key = this.#keys.get(real) ?? `mount-${this.#keys.size}`;
    this.#keys.set(real, key);
    this.sources[key] ??= path;
    return key;
  }

  /** The configs and secrets of a service, by their path in the container. */
  #stored(name: string): readonly StoredFile[] {
    const all = storedFiles(this.#project.file, name);
    for (const [, { source, file, content, environment }] of all) {
      if ((file ?? content ?? environment) === undefined)
        this.#refuse(name, `"${source}", which is external`, 'Give it a "file"');
    }
    return all;
  }

  #refuse(service: string, what: string, remedy = 'Remove it'): never {
    const message = `${this.#project.path}: the service ${service} cannot be simulated with ${what}. ${remedy}.`;
    throw new RefusedMount(message, `it cannot be simulated with ${what}. ${remedy}`);
  }
}

/** Why the mounts of a service cannot be simulated, and what to do; null: they can. */
export function mountObjection(project: UserProject, name: string): string | null {
  try {
    new ProjectMounts(project, { nodes: [], dataOf: () => [], hasDiskFaults: false }).of(name, []);
    return null;
  } catch (error) {
    if (error instanceof RefusedMount) return error.objection;
    throw error;
  }
}

class RefusedMount extends UsageError {
  readonly objection: string;

  constructor(message: string, objection: string) {
    super(message);
    this.objection = objection;
  }
}

function isSame(one: string, other: string): boolean {
  return posix.resolve(one) === posix.resolve(other);
}
