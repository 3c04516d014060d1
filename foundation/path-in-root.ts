import { lstatSync, readlinkSync } from 'node:fs';
import { posix } from 'node:path';

/** As in Linux. */
const linksMax = 40;

/**
 * `path` without symbolic links, for a program whose root is the folder `root`. No link leads out of that folder, and names need not exist.
 * Without `follows`, the last name may stay a link.
 */
export function pathInRoot(root: string, path: string, follows: boolean = true): string {
  const names = path.split('/').filter((name) => name !== '');
  let found = '/';
  let links = 0;
  for (let name = names.shift(); name !== undefined; name = names.shift()) {
    const next = posix.join(found, name);
    const target = names.length > 0 || follows ? linkAt(root + next) : null;
    if (target === null) found = next;
    else if (links++ === linksMax)
      return '/\0'; // a loop leads to a name that no file can have
    else {
      if (target.startsWith('/')) found = '/';
      names.unshift(...target.split('/').filter((part) => part !== ''));
    }
  }
  return found;
}

function linkAt(path: string): string | null {
  try {
    return lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() === true ? readlinkSync(path) : null;
  } catch {
    return null;
  }
}
