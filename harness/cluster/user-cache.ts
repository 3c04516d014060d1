/** Keeps the images and versions in the user's cache within its limit. */
import { randomUUID } from 'node:crypto';
import { readlinkSync, rmSync } from 'node:fs';
import { mkdir, readdir, realpath, rename, rm, stat, utimes, writeFile } from 'node:fs/promises';
import { hostname } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { execa } from 'execa';
import { cachePath, helperProgram, madeFolder, orElse, wholeNumber } from '#foundation';

const limitVariable = 'BALLOTPROOF_CACHE_MB';
const usualLimitMb = 10_240;
/** After this time, a file belongs to a killed command, unless its process is seen. */
const abandonedMs = 24 * 3_600_000;
const sizeTimeoutMs = 120_000;
/** In each folder, this one has a file `ENTRY MACHINE PID RANDOM` for each entry that a command uses. */
const inUse = '.in-use';
/** Process ids mean something only here. */
const machine = `${hostname()}-${orElse(() => readlinkSync('/proc/self/ns/pid'), '').replaceAll(/\D/g, '')}`;
const ownSuffix = ` ${machine} ${process.pid} ${randomUUID()}`;
const ownMarks = new Set<string>();

/** The name of an entry that depends on the architecture, because machines may share a cache. */
export function localName(name: string, architecture: string = process.arch): string {
  return `${name}-${architecture}`;
}

/** Keeps an entry, which need not exist yet, until this process ends. Call it before you look at the entry. */
export async function holdEntry(path: string): Promise<void> {
  const mark = join(dirname(path), inUse, basename(path) + ownSuffix);
  if (ownMarks.size === 0) process.once('exit', removeOwnMarks);
  ownMarks.add(mark);
  // It may be missing, or the cache may be read-only.
  await madeFolder(dirname(path))
    .then(() => mkdir(dirname(mark), { recursive: true }))
    .then(() => writeFile(mark, ''))
    .then(() => utimes(path, new Date(), new Date()))
    .catch(() => undefined);
}

/**
 * Removes the images and versions that were used longest ago, until all fit the limit. Those that a running command holds stay. `added`: the
 * folder that has grown. @throws UsageError if the limit is no number
 */
export async function trimCache(added: string): Promise<void> {
  const limitMb = wholeNumber(limitVariable, process.env[limitVariable] || String(usualLimitMb), 0, 2 ** 30);
  const paths = [added, ...['images', 'roots', 'versions'].map(cachePath)];
  const folders = new Set(await Promise.all(paths.map((path) => realpath(path).catch(() => path))));
  const entries = (await Promise.all([...folders].map(entriesIn))).flat();
  let bytes = entries.reduce((sum, entry) => sum + entry.bytes, 0);
  for (const entry of entries.toSorted((one, other) => one.usedMs - other.usedMs)) {
    if (bytes <= limitMb * 2 ** 20) return;
    if (await isHeld(entry.path)) continue;
    // No other command may find half of it.
    const hidden = join(dirname(entry.path), `.removing-${randomUUID()}`);
    await rename(entry.path, hidden).catch(() => undefined);
    await remove(hidden);
    bytes -= entry.bytes;
  }
}

type Entry = Readonly<{ path: string; bytes: number; usedMs: number }>;

/** Also removes what killed commands have left. */
async function entriesIn(folder: string): Promise<readonly Entry[]> {
  const entries: Entry[] = [];
  for (const name of await namesIn(folder)) {
    const path = join(folder, name);
    const usedMs = await changedMs(path);
    if (!name.startsWith('.')) entries.push({ path, usedMs, bytes: await bytesOf(path) });
    else if (/^\.(?:saving|unpacking|removing)-/.test(name) && usedMs < Date.now() - abandonedMs) await remove(path);
  }
  for (const name of await namesIn(join(folder, inUse))) {
    const mark = join(folder, inUse, name);
    const [place, pid] = name.split(' ').slice(-3);
    if (place === machine ? !isRunning(Number(pid)) : (await changedMs(mark)) < Date.now() - abandonedMs)
      await remove(mark);
  }
  return entries;
}

async function isHeld(path: string): Promise<boolean> {
  return (await namesIn(join(dirname(path), inUse))).some((name) => name.startsWith(`${basename(path)} `));
}

async function bytesOf(path: string): Promise<number> {
  const { stdout } = await execa(helperProgram('du'), ['-sk', path], { reject: false, timeout: sizeTimeoutMs });
  return (Number.parseInt(stdout, 10) || 0) * 1024;
}

function removeOwnMarks(): void {
  for (const mark of ownMarks) orElse(() => rmSync(mark), undefined);
}

function isRunning(pid: number): boolean {
  return orElse(() => process.kill(pid, 0), false);
}

function namesIn(folder: string): Promise<readonly string[]> {
  return readdir(folder).catch(() => []);
}

async function changedMs(path: string): Promise<number> {
  return (await stat(path).catch(() => null))?.ctimeMs ?? 0;
}

function remove(path: string): Promise<void> {
  return rm(path, { recursive: true, force: true }).catch(() => undefined);
}
