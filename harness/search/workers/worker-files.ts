import { closeSync, constants, lstatSync, openSync, readdirSync, readSync, type Stats } from 'node:fs';
import { mkdir, mkdtemp, open, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { isReadable, OperatingError, orElse, withLinks } from '#foundation';
import type { AskedPaths } from '#interfaces';

/** `isWhole`: the content matters too. */
type Entry = Readonly<{ path: string; isWhole: boolean }>;

/** A simulation has its own. */
const leftOut = /^\/(?:proc|sys|dev|run|var\/run)(?:\/|$)|^\/(?:var\/)?tmp\/?$/;
/** The kernel opens the interpreter of a script and the loader of a program itself. */
const interpreter = /^#!\s*(\/\S+)|^\x7fELF.*?\0(\/[\w/.+-]*\/ld-[\w.+-]*\.so[.\d]*)\0/s;
const headBytes = 4096;

/**
 * Archives of the files of this machine that runs have asked for; a worker unpacks them in order. Of a file that was only looked at or listed,
 * they have the name, mode, size and time, but not the content.
 */
export class WorkerFiles implements AsyncDisposable {
  readonly archives: string[] = [];
  readonly #folder: string;
  /** By path, the first archive that has it at all, and with its content. */
  readonly #named = new Map<string, number>();
  readonly #whole = new Map<string, number>();
  /** By `howAndPath`. A path is looked up once, so all workers get the same. */
  readonly #entries = new Map<string, readonly Entry[]>();

  private constructor(folder: string) {
    this.#folder = folder;
  }

  static async open(): Promise<WorkerFiles> {
    return new WorkerFiles(await mkdtemp(join(tmpdir(), 'ballotproof-workers-')));
  }

  /** Those of the paths that this machine has, and that the first `count` archives lack. A worker names them, so none is opened. */
  missing({ read, seen }: AskedPaths, count: number = this.archives.length): AskedPaths {
    const lacks = (how: keyof AskedPaths) => (path: string) =>
      (this.#entries.get(`${how} ${path}`) ?? unopenedEntries(path, how === 'read')).some(
        (entry) => !this.#has(entry, count),
      );
    return { read: read.filter(lacks('read')), seen: seen.filter(lacks('seen')) };
  }

  /** Whether the archives have the content of this file. */
  hasSent(path: string): boolean {
    return this.#whole.has(path) || this.#entries.get(`read ${path}`)?.some(({ isWhole }) => isWhole) === true;
  }

  /** No archive will get what these paths lack. */
  ignore(paths: AskedPaths): void {
    for (const how of ['read', 'seen'] as const) for (const path of paths[how]) this.#entries.set(`${how} ${path}`, []);
  }

  /** Adds an archive with what is missing. One call at a time. @throws OperatingError */
  async add({ read, seen }: AskedPaths): Promise<void> {
    const number = this.archives.length;
    const entries = [
      ...read.flatMap((path) => this.#entriesOf('read', path)),
      ...seen.flatMap((path) => this.#entriesOf('seen', path)),
    ].filter((entry) => !this.#has(entry, number));
    if (entries.length === 0) return;
    const whole = new Set(entries.filter(({ isWhole }) => isWhole).map(({ path }) => path));
    const paths = [...new Set(entries.map(({ path }) => path))].toSorted();
    const archive = join(this.#folder, `${number}.tar.gz`);
    const staged = join(this.#folder, 'staged');
    const names: string[] = [];
    for (const path of paths) {
      const status = statusOf(path);
      const isBlank = status?.isFile() === true && !(whole.has(path) && isReadable(path));
      if (isBlank) await writeBlank(staged + path, status);
      if (status !== null) names.push(`.${isBlank ? staged : ''}${path}\0`);
    }
    const unstage = `--transform=s,^\\.${staged.replaceAll(/[^\w/-]/g, '.')}/,./,S`;
    const options = ['--format=pax', '--sparse', '--hard-dereference', '--no-recursion', '--null', unstage];
    const packed = await execa('tar', ['-I', 'gzip -1', '-cf', archive, '-C', '/', ...options, '-T', '-'], {
      input: names.join(''),
      detached: true,
      reject: false,
    });
    await rm(staged, { recursive: true, force: true });
    // Status 1: a file has changed meanwhile.
    if (packed.exitCode !== 0 && packed.exitCode !== 1)
      throw new OperatingError('KUBERNETES_FAILED', `the files for the workers cannot be packed: ${packed.stderr}.`);
    for (const path of paths) if (!this.#named.has(path)) this.#named.set(path, number);
    for (const path of whole) this.#whole.set(path, number);
    this.archives.push(archive);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await rm(this.#folder, { recursive: true, force: true });
  }

  #has({ path, isWhole }: Entry, count: number): boolean {
    return ((isWhole ? this.#whole : this.#named).get(path) ?? count) < count;
  }

  #entriesOf(how: keyof AskedPaths, path: string): readonly Entry[] {
    const howAndPath = `${how} ${path}`;
    const entries = this.#entries.get(howAndPath) ?? entriesOf(path, how === 'read');
    this.#entries.set(howAndPath, entries);
    return entries;
  }
}

/** What has to be there for a program to find `path` as it is here. */
function entriesOf(path: string, isRead: boolean, depth: number = 0): readonly Entry[] {
  const chain = leftOut.test(path) ? [] : orElse(() => withLinks(path), []);
  const real = chain.at(-1);
  const status = real === undefined || leftOut.test(real) ? null : statusOf(real);
  if (real === undefined || status === null) return [];
  const listed = isRead && status.isDirectory() ? orElse(() => readdirSync(real), []) : [];
  const isWhole = isRead && status.isFile();
  const [, script, loader = script] = (isWhole && depth < 4 && interpreter.exec(headOf(real))) || [];
  return [
    ...[...chain.flatMap(withFolders), ...listed.map((name) => join(real, name))]
      .filter((other) => !leftOut.test(other) && statusOf(other) !== null)
      .map((other) => ({ path: other, isWhole: isWhole && other === real })),
    ...(loader === undefined ? [] : entriesOf(loader, true, depth + 1)),
  ];
}

/** Like `entriesOf`, from the status of the path alone. A folder that is read is always missing, because nobody has listed it. */
function unopenedEntries(path: string, isRead: boolean): readonly Entry[] {
  const entries = path === '/' ? [{ path }] : entriesOf(path, false);
  return entries.map((entry, at) => ({ ...entry, isWhole: isRead && at === entries.length - 1 }));
}

function withFolders(path: string): readonly string[] {
  return path === '/' ? [] : [...withFolders(dirname(path)), path];
}

/** Null also for sockets, pipes and devices. */
function statusOf(path: string): Stats | null {
  const status = orElse(() => lstatSync(path), null);
  return status !== null && (status.isFile() || status.isDirectory() || status.isSymbolicLink()) ? status : null;
}

function headOf(path: string): string {
  return orElse(() => {
    const descriptor = openSync(path, 'r');
    const head = Buffer.alloc(headBytes);
    const length = readSync(descriptor, head);
    closeSync(descriptor);
    return head.toString('latin1', 0, length);
  }, '');
}

async function writeBlank(path: string, { size, mode, atimeMs, mtimeMs }: Stats): Promise<void> {
  await mkdir(dirname(path), { recursive: true });
  await using file = await open(path, 'w');
  await file.truncate(size);
  await file.chmod((mode & 0o777) | constants.S_IRUSR);
  await file.utimes(Math.floor(atimeMs) / 1000, Math.floor(mtimeMs) / 1000);
}
