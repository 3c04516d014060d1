/** The paths in printed commands, which are pasted on other machines too. */

import { isAbsolute, join, relative } from 'node:path';
import { shellQuoted } from './shell-quoted.ts';

/** A command of Ballotproof about a run or a file. */
export function commandOn(name: string, path: string): string {
  return `npx ballotproof ${name} ${shellQuoted(shownPath(path))}`;
}

/** `path` relative to the working directory, if it is inside it. */
export function shownPath(path: string): string {
  const short = isAbsolute(path) ? relative('.', path) : path;
  return short.startsWith('..') ? path : short.replace(/^(?=-|$)/, './');
}

/**
 * A command may name a path in the results of another machine. Here the end of that path may lead to a copy, such as the artifacts of a night.
 * At least the last two names have to match. Without such a copy, it returns `path`.
 */
export function unpackedPath(path: string, isThere: (path: string) => boolean): string {
  const ends = pathEnds(path).slice(0, -1);
  return [path, ...ends.flatMap((end) => [end, join('store', end)])].find(isThere) ?? path;
}

/** For `/a/b` these are `a/b` and `b`. */
export function pathEnds(path: string): readonly string[] {
  const names = path.split('/').filter((name) => name !== '');
  return names.map((_, from) => names.slice(from).join('/'));
}
