import { execFileSync } from 'node:child_process';
import { mkdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import type { Rng } from '#foundation';
import { Timer } from '../agenda.ts';
import type { Descriptor } from '../descriptor.ts';
import type { Host } from '../host.ts';
import { ERROR, MS, SECOND, US } from '../linux.ts';
import { bindDirectory, mountMemory, unmount } from '../mounts.ts';
import { nodePlaces } from '../places.ts';
import type { DiskTrouble } from '../protocol.ts';
import { NameJournal } from './name-journal.ts';
import { UnsyncedFile } from './unsynced-file.ts';

/** As ext4 does. */
const commitEveryNs = 5 * SECOND;

/** The data directory of a node. It is in memory during the run, and knows what a power failure would lose. */
export class Disk {
  readonly device: number;
  readonly names: NameJournal;
  /** The node's wall time at the last write to each inode. */
  readonly writtenAtNs: Map<number, number> = new Map();
  trouble: DiskTrouble | null = null;
  readonly #host: Host;
  readonly #rng: Rng;
  readonly #own: string;
  readonly #unsynced = new Map<number, UnsyncedFile>();
  readonly #commitTimer = new Timer(() => this.commit());

  constructor(host: Host) {
    const { own, data } = nodePlaces(host.name);
    this.#host = host;
    this.#rng = host.world.rng.fork(`disk of ${host.name}`);
    this.#own = `${own}/disk`;
    mountMemory(this.#own);
    mkdirSync(`${this.#own}/data`);
    bindDirectory(`${this.#own}/data`, data);
    this.device = statSync(data).dev;
    this.names = new NameJournal(data, this.#own);
    this.commit();
  }

  /** The error of a write or sync; 0: none. */
  errorOf(needsRoom: boolean): number {
    return this.trouble === 'broken' ? ERROR.EIO : this.trouble === 'full' && needsRoom ? ERROR.ENOSPC : 0;
  }

  drawSyncNs(): number {
    return this.trouble === 'slow' ? this.#rng.int(100 * MS, 600 * MS) : this.#rng.int(100 * US, 2100 * US);
  }

  /** Call it before each change to a file. `file`: a copy of a descriptor, or a path and its inode. */
  changing(file: Pick<Descriptor, 'inode' | 'copy'> | Readonly<{ inode: number; path: string }>): UnsyncedFile {
    const path = 'path' in file ? file.path : `/proc/self/fd/${file.copy}`;
    const unsynced = this.#unsynced.get(file.inode) ?? new UnsyncedFile(path);
    this.#unsynced.set(file.inode, unsynced);
    this.writtenAtNs.set(file.inode, this.#host.clock.wallNs);
    return unsynced;
  }

  /** Null: all files. */
  sync(inode: number | null): void {
    for (const synced of inode === null ? this.#unsynced.keys() : [inode]) this.#forget(synced);
    this.commit();
  }

  /** Writes the journal: names and truncations. */
  commit(): void {
    const { agenda } = this.#host.world;
    agenda.set(this.#commitTimer, agenda.nowNs + commitEveryNs);
    this.names.commit();
    for (const [inode, file] of this.#unsynced) {
      file.commitTruncation();
      if (file.isDeleted) this.#forget(inode);
    }
  }

  /** With `keepsNames` the journal is written first, as it may be at any time. Returns whether an unsynced file was really lost. */
  losePower(keepsNames: boolean): boolean {
    const marker = `${this.#own}/unsynced`;
    writeFileSync(marker, '');
    this.changing({ inode: statSync(marker).ino, path: marker }).beforeWrite(0, 1);
    writeFileSync(marker, 'x');
    if (keepsNames) this.commit();
    for (const file of this.#unsynced.values()) file.loseChanges();
    this.names.loseChanges();
    this.sync(null);
    const isLost = statSync(marker).size === 0;
    rmSync(marker);
    return isLost;
  }

  /** Copies the data to the directory of the run. No program may be left. */
  save(): void {
    const { data } = nodePlaces(this.#host.name);
    unmount(data);
    execFileSync('cp', ['-R', '--sparse=always', `${this.#own}/data/.`, data]);
  }

  #forget(inode: number): void {
    this.#unsynced.get(inode)?.close();
    this.#unsynced.delete(inode);
  }
}
