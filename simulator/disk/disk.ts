import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, realpathSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { helperProgram, orElse, type Rng } from '#foundation';
import { ERRNO } from '#simulator/tracer/constants';
import { Timer } from '../clock/agenda.ts';
import { MS, SECOND, US } from '../linux.ts';
import type { Host } from '../machine/host.ts';
import { nodePlaces } from '../places.ts';
import type { Descriptor } from '../processes/descriptor.ts';
import type { DiskTrouble } from '../protocol.ts';
import { bindDirectory, mountMemory, unmount } from '../sandbox/mounts.ts';
import { hasPrivateNodes } from '../sandbox/private-nodes.ts';
import { packData, unpackData } from './data-archive.ts';
import { inPages, pageBytes, type Range } from './file-content.ts';
import { Journal } from './journal.ts';
import { NameJournal } from './name-journal.ts';
import { PageCache, type SyncRequest } from './page-cache.ts';
import { type PowerLoss, powerLosses, realLosses, totalLoss } from './power-loss.ts';
import { ReservedSpace } from './reserved-space.ts';
import { StoredFile } from './stored-file.ts';
import type { UnsyncedFile } from './unsynced-file.ts';
import { UnsyncedNames } from './unsynced-names.ts';
import { leaveError, takeError } from './untold-errors.ts';

/** As ext4 does. */
const commitEveryNs = 5 * SECOND;
/** A filling disk takes appends to a last block that so many of them would fill. Smaller ones would meet no error within a fault. */
const lastAppendsMax = 16;

/** A regular file: a copy of a descriptor, or a path and its inode. */
export type DiskFile = Pick<Descriptor, 'inode' | 'copy'> | Readonly<{ inode: number; path: string }>;

/** The data directory of a node. It is in memory during the run, and knows what a power failure would lose. */
export class Disk {
  readonly device: number;
  readonly cache: PageCache;
  readonly names: NameJournal;
  readonly reserved: ReservedSpace = new ReservedSpace();
  /** The node's wall time at the last change of each inode. */
  readonly writtenAtNs: Map<number, number> = new Map();
  /** The files that it has from a folder of the user, with their real times. They may be private, so only changed ones are saved. */
  readonly hostFiles: Map<string, number> = new Map();
  powerFailures = 0;
  readonly #host: Host;
  readonly #rng: Rng;
  readonly #own: string;
  /** Null: new names reach the disk with the journal, as in ext4. */
  readonly #unsyncedNames: UnsyncedNames | null;
  readonly #commitTimer = new Timer(() => this.#commit());
  #trouble: DiskTrouble | null = null;
  /** Whether it is full, and has not cut a write since. */
  #isFilling = false;
  /** Null: the power has never failed. */
  #nextLosses: PowerLoss[] | null = null;

