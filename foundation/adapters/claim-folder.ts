import { closeSync, existsSync, openSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileTextOrNull } from '../file-text-or-null.ts';
import { isObject, jsonOrNull } from '../json-value.ts';
import { orElse } from '../or-else.ts';
import { hasProc, hasSurelyEnded, identifyProcess, isOfThisPlace, isProcessIdentity } from '../process-identity.ts';

/** An owner touches its file this often, for those who cannot see its process. */
const touchEveryMs = 1_000;
const silenceMaxMs = 15_000;

/**
 * Makes this process the only owner of an existing folder, until it disposes of the claim or dies. Null: the folder has a living owner. If the
 * last owner was in another container or on another machine, this blocks for up to 15 seconds to see whether it lives.
 */
export function claimFolder(directory: string): Disposable | null {
  // The file of a dead owner stays, so two successors compete for the same new name.
  for (let number = 1; ; ) {
    const path = ownerPath(directory, number);
    if (createsFile(path)) return hold(path);
    if (ownerLives(path)) return null;
    if (existsSync(path)) number++;
  }
}

/** Whether a living process has claimed the folder. It may block like `claimFolder`. */
export function hasLivingOwner(directory: string): boolean {
  for (let number = 1; existsSync(ownerPath(directory, number)); number++)
    if (ownerLives(ownerPath(directory, number))) return true;
  return false;
}

function hold(path: string): Disposable {
  const owner = { process: hasProc() ? identifyProcess(process.pid) : null, inode: inodeOf(path) };
  // On a full disk the file stays empty, and only its time shows that the owner lives.
  orElse(() => writeFileSync(path, JSON.stringify(owner)), undefined);
  const touch = (): void => orElse(() => utimesSync(path, new Date(), new Date()), undefined);
  const timer = setInterval(touch, touchEveryMs).unref();
  return {
    [Symbol.dispose]: () => {
      clearInterval(timer);
      orElse(() => rmSync(path), undefined);
    },
  };
}

function ownerLives(path: string): boolean {
  const owner = jsonOrNull(fileTextOrNull(path) ?? '');
  if (isObject(owner) && hasProc() && isProcessIdentity(owner['process']) && isOfThisPlace(owner['process']))
    // A copy of a folder has no owner.
    return owner['inode'] === inodeOf(path) && !hasSurelyEnded(owner['process']);
  const touchedMs = (): number => orElse(() => statSync(path).mtimeMs, 0);
  const firstMs = touchedMs();
  const untilMs = Math.min(firstMs, Date.now()) + silenceMaxMs;
  while (Date.now() < untilMs && touchedMs() === firstMs)
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, touchEveryMs / 10);
  return ![firstMs, 0].includes(touchedMs());
}

function createsFile(path: string): boolean {
  try {
    closeSync(openSync(path, 'wx'));
    return true;
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'EEXIST') return false;
    throw error;
  }
}

function inodeOf(path: string): number | null {
  return orElse(() => statSync(path).ino, null);
}

function ownerPath(directory: string, number: number): string {
  return resolve(directory, `.owner-${number}`);
}
