import { readFileSync } from 'node:fs';
import { orElse } from './or-else.ts';

/** The text of a file. Null: it cannot be read, for example a file in /proc of a process that has ended or belongs to another user. */
export function fileTextOrNull(path: string): string | null {
  return orElse(() => readFileSync(path, 'utf8'), null);
}
