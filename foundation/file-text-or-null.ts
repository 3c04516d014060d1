import { readFileSync } from 'node:fs';

/** The text of a file. Null: it cannot be read, for example a file in /proc of a process that has ended or belongs to another user. */
export function fileTextOrNull(path: string): string | null {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return null;
  }
}
