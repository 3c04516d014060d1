/**
 * The loader maps its cache before the libraries. So its size, which changes whenever any library is installed, would move all of them, and
 * with them the addresses that a program may hash or send. Programs get a copy whose size is round.
 */
import { hash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { orElse } from '#foundation';
import { places } from '../places.ts';
import type { Root } from '../roots/root.ts';

const cachePath = '/etc/ld.so.cache';
/** That of a desktop has about 150 KiB. */
const roundBytes = 2 ** 19;

/** By the origin of the root. */
const copies = new Map<string, string | null>();

/** The path of the copy that replaces `path`; null: it needs none. */
export function paddedLoaderCache(root: Root, path: string): string | null {
  if (path !== cachePath) return null;
  const padded = (): string => {
    const cache = readFileSync(root.outside(path, true));
    const copy = `${places.staged}/${hash('sha1', root.origin).slice(0, 8)}-ld.so.cache`;
    writeFileSync(copy, Buffer.concat([cache], roundBytes * Math.ceil(cache.length / roundBytes)));
    return copy;
  };
  if (!copies.has(root.origin)) copies.set(root.origin, orElse(padded, null));
  return copies.get(root.origin) ?? null;
}
