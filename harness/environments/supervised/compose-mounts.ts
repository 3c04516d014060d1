import { statSync } from 'node:fs';
import { posix } from 'node:path';
import { UsageError } from '#foundation';
import type { ContainerMount } from '#simulator';
import { type Mount, mountOf } from '../compose/mounts.ts';
import type { UserProject } from '../compose/read-project.ts';
import { ofMachine, stateVolumes } from '../compose/state-volumes.ts';

/** An entry of `configs` or `secrets`, at the top of the file. */
type Stored = Readonly<{ file?: string; content?: string; environment?: string }>;

/** Decides where the mounts of each service lie in a simulation. */
export class ProjectMounts {
  /** The real paths, by the keys that the mounts have for them. */
  readonly sources: Record<string, string> = {};
  readonly #project: UserProject;
  readonly #nodes: readonly string[];
  readonly #data: readonly string[];

  /** `data`: the folders on the disk of a node. Without any, its state volumes are, and the volumes of its image. */
  constructor(project: UserProject, { nodes, data }: Readonly<{ nodes: readonly string[]; data: readonly string[] }>) {
    [this.#project, this.#nodes, this.#data] = [project, nodes, data];
  }

  /** @throws UsageError */
  of(name: string, ofImage: readonly string[]): readonly ContainerMount[] {
    const { file } = this.#project;
    const { volumes = [], tmpfs = [] } = file.services[name] ?? {};
    const given: readonly Mount[] = [
      ...volumes.map(mountOf).filter(({ type, source = '' }) => type !== 'bind' || !ofMachine.test(source)),
      ...[tmpfs].flat().map((text) => ({ type: 'tmpfs', target: String(text).replace(/:.*/, '') })),
      ...this.#stored(name).flatMap(([target, { file: source }]) =>
        source === undefined ? [] : { type: 'bind', source, target, read_only: true },
      ),
    ];
    const isSame = (one: string, other: string): boolean => posix.resolve(one) === posix.resolve(other);
    const isFree = (path: string): boolean => !given.some(({ target }) => isSame(target, path));
    const state = [...stateVolumes(file, name).map(({ target }) => target), ...ofImage.filter(isFree)];
    const onDisk = this.#nodes.includes(name) ? (this.#data.length > 0 ? this.#data : state) : [];
    const disks = onDisk.map((target, place): ContainerMount => {
      const source = this.#keyOf(
        given.find((mount) => isSame(mount.target, target)),
        name,
      );
      return { kind: 'disk', name: String(place), target, ...(source !== undefined && { source }) };
    });
    const others = given.filter(({ target }) => !onDisk.some((path) => isSame(path, target)));
    return [...disks, ...others.map((mount, place) => this.#mount(mount, name, place))];
  }

  /** The configs and secrets that are no files. */
  textsOf(name: string): Readonly<Record<string, string>> {
    const texts = this.#stored(name).filter(([, { file }]) => file === undefined);
    return Object.fromEntries(
      texts.map(([target, { content, environment = '' }]) => [target, content ?? process.env[environment] ?? '']),
    );
  }

  #mount(mount: Mount, service: string, place: number): ContainerMount {
    const { type, target, read_only: isReadOnly = false } = mount;
    if (type === 'tmpfs') return { kind: 'memory', target };
    if (type === 'volume' && Object.keys(mount['volume'] ?? {}).includes('subpath')) this.#refuse(service, '"subpath"');
    if (type === 'volume')
      return {
        kind: 'volume',
        name: mount.source === undefined ? `own-${service}-${place}` : `named-${mount.source}`,
        target,
        isReadOnly,
      };
    if (type !== 'bind') this.#refuse(service, `a mount of type ${type}`);
    const source = this.#keyOf(mount, service) ?? '';
    return { kind: 'volume', name: source, source, target, isReadOnly };
  }

  #keyOf(mount: Mount | undefined, service: string): string | undefined {
    if (mount?.type !== 'bind' || mount.source === undefined) return undefined;
    const { source: path } = mount;
    const status = statSync(path, { throwIfNoEntry: false });
    if (/^(?:\/var)?\/run\//.test(path) || (status !== undefined && !status.isFile() && !status.isDirectory()))
      this.#refuse(service, `the mount ${path}`);
    const keys = Object.keys(this.sources);
    const key = keys.find((known) => this.sources[known] === path) ?? `mount-${keys.length}`;
    this.sources[key] = path;
    return key;
  }

  /** The configs and secrets of a service, by their path in the container. */
  #stored(name: string): readonly (readonly [string, Stored])[] {
    const { file } = this.#project;
    return Object.entries({ configs: '/', secrets: '/run/secrets' }).flatMap(([kind, folder]) =>
      ((file.services[name]?.[kind] ?? []) as readonly (string | Readonly<{ source: string; target?: string }>)[]).map(
        (entry) => {
          const { source, target = source } = typeof entry === 'string' ? { source: entry } : entry;
          const stored = (file[kind] as Readonly<Record<string, Stored>> | undefined)?.[source] ?? {};
          if ((stored.file ?? stored.content ?? stored.environment) === undefined)
            this.#refuse(name, `"${source}", which is external`);
          return [posix.resolve(folder, target), stored] as const;
        },
      ),
    );
  }

  #refuse(service: string, what: string): never {
    throw new UsageError(
      `${this.#project.path}: the service ${service} cannot be simulated with ${what}. Remove it, or use --environment docker.`,
    );
  }
}
