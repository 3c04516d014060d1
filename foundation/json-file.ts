import { renameSync, writeFileSync } from 'node:fs';
import { fileTextOrNull } from './file-text-or-null.ts';
import { OperatingError } from './operating-error.ts';

/** Writes `value` atomically: a reader sees the old file or the complete new one. */
export function writeJson(path: string, value: unknown): void {
  replaceFile(path, `${JSON.stringify(value, null, 2)}\n`);
}

/** Writes a file atomically, so that a full disk or a kill leaves the old one. */
export function replaceFile(path: string, text: string): void {
  writeFileSync(`${path}.new`, text);
  renameSync(`${path}.new`, path);
}

/** Reads the JSON file `path`. Returns undefined if it does not exist. @throws OperatingError RUN_UNREADABLE */
export function readJson(path: string): unknown {
  const text = fileTextOrNull(path);
  if (text === null) return undefined;
  try {
    return JSON.parse(text);
  } catch (error) {
    throw new OperatingError('RUN_UNREADABLE', `${path} is not JSON.`, { cause: error });
  }
}
