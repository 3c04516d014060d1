import { existsSync, mkdirSync } from 'node:fs';
import { dirname } from 'node:path';

/**
 * Creates a folder and its missing parents. Use it instead of the option `recursive`, with which Node loops for ever if a parent exists but takes no
 * new entries. That is so in a deleted working folder, below a mount of a deleted folder, and in /proc.
 */
export function makeFolder(path: string, mode?: number): void {
  const parent = dirname(path);
  if (parent !== path && !existsSync(parent)) makeFolder(parent, mode);
  try {
    mkdirSync(path, mode);
  } catch (error) {
    // With a final slash, only a folder is found.
    if (!existsSync(`${path}/`)) throw error;
  }
}
