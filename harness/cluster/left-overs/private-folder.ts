/** What may have a secret lies outside the store, because CI uploads that however a command has ended. */
import { randomInt } from 'node:crypto';
import {
  accessSync,
  chmodSync,
  constants,
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  rmSync,
  statfsSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import {
  fileTextOrNull,
  hasProc,
  hasSurelyEnded,
  identifyProcess,
  isObject,
  isProcessIdentity,
  jsonOrNull,
  orElse,
} from '#foundation';
import { removeDisks } from '../injectors/disk/node-disk.ts';
import { ownedFileName } from './owned-processes.ts';

const prefix = 'ballotproof-private-';
const ownerName = 'owner.json';
const contentName = 'run';
/** Unlike the usual temporary folder, it is on a disk on almost all machines. */
const lastingFolder = '/var/tmp';
/** The types of tmpfs and ramfs. */
const memoryTypes = [0x01021994, 0x858458f6];

/** A temporary folder of one run. It names its owner, so that any later command can remove it, even if the store is gone. */
export class PrivateFolder implements Disposable {
  readonly path: string;
  readonly #top: string;
  readonly #removeAtExit = (): void => this[Symbol.dispose]();

  constructor(parent: string, runDirectory: string) {
    // The names are short, because the path of a socket in the data has a limit.
    this.#top = join(parent, `${prefix}${randomInt(2 ** 32)}`);
    this.path = join(this.#top, contentName, String(randomInt(2 ** 40)));
    // The nodes of root may become another user, who can then enter only a path that it knows.
    const mode = process.getuid?.() === 0 ? 0o711 : 0o700;
    mkdirSync(this.#top, mode);
    const owner = { controller: hasProc() ? identifyProcess(process.pid) : null, runDirectory: resolve(runDirectory) };
    writeFileSync(join(this.#top, ownerName), JSON.stringify(owner));
    mkdirSync(dirname(this.path), mode);
    mkdirSync(this.path);
    process.on('exit', this.#removeAtExit);
  }

  /** What it cannot remove stays for `clean`, which reports that. */
  [Symbol.dispose](): void {
    process.off('exit', this.#removeAtExit);
    orElse(() => remove(this.#top), undefined);
  }
}

/**
 * The folder for the private folder of a run. An engine may see only the usual temporary one. `needsDisk`: nodes keep their data there, and
 * in memory it would fill the machine, and their syncs would take no time.
 */
export function privateParent(runDirectory: string, { needsDisk }: Readonly<{ needsDisk: boolean }>): string {
  const store = dirname(dirname(resolve(runDirectory)));
  const usable = parents().filter((folder) => !join(folder, '/').startsWith(`${store}/`) && isWritable(folder));
  const onDisk = needsDisk ? usable.find((folder) => !memoryTypes.includes(statfsSync(folder).type)) : undefined;
  return onDisk ?? usable[0] ?? tmpdir();
}

/** The private folder of a run whose command has ended. */
export type AbandonedFolder = Readonly<{ path: string; runDirectory: string }>;

/** Those of this user, whatever their store. */
export function abandonedFolders(): readonly AbandonedFolder[] {
  const paths = parents().flatMap((parent) =>
    orElse(() => readdirSync(parent), []).flatMap((name) => (name.startsWith(prefix) ? join(parent, name) : [])),
  );
  return paths.flatMap((path) => {
    const status = lstatSync(path, { throwIfNoEntry: false });
    if (status?.isDirectory() !== true || status.uid !== process.getuid?.()) return [];
    const owner = jsonOrNull(fileTextOrNull(join(path, ownerName)) ?? '');
    const { controller, runDirectory } = isObject(owner) ? owner : { controller: null, runDirectory: null };
    const hasEnded = hasProc() && isProcessIdentity(controller) && hasSurelyEnded(controller);
    return hasEnded && typeof runDirectory === 'string' ? { path, runDirectory } : [];
  });
}

/** It stays while the processes of its run, which is in another store, may still use it. */
export async function removeAbandoned({ path, runDirectory }: AbandonedFolder): Promise<void> {
  if (existsSync(join(runDirectory, ownedFileName))) return;
  const content = join(path, contentName);
  for (const name of orElse(() => readdirSync(content), [])) await removeDisks(join(content, name));
  remove(path);
}

function parents(): readonly string[] {
  return [...new Set([resolve(tmpdir()), lastingFolder])];
}

function isWritable(folder: string): boolean {
  return orElse(() => accessSync(folder, constants.W_OK), null) !== null;
}

/** The owner goes last, so that a rest is found again. */
function remove(top: string): void {
  openFolders(top);
  for (const path of [join(top, contentName), top]) rmSync(path, { recursive: true, force: true, maxRetries: 3 });
}

/** A node or a build may have made a folder read-only. */
export function openFolders(folder: string): void {
  orElse(() => chmodSync(folder, 0o700), undefined);
  for (const entry of orElse(() => readdirSync(folder, { withFileTypes: true }), []))
    if (entry.isDirectory()) openFolders(join(folder, entry.name));
}
