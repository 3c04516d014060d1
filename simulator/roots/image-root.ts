import {
  chmodSync,
  copyFileSync,
  existsSync,
  lstatSync,
  lutimesSync,
  readdirSync,
  readlinkSync,
  realpathSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { posix } from 'node:path';
import { invariant, makeFolder, orElse, pathInRoot } from '#foundation';
import type { Host } from '../machine/host.ts';
import { sdkLibrary, sdkLibraryPath } from '../machine/sdk-library.ts';
import { newPipe } from '../machine/standard-pipes.ts';
import { userIn } from '../machine/users.ts';
import { updateHostsFile } from '../network/move-host.ts';
import { nodePlaces, places } from '../places.ts';
import type { Container, ContainerMount } from '../protocol.ts';
import { Refusal } from '../refusals/refusal.ts';
import { isInside } from './file-tree.ts';
import { NodeRoot } from './node-root.ts';

/** The root of a node that runs an image, with its volumes and its user. */
export class ImageRoot extends NodeRoot {
  override readonly isContainer = true;
  override readonly origin: string;
  readonly hasFirstProcess: boolean;
  readonly losesNames: boolean;
  readonly standardStreams: readonly number[];
  /** The real files and folders that it shows, by their path inside. */
  readonly #real = new Map<string, string>();
  readonly #hostsText: string | undefined;
  readonly #volumes: string[] = [];

  /** A folder that is on the disk already keeps its files. @throws Refusal */
  constructor(
    host: Host,
    { image, hostname, user, folder, mounts, files, modes = {}, keepsInput, hasInit, losesNames = false }: Container,
  ) {
    super(host);
    const { tree } = this;
    this.origin = image;
    this.hasFirstProcess = hasInit !== true;
    this.losesNames = losesNames;
    // Nobody writes to the pipe, or closes it.
    this.standardStreams = keepsInput === true ? [newPipe().read] : [];
    this.#hostsText = files['/etc/hosts'];
    this.hostname = hostname;
    this.workingFolder = folder;
    tree.show(this.#source(image), '/');
    // Programs get ours when they open it, but the SDK for Java first asks in a way that the supervisor does not see.
    orElse(() => writeFileSync(tree.outside(sdkLibraryPath, false), sdkLibrary(''), { flag: 'wx' }), undefined);
    try {
      this.addKernel();
      for (const mount of mounts.toSorted((one, other) => one.target.length - other.target.length)) this.#mount(mount);
      this.addPlaces();
      for (const [path, text] of Object.entries(files)) tree.write(path, text);
      for (const [path, mode] of Object.entries(modes)) chmodSync(tree.outside(path, false), mode | 0o400);
    } catch (error) {
      const why = String(error instanceof Error ? error.message : error).replaceAll(tree.top, '');
      throw new Refusal(`the files of ${host.name} cannot be put together (${why})`);
    }
    this.user = userIn((path) => tree.outside(path), user, host.name);
  }

  /** The image has its own files in /etc. */
  override replacement(path: string): string | null {
    return path.startsWith('/etc/') ? path : super.replacement(path);
  }

  input(path: string): string | null {
    const [at, real] = [...this.#real].findLast(([folder]) => path === folder || isInside(path, folder)) ?? [];
    return at === undefined ? null : real + path.slice(at.length);
  }

  override volumeOf(path: string): string | null {
    const at = [...this.#volumes, ...this.inMemory]
      .toSorted((one, other) => other.length - one.length)
      .find((folder) => isInside(path, folder));
    return at !== undefined && this.#volumes.includes(at) ? at : null;
  }

  isOfImage(path: string): boolean {
    const { top } = this.tree;
    return (
      isInside(path, top) && ![...this.inMemory, '/dev', '/proc', places.root].some((at) => isInside(path, top + at))
    );
  }

  /** As in Docker, each start has a new /dev and a new /etc/hosts. */
  beginLife(): void {
    const { host, tree } = this;
    this.loseMemory();
    this.resetDevices();
    if (this.#hostsText !== undefined) writeFileSync(tree.outside('/etc/hosts', true), this.#hostsText);
    updateHostsFile(host);
  }

  #mount(mount: ContainerMount): void {
    const { tree, host } = this;
    const at = pathInRoot(tree.top, mount.target);
    if (mount.kind === 'memory') {
      this.inMemory.push(at);
      this.elsewhere = [[at, tree.top + at], ...this.elsewhere];
      return tree.memory(at, '1777');
    }
    const source = mount.source === undefined ? null : this.#source(mount.source);
    if (source !== null) this.#real.set(at, posix.join(source, mount.part ?? ''));
    const { volumes } = host.world;
    const { data } = nodePlaces(mount.node ?? host.name);
    const path = mount.kind === 'disk' ? data + pathInRoot(data, mount.name) : volumes.outside(mount.name);
    if (!existsSync(path)) {
      const image = this.#source(this.origin);
      // A copy of a link would lead to the real folder.
      const from = source === null ? image + pathInRoot(image, at) : orElse(() => realpathSync(source), null);
      if (from === null || mount.isEmpty === true) makeFolder(path);
      else if (mount.isCopy === true) copyFiles(from, path);
      else if (mount.kind === 'volume' && source !== null) volumes.show(from, mount.name);
      else
        copyFiles(from, path, source === null ? undefined : host.world.named(mount.node ?? host.name).disk?.hostFiles);
    }
    const shown = mount.part === undefined ? path : path + pathInRoot(path, mount.part);
    if (mount.part !== undefined) makeFolder(shown);
    // The mount around it may be read-only, and lack this folder.
    if (source !== null && !existsSync(source)) orElse(() => makeFolder(this.outside(at, true)), undefined);
    tree.bind(shown, at, { isReadOnly: mount.isReadOnly === true });
    this.#volumes.push(at);
    this.elsewhere = [[at, shown], ...this.elsewhere];
  }

  #source(key: string): string {
    const path = this.host.world.request.sources[key];
    invariant(path !== undefined, 'the request has each source of a container', { key });
    return path;
  }
}

/**
 * Copies a folder in the order of the names, so that the copy is the same on every machine. A missing one becomes an empty one.
 * `times` gets the time of each new file.
 */
function copyFiles(from: string, to: string, times?: Map<string, number>): void {
  const status = lstatSync(from, { throwIfNoEntry: false });
  if (status === undefined) return makeFolder(to);
  if (status.isDirectory()) {
    makeFolder(to);
    chmodSync(to, status.mode);
    for (const name of readdirSync(from).toSorted()) copyFiles(`${from}/${name}`, `${to}/${name}`, times);
  } else if (status.isSymbolicLink()) symlinkSync(readlinkSync(from), to);
  else if (status.isFile()) copyFileSync(from, to);
  else return;
  lutimesSync(to, status.mtime, status.mtime);
  if (status.isFile()) times?.set(to, lstatSync(to).mtimeMs);
}
