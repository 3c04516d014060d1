import { resolve } from 'node:path';

/** Set for a hunt in a night: the folder with the memory that it begins with, although it has a seed. */
export const memoryVariable = 'BALLOTPROOF_MEMORY';

/** Where the hunts of a store keep what they have learned. It is absolute, because the working folder may be deleted. */
export function memoryFolder(store: string): string {
  return resolve(store, 'memory');
}

/** The folder with the memory that a hunt begins with; null: it starts afresh, so that its seed repeats it. */
export function memoryStart(store: string, hasSeed: boolean): string | null {
  return process.env[memoryVariable] ?? (hasSeed ? null : memoryFolder(store));
}
