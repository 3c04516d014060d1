import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cp, type FileHandle, mkdir, open, readFile, rename, rm, stat, statfs } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { OperatingError, waitUntil } from '#foundation';
import { dataFiles } from '../data-files.ts';
import { runProgram } from './run-program.ts';
import { tryWrite } from './try-write.ts';
import { type WatchedByte, watchRead } from './watch-read.ts';

/** Sparse: the file takes only the space that is written. */
const sizeBytes = 8 * 2 ** 30;
const unmountTimeoutMs = 10_000;
const releaseTimeoutMs = 1500;
const probeName = '.probe';
const unsyncedName = '.unsynced';
const ballastName = '.ballast';
/** The part of a full disk that is written chunk by chunk. */
const writtenBytes = 16 * 2 ** 20;

/** Opens the mount point. Without a disk on it, an ioctl would hit the file system of the host. */
const openDisk = `
open(my $disk, "<", $ARGV[0]) or die $!; (my $parent = $ARGV[0]) =~ s{/[^/]+$}{/.};
my @own = stat($disk) or die $!; my @around = stat($parent) or die $!; $own[0] != $around[0] or die "no disk is mounted";`;

/**
 * Shuts the file system down (EXT4_IOC_SHUTDOWN): from then on every access fails. Flags: 1 writes its journal first, 2 does not, like a
 * power failure. Perl is in every Debian and needs no headers.
 */
const shutDown = `${openDisk}
my $flags = pack("L", $ARGV[1]); ioctl($disk, 0x8004587D, $flags) or die $!;`;

/**
 * Freezes the file system repeatedly (FIFREEZE, FITHAW), so that syncs have to wait. It thaws the file system and exits when its standard
 * input closes, which includes the death of the controller.
 */
const freezeAgain = `${openDisk}
my $none = pack("L", 0); my $input = ""; vec($input, 0, 1) = 1; $| = 1;
for (;;) {
  ioctl($disk, 0xC0045877, $none) or die $!; print "x"; select(undef, undef, undef, 0.15);
  ioctl($disk, 0xC0045878, $none) or die $!;
  exit if select(my $ready = $input, undef, undef, 0.03);
}`;

/**
 * A disk for one node: an ext4 file system in a file, mounted on this machine. It can be full, slow or broken, and loses what was not synced
 * when its power fails. Needs root.
 */
export class NodeDisk {
  readonly mountPoint: string;
  readonly #file: string;
  /** The files of an image are older. */
  #createdMs = 0;
  #isUsed = false;
  /** Ends the slowdown. */
  #thaw: (() => Promise<void>) | null = null;

  private constructor(mountPoint: string) {
    this.mountPoint = mountPoint;
    this.#file = fileOf(mountPoint);
  }

