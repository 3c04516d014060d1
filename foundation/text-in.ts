import { readFileSync } from 'node:fs';
import { decodedText } from './decoded-text.ts';
import { UsageError } from './operating-error.ts';

export function textIn(path: string): string {
  try {
    return decodedText(readFileSync(path), path);
  } catch (error) {
    if (error instanceof UsageError) throw error;
    const code = error instanceof Error && 'code' in error ? error.code : null;
    if (code === 'ENOENT') throw new UsageError(`${path}: there is no such file.`);
    if (code === 'EISDIR') throw new UsageError(`${path} is a folder; give a YAML file.`);
    throw new UsageError(`${path} cannot be read.`, { cause: error });
  }
}
