import {
  chmodSync,
  existsSync,
  lstatSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  realpathSync,
  rmdirSync,
  statSync,
  symlinkSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { posix } from 'node:path';
import { makeFolder, orElse, pathInRoot, perRun } from '#foundation';
import { bind, makeReadOnly, mountMemory, mountOverlay } from '../sandbox/mounts.ts';

/** A node has its own of these. Container engines have many mounts that no server needs. */
const leftOut = /^\/(?:proc|sys|dev|run|tmp|var\/tmp|var\/lib\/(?:docker|containerd|containers|kubelet))(?:\/|$)/;

const mountPoints = perRun(readMountPoints);

/** A tree of mounts in the supervisor's memory. Its paths are those of a program whose root is `top`. */
export class FileTree {
  readonly top: string;
  readonly #layers: string;
  #count = 0;

  /** `folder` is new, and in memory. */
  constructor(folder: string) {
    this.top = `${folder}/top`;
    this.#layers = `${folder}/layers`;
    makeFolder(this.top);
  }

  /** The supervisor's path for a path in the tree. */
  outside(path: string, follows: boolean = true): string {
    return this.top + pathInRoot(this.top, path, follows);
  }

  /** Shows a real folder with all that is mounted in it. Writes stay in the tree; where the kernel cannot do that, they fail. So do those to a real file. */
  show(from: string, at: string = from): void {
    const status = orElse(() => statSync(from), null);
    if (status?.isFile() === true) return this.bind(from, at, { isReadOnly: true });
    if (status?.isDirectory() !== true) return;
    const real = realpathSync(from);
    const inner = mountsIn(real).map((path) => posix.join(from, posix.relative(real, path)));
    if (this.#overlay(from, at, status.mode)) {
      const direct = inner.filter((path) => !inner.some((other) => isInside(path, other)));
      const wanted = direct.filter((path) => !leftOut.test(path) || leftOut.test(from));
      for (const path of wanted) this.#showIfLeft(path, posix.join(at, path.slice(from.length)));
    } else if (inner.length === 0) this.bind(from, at, { isReadOnly: true });
    else this.#showEntries(from, at);
  }

  bind(from: string, at: string, { isReadOnly }: Readonly<{ isReadOnly: boolean }> = { isReadOnly: false }): void {
    const target = statSync(from).isDirectory() ? this.folder(at) : this.#file(at);
    bind(from, target);
    if (isReadOnly) makeReadOnly(target);
  }

  /** Puts an empty file system there. */
  memory(at: string, mode: string = '755'): void {
    mountMemory(this.folder(at), mode);
  }

  /** Makes the folder if it is missing, and returns the supervisor's path. */
  folder(at: string): string {
    const path = this.outside(at);
    makeFolder(path);
    return path;
  }

  write(at: string, text: string): void {
    this.folder(posix.dirname(at));
    const path = this.outside(at, false);
    if (lstatSync(path, { throwIfNoEntry: false }) !== undefined) unlinkSync(path);
    writeFileSync(path, text, { flag: 'wx' });
  }

  link(at: string, target: string): void {
    this.folder(posix.dirname(at));
    symlinkSync(target, this.outside(at, false));
  }

  /** Removes the files of a folder. What is mounted in it stays, with its files. */
  empty(at: string): void {
    const { dev } = statSync(this.outside(at));
    const emptyFolder = (folder: string): void => {
      for (const path of readdirSync(folder).map((name) => `${folder}/${name}`)) {
        const status = orElse(() => lstatSync(path), null);
        if (status?.dev !== dev) continue;
        if (status.isDirectory()) emptyFolder(path);
        orElse(() => (status.isDirectory() ? rmdirSync : unlinkSync)(path), undefined);
      }
    };
    emptyFolder(this.outside(at));
  }

  /** Another program may remove it at any moment, as a run on real nodes does with its disks. */
  #showIfLeft(from: string, at: string): void {
    try {
      this.show(from, at);
    } catch (error) {
      if (existsSync(from)) throw error;
    }
  }

  #file(at: string): string {
    if (!existsSync(this.outside(at))) this.write(pathInRoot(this.top, at), '');
    return this.outside(at);
  }

  #overlay(from: string, at: string, mode: number): boolean {
    const layer = `${this.#layers}/${this.#count++}`;
    for (const name of ['upper', 'work']) makeFolder(`${layer}/${name}`);
    chmodSync(`${layer}/upper`, mode);
    return mountOverlay(from, this.folder(at), layer);
  }

  #showEntries(from: string, at: string): void {
    this.memory(at);
    for (const name of orElse(() => readdirSync(from).toSorted(), [])) {
      const source = posix.join(from, name);
      const target = posix.join(at, name);
      if (orElse(() => lstatSync(source).isSymbolicLink(), false)) this.link(target, readlinkSync(source));
      else if (!leftOut.test(source) || leftOut.test(from)) this.#showIfLeft(source, target);
    }
  }
}

function mountsIn(folder: string): readonly string[] {
  return mountPoints().filter((path) => isInside(path, folder));
}

function readMountPoints(): readonly string[] {
  return [
    ...new Set(
      Array.from(readFileSync('/proc/self/mountinfo', 'utf8').matchAll(/^(?:\S+ ){4}(\S+)/gm), ([, path = '']) =>
        path.replaceAll(/\\(\d{3})/g, (_, octal: string) => String.fromCodePoint(Number.parseInt(octal, 8))),
      ),
    ),
  ];
}

export function isInside(path: string, folder: string): boolean {
  return path !== folder && path.startsWith(folder === '/' ? folder : `${folder}/`);
}
