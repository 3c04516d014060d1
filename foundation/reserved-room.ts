import { randomBytes, randomUUID } from 'node:crypto';
import {
  appendFileSync,
  linkSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statfsSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { orElse } from './or-else.ts';

const sparePrefix = '.room-';
/** Each file that is written on a full disk uses one spare file. These are their sizes, as shares of the largest file. */
const spareShares = [1, 1, 0.6, 0.25, 0, 0, 0, 0];
const spareBytesMin = 16 * 1024;

/** Keeps spare files in an existing folder, with which `writeEssential` and `appendEssential` can write there on a full disk. It never throws. */
export class ReservedRoom implements Disposable {
  readonly #directory: string;

  constructor(directory: string) {
    this.#directory = directory;
    this.growTo(0);
  }

  /** Reserves room for reports whose largest file has `fileBytes`. It is cheap if the room is there already. */
  growTo(fileBytes: number): void {
    const paths = spareShares.map((_share, number) => join(this.#directory, `${sparePrefix}${number}`));
    for (const [number, path] of paths.entries()) {
      const wantedBytes = Math.ceil((fileBytes * (spareShares[number] ?? 0)) / spareBytesMin) * spareBytesMin;
      const bytes = sizeOf(path);
      // The reserve itself must not fill a small disk, so it grows only while as much stays free.
      const mayGrow =
        wantedBytes > bytes &&
        paths.reduce((sum, one) => sum + sizeOf(one), 2 * (wantedBytes - bytes)) <= freeBytes(this.#directory);
      const missingBytes = (mayGrow ? wantedBytes : spareBytesMin) - bytes;
      // A file system that compresses would reserve nothing for zeros.
      if (missingBytes > 0) succeeds(() => appendFileSync(path, randomBytes(missingBytes)));
    }
  }

  [Symbol.dispose](): void {
    for (const { path } of sparesIn(this.#directory)) succeeds(() => rmSync(path));
  }
}

/**
 * Replaces a file atomically. On a full disk it uses the room that any process has reserved in the folder `room`. It never throws: false means
 * that the file is unchanged.
 */
export function writeEssential(path: string, text: string, room: string = dirname(path)): boolean {
  const draft = `${path}.${process.pid}`;
  const write = (): void => {
    writeFileSync(draft, text);
    renameSync(draft, path);
  };
  if (succeeds(write)) return true;
  const bytes = Buffer.byteLength(text);
  const spares = sparesIn(room);
  // No block is freed before the text is written, because another program could take it.
  const overwrite = (spare: string): void => {
    renameSync(spare, draft);
    writeFileSync(draft, text, { flag: 'r+' });
    truncateSync(draft, bytes);
    const old = `${draft}.old`;
    succeeds(() => linkSync(path, old));
    renameSync(draft, path);
    succeeds(() => renameSync(old, join(room, `${sparePrefix}${randomUUID()}`)));
  };
  const fitting = spares.find((spare) => spare.bytes >= bytes);
  if (fitting !== undefined && succeeds(() => overwrite(fitting.path))) return true;
  // The text is larger than each spare file, or the file system never overwrites a block.
  const isEnough = spares.reduce((sum, spare) => sum + spare.bytes, 0) >= bytes;
  if (isEnough && spares.some((spare) => succeeds(() => rmSync(spare.path)) && succeeds(write))) return true;
  succeeds(() => rmSync(draft));
  return false;
}

/** Appends all of `text` or nothing, and is otherwise like `writeEssential`. On a full disk, only one process at a time may append. */
export function appendEssential(path: string, text: string, room: string = dirname(path)): boolean {
  const bytes = sizeOf(path);
  if (succeeds(() => appendFileSync(path, text))) return true;
  succeeds(() => truncateSync(path, bytes));
  return orElse(() => writeEssential(path, (bytes === 0 ? '' : readFileSync(path, 'utf8')) + text, room), false);
}

/** The smallest first. `bytes` counts whole blocks. */
function sparesIn(directory: string): readonly Readonly<{ path: string; bytes: number }>[] {
  return orElse(() => readdirSync(directory), [])
    .filter((name) => name.startsWith(sparePrefix))
    .map((name) => join(directory, name))
    .map((path) => ({ path, bytes: orElse(() => Math.max(statSync(path).blocks * 512, sizeOf(path)), 0) }))
    .toSorted((one, other) => one.bytes - other.bytes);
}

function freeBytes(directory: string): number {
  const disk = orElse(() => statfsSync(directory), null);
  return disk === null ? 0 : disk.bavail * disk.bsize;
}

function sizeOf(path: string): number {
  return orElse(() => statSync(path).size, 0);
}

function succeeds(act: () => void): boolean {
  try {
    act();
    return true;
  } catch {
    return false;
  }
}
