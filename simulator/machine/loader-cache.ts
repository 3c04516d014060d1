/**
 * The loader maps its cache before the libraries. So its size, which changes whenever any library is installed, would move all of them, and
 * with them the addresses that a program may hash or send. Programs get a copy whose size is round.
 */
import { hash } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { orElse } from '#foundation';
import { places } from '../places.ts';
import type { Root } from '../roots/root.ts';

const cachePath = '/etc/ld.so.cache';
/** That of a desktop has about 150 KiB. */
const roundBytes = 2 ** 19;

/** The path of the copy that replaces `path`; null: it needs none. A node may run `ldconfig`, so each content gets a copy of its own. */
export function paddedLoaderCache(
  root: Pick<Root, 'outside'>,
  path: string,
  folder: string = places.staged,
): string | null {
  const cache = path === cachePath ? orElse(() => readFileSync(root.outside(path, true)), null) : null;
  if (cache === null) return null;
  const copy = `${folder}/${hash('sha1', cache).slice(0, 16)}-ld.so.cache`;
  if (!existsSync(copy)) writeFileSync(copy, Buffer.concat([cache], roundBytes * Math.ceil(cache.length / roundBytes)));
  return copy;
}
