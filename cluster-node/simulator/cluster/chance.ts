/**
 * Random numbers that are a pure function of their purpose. The number for a message, sync or timer does not depend on how
 * many were drawn before, so removing one event from a run does not change the random decisions for the others.
 */

/** Mixes `key` into `seed`, and returns a well-distributed 32-bit number. */
export function mixed(seed: number, key: number): number {
  let hash = seed ^ Math.imul(key, 0x9e3779b1);
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return hash ^ (hash >>> 16);
}

/** The 32-bit FNV-1a hash of a text. */
export function textHash(text: string): number {
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at += 1) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return hash;
}

let lastValue = '';
let lastValueHash = textHash(lastValue);

/** `textHash` for commands. Messages and nodes hash the same command many times in a row, so the last result is cached. */
export function valueHash(value: string): number {
  if (value !== lastValue) {
    lastValue = value;
    lastValueHash = textHash(value);
  }
  return lastValueHash;
}

/** The seed of an independent stream, identified by names: `streamSeed(7, 'link', 'n1', 'n2')`. */
export function streamSeed(seed: number, ...names: readonly string[]): number {
  let hash = mixed(mixed(0, seed | 0), Math.floor(seed / 2 ** 32));
  for (const name of names) hash = mixed(hash, textHash(name));
  return hash;
}

/** The random fraction for `key` in a stream, from 0 (included) to 1 (excluded). */
export function fractionFor(stream: number, key: number): number {
  return (mixed(stream, key) >>> 0) / 2 ** 32;
}