  /** Makes an empty disk and mounts it on `mountPoint`. The backing file is next to the mount point. */
  static async create(mountPoint: string): Promise<NodeDisk> {
    const disk = new NodeDisk(mountPoint);
    await mkdir(mountPoint, { recursive: true });
    const file = await open(disk.#file, 'w');
    await file.truncate(sizeBytes);
    await file.close();
    await runProgram('mkfs.ext4', '-q', '-F', '-m', '0', disk.#file); // 0: root gets no reserve on a full disk
    disk.#createdMs = (await stat(disk.#file)).mtimeMs;
    await disk.#mount();
    return disk;
  }

  /**
   * After a failed repair the mount point is an empty folder of the host. No fault may hit it, and no node may take it for its data.
   * @throws OperatingError DISK_NOT_MOUNTED
   */
  async requireMounted(): Promise<void> {
    const [own, around] = await Promise.all([stat(this.mountPoint), stat(dirname(this.mountPoint))]);
    if (own.dev === around.dev)
      throw new OperatingError('DISK_NOT_MOUNTED', `No disk is mounted on ${this.mountPoint}.`);
  }

  /**
   * Loses what was not synced. With `keepsNames` the journal is written first, as it may be at any time: new names survive without their
   * contents. No process may use the disk. Returns whether an unsynced file was really lost.
   */
  async losePower(keepsNames = false): Promise<boolean> {
    await this.requireMounted();
    const marker = join(this.mountPoint, unsyncedName);
    const file = await open(marker, 'w');
    await file.write('x'.repeat(4096));
    await file.close();
    await runProgram('perl', '-e', shutDown, this.mountPoint, keepsNames ? '1' : '2');
    await this.repair();
    const found = await stat(marker).catch((error: NodeJS.ErrnoException) => {
      if (error.code === 'ENOENT') return null;
      throw error;
    });
    return found === null || found.size === 0;
  }

  /** Whether the node has ever written a file here. A broken disk cannot tell, and keeps its last answer. */
  async isUsed(): Promise<boolean> {
    const own = [probeName, unsyncedName, ballastName].map((name) => join(this.mountPoint, name));
    const files = this.#isUsed ? [] : await dataFiles(this.mountPoint).catch(() => []);
    this.#isUsed ||= files.some(({ path, status }) => status.mtimeMs >= this.#createdMs && !own.includes(path));
    return this.#isUsed;
  }

  /** Makes all that was written so far survive a power failure. */
  async sync(): Promise<void> {
    await runProgram('sync', '--file-system', this.mountPoint);
  }

  /** From now on every access fails, until `repair`. */
  async breakDown(): Promise<void> {
    await this.requireMounted();
    await runProgram('perl', '-e', shutDown, this.mountPoint, '1');
  }

  /** Mounts the disk again after a shutdown. No process may use it. */
  async repair(): Promise<void> {
    await unmount(this.mountPoint);
    await this.#release();
    await this.#mount();
  }

  /** Fills the disk. The last megabytes are written, because the file system's own overhead is unknown. */
  async fill(): Promise<void> {
    await this.requireMounted();
    const ballast = join(this.mountPoint, ballastName);
    const { bavail, bsize } = await statfs(this.mountPoint);
    await runProgram('fallocate', '--length', String(bavail * bsize - writtenBytes), ballast);
    const file = await open(ballast, 'a');
    try {
      for (const chunkBytes of [2 ** 20, bsize]) await writeUntilFull(file, Buffer.alloc(chunkBytes, 1));
    } finally {
      await file.close();
    }
  }

  async empty(): Promise<void> {
    await rm(join(this.mountPoint, ballastName), { force: true });
  }

  /** From now on syncs take about 150 ms longer, until `speedUp`. */
  async slowDown(): Promise<void> {
    await this.requireMounted();
    // high priority, because the disk stays fast while this process waits for the processor
    const freezer = spawn('nice', ['-n', '-20', 'perl', '-e', freezeAgain, this.mountPoint], {
      stdio: ['pipe', 'pipe', 'inherit'],
    });
    const ended = once(freezer, 'close');
    this.#thaw = async () => {
      freezer.stdin.end();
      freezer.stdout.resume();
      await ended;
    };
    await Promise.race([once(freezer.stdout, 'data'), ended]);
    freezer.stdout.resume();
  }

  async speedUp(): Promise<void> {
    await this.#thaw?.();
    this.#thaw = null;
  }

  tryWrite(): Promise<number | 'full' | 'broken'> {
    return tryWrite(join(this.mountPoint, probeName));
  }

  /** Watches a byte of a file while the node is down. */
  watchRead(path: string, at: number): Promise<WatchedByte> {
    return watchRead(path, at);
  }

  async #mount(): Promise<void> {
    // By default ext4 writes a file when it is renamed, which hides a missing sync.
    await runProgram('mount', '-o', 'loop,noauto_da_alloc', this.#file, this.mountPoint);
  }

  /**
   * Frees the file from its dead file system. Any container that starts at this moment, even an unrelated one, copies all mounts and holds
   * them for a while, and a sandbox may hold them for good. A file that is mounted again while it is held is still without power, so a copy
   * replaces it.
   */
  async #release(): Promise<void> {
    const isReleased = async (): Promise<boolean> => (await runProgram('losetup', '--associated', this.#file)) === '';
    if (await waitUntil(isReleased, { timeoutMs: releaseTimeoutMs, everyMs: 50 })) return;
    const copy = `${this.#file}.copy`;
    try {
      await runProgram('cp', '--sparse=always', this.#file, copy);
      await rename(copy, this.#file);
    } finally {
      await rm(copy, { force: true });
    }
  }
}

async function writeUntilFull(file: FileHandle, chunk: Buffer): Promise<void> {
  try {
    for (;;) {
      await file.write(chunk);
      await file.datasync(); // space is only used once the blocks are allocated
    }
  } catch (error) {
    if (!(error instanceof Error && 'code' in error && error.code === 'ENOSPC')) throw error;
  }
}

/** The name of a mount point whose files are kept after the run. */
const keptName = 'data';

/** Unmounts and removes all disks of a run, including those left by a killed controller. The files of a disk mounted on `data` are kept. */
export async function removeDisks(runDirectory: string): Promise<void> {
  for (const mountPoint of await mountPoints()) {
    if (!mountPoint.startsWith(`${join(runDirectory, 'nodes')}/`)) continue;
    const kept = `${mountPoint}.kept`;
    const isKept = basename(mountPoint) === keptName;
    if (isKept) await copyFiles(mountPoint, kept);
    await unmount(mountPoint);
    await rm(fileOf(mountPoint), { force: true });
    await rm(mountPoint, { recursive: true, force: true });
    if (isKept) await rename(kept, mountPoint);
  }
}

async function copyFiles(from: string, to: string): Promise<void> {
  await rm(to, { recursive: true, force: true }); // an earlier attempt may have been interrupted
  await cp(from, to, {
    recursive: true,
    filter: (path) => ![probeName, unsyncedName, ballastName, 'lost+found'].includes(basename(path)),
  });
}

/** A container that was killed a moment ago may still use the disk. @throws OperatingError DISK_IN_USE */
async function unmount(mountPoint: string): Promise<void> {
  let failure: unknown = null;
  const tried = async (): Promise<boolean> => {
    failure = await runProgram('umount', mountPoint).then(
      () => null,
      (error: unknown) => error,
    );
    return failure === null;
  };
  if (await waitUntil(tried, { timeoutMs: unmountTimeoutMs, everyMs: 100 })) return;
  throw new OperatingError('DISK_IN_USE', `${mountPoint} cannot be unmounted.`, { cause: failure });
}

/** The mount points below `directory`, and the files there that are loop devices. */
export async function mountedBelow(directory: string): Promise<readonly string[]> {
  const isBelow = (path: string): boolean => path.startsWith(`${directory}/`);
  const loops = await runProgram('losetup', '--list', '--noheadings', '--output', 'BACK-FILE').catch(() => '');
  return [...(await mountPoints()), ...loops.split('\n').map((line) => line.trim())].filter(isBelow);
}

function fileOf(mountPoint: string): string {
  return join(dirname(mountPoint), 'disk.img');
}

/** The mount points of this machine. The kernel writes spaces and backslashes in octal. */
async function mountPoints(): Promise<readonly string[]> {
  const lines = (await readFile('/proc/self/mounts', 'utf8').catch(() => '')).trim().split('\n');
  return lines.map((line) =>
    (line.split(' ')[1] ?? '').replaceAll(/\\(\d{3})/g, (_, code: string) =>
      String.fromCharCode(Number.parseInt(code, 8)),
    ),
  );
}

/** What faults do to a disk, real or simulated. */
export type FaultyDisk = Pick<
  NodeDisk,
  'isUsed' | 'losePower' | 'fill' | 'empty' | 'slowDown' | 'speedUp' | 'breakDown' | 'repair' | 'tryWrite' | 'watchRead'
> &
  Partial<Pick<NodeDisk, 'requireMounted'>>;