  constructor(host: Host) {
    const { own, data } = nodePlaces(host.name);
    this.#host = host;
    this.#rng = host.world.rng.fork(`disk of ${host.name}`);
    this.#own = `${own}/disk`;
    mountMemory(this.#own);
    mkdirSync(`${this.#own}/data`);
    bindDirectory(`${this.#own}/data`, data);
    this.device = statSync(data).dev;
    const journal = new Journal(() => this.#commitLater());
    this.cache = new PageCache(journal);
    this.#unsyncedNames = host.world.request.needsFolderSync === true ? new UnsyncedNames() : null;
    this.names = new NameJournal(data, this.#own, journal, this.#unsyncedNames);
    this.#fill();
  }

  get trouble(): DiskTrouble | null {
    return this.#trouble;
  }

  set trouble(trouble: DiskTrouble | null) {
    this.#trouble = trouble;
    this.#isFilling = trouble === 'full';
  }

  /** The error of a write or sync; 0: none. */
  errorOf(needsRoom: boolean): number {
    return this.trouble === 'broken' ? ERRNO.EIO : this.trouble === 'full' && needsRoom ? ERRNO.ENOSPC : 0;
  }

  /** Returns the function that ends the sync. */
  beginSync(request: SyncRequest): (isDone: boolean) => void {
    const end = this.cache.beginSync(request);
    const saveNames = this.#unsyncedNames?.beginSync(request);
    return (isDone) => {
      if (isDone) saveNames?.();
      end(isDone);
    };
  }

  /** Call it when a sync fails. `told`: the open file that gets the error now. The pages of `sync` and `syncfs` are spared. */
  failSync(request: SyncRequest, error: number, told: Descriptor | null): void {
    if (request === 'everything') return;
    for (const { inode, range } of request.parts)
      if (this.cache.failSync(inode, range)) leaveError(this.#host, inode, error);
    if (told !== null) takeError(told);
  }

  drawSyncNs(): number {
    return this.trouble === 'slow' ? this.#rng.int(100 * MS, 600 * MS) : this.#rng.int(100 * US, 2100 * US);
  }

  /** How many bytes from the start of the range need no new block. A full disk refuses even an append that fits the last block. */
  roomIn(file: Descriptor, { from, to }: Range): number {
    const written = new Map(this.unsynced(file).content.pagesIn({ from, to }));
    let end = from;
    while (end < to) {
      const { from: page } = inPages({ from: end, to });
      const reservedEnd = this.reserved.endAt(file.inode, end);
      if (reservedEnd > end) end = reservedEnd;
      else if (end < file.size && written.has(page)) end = page + pageBytes;
      else break;
    }
    return Math.min(end, to) - from;
  }

  /** How many bytes of a write a full disk takes. The first write that crosses the end of a block gets its last free blocks, which are too few. */
  takeRoom(file: Descriptor, { from, to }: Range): number {
    const room = this.roomIn(file, { from, to });
    if (!this.#isFilling || from + room === to) return room;
    const firstEnd = Math.ceil((from + Math.max(1, room)) / pageBytes) * pageBytes;
    if (firstEnd >= to) return from % pageBytes > 0 && firstEnd - from <= lastAppendsMax * (to - from) ? to - from : 0;
    this.#isFilling = false;
    return firstEnd + pageBytes * this.#rng.int(0, Math.floor((to - 1 - firstEnd) / pageBytes)) - from;
  }

  /** Call it before each change to a file. */
  unsynced(file: DiskFile): UnsyncedFile {
    return this.cache.file(file.inode, () => new StoredFile('path' in file ? file.path : `/proc/self/fd/${file.copy}`));
  }

  /** Sets the time of the last change. */
  touch(inode: number): void {
    this.writtenAtNs.set(inode, this.#host.clock.wallNs);
  }

  /** `run` gives the file this size, and returns a negative number if it fails. */
  truncate(file: DiskFile, size: number, run: () => number): number {
    const unsynced = this.unsynced(file);
    const isGrowing = size > unsynced.content.size;
    const result = unsynced.resize(size, run);
    if (result < 0) return result;
    if (!isGrowing) this.reserved.remove(file.inode, { from: size, to: Number.POSITIVE_INFINITY });
    this.touch(file.inode);
    return result;
  }

  /** With `keepsNames` the journal is written first, as it may be at any time. Returns whether an unsynced file was really lost. */
  losePower(keepsNames: boolean): boolean {
    this.powerFailures += 1;
    if (keepsNames) this.#unsyncedNames?.beginSync('everything')();
    if (keepsNames) this.#commit();
    this.cache.losePower(this.#drawLoss());
    this.#unsyncedNames?.undoAll();
    // The drawn loss may spare any file, so the proof has a loss of its own.
    const path = `${this.#own}/unsynced`;
    writeFileSync(path, '');
    this.unsynced({ inode: statSync(path).ino, path }).write({ from: 0, to: 1 }, () => {
      writeFileSync(path, 'x');
      return 1;
    });
    this.cache.losePower(totalLoss);
    const isLost = statSync(path).size === 0;
    rmSync(path);
    return isLost;
  }

  /** Keeps a copy of the data for `erase`. */
  keep(): void {
    packData(`${this.#own}/data`, this.#own);
  }

  /** Makes it a new disk, so that no power failure brings its files back. No program may be left. */
  erase(next: 'first' | 'kept' = 'first'): void {
    const data = `${this.#own}/data`;
    this.beginSync('everything')(true);
    for (const name of readdirSync(data)) rmSync(`${data}/${name}`, { recursive: true });
    if (next === 'first') return this.#fill();
    unpackData(data, this.#own);
    this.#commit();
  }

  /** Copies the data to the directory of the run. No program may be left. */
  save(): void {
    const { data, directory } = nodePlaces(this.#host.name);
    if (this.#host.world.request.packsData === true) return packData(data, directory);
    for (const [path, mtimeMs] of this.hostFiles) {
      // A node may have put a link there, which could lead to a real file.
      const isSame = orElse(() => realpathSync(path) === path && statSync(path).mtimeMs === mtimeMs, false);
      if (isSame) rmSync(path);
    }
    if (hasPrivateNodes(this.#host.world.request)) return; // it is saved with the rest of its folder
    unmount(data);
    execFileSync(helperProgram('cp'), ['-R', '--sparse=always', `${this.#own}/data/.`, data], { stdio: 'pipe' });
  }

  /**
   * Every kind of loss occurs before one is repeated. A run may have only one power failure, so the first is total, which shows any missing
   * sync. A crash at a call is exempt: it is aimed at the middle of a change, where a partial loss does more harm. A scene
   * looks only for missing syncs.
   */
  #drawLoss(): PowerLoss {
    const { network, request } = this.#host.world;
    if (!network.gate.isOpen || request.tearsNoWrites === true) return totalLoss;
    this.#nextLosses ??= this.#host.isHalted ? [] : [totalLoss];
    if (this.#nextLosses.length === 0)
      this.#nextLosses = this.#rng.shuffled(request.hasRealPower === true ? realLosses : powerLosses(this.#rng));
    return this.#nextLosses.pop() as PowerLoss;
  }

  /** Gives the empty disk its first data. */
  #fill(): void {
    const { name, world } = this.#host;
    const { data, firstData } = nodePlaces(name);
    if (Object.hasOwn(world.request.firstData ?? {}, name)) unpackData(data, firstData);
    this.#commit();
  }

  #commit(): void {
    this.#commitLater();
    this.cache.commit();
  }

  #commitLater(): void {
    const { agenda } = this.#host.world;
    agenda.set(this.#commitTimer, agenda.nowNs + commitEveryNs);
  }
}
