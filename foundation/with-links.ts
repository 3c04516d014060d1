import { lstatSync, readlinkSync } from 'node:fs';
import { dirname, join, resolve, sep } from 'node:path';

/** The links that lead to `path`, and at last its real path. Throws if it does not exist. */
export function withLinks(path: string): readonly string[] {
  let reached: string = sep;
  const names = path.split(sep).filter((name) => name !== '');
  for (const [at, name] of names.entries()) {
    reached = join(reached, name);
    if (lstatSync(reached).isSymbolicLink())
      return [reached, ...withLinks(resolve(dirname(reached), readlinkSync(reached), ...names.slice(at + 1)))];
  }
  return [reached];
}
