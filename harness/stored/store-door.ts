/**
 * The one way into a store. In any file, it masks the secrets that cannot be a word, a name or a number of ours. A text of a node loses all
 * secrets of its run: here with `secrets`, and in `stored-log.ts` and `stored-history.ts`.
 */
import { copyFileSync, createWriteStream, writeFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { basename, dirname, resolve, sep } from 'node:path';
import { pipeline } from 'node:stream/promises';
import {
  appendEssential,
  copyMasked,
  dataSecrets,
  hiddenSecrets,
  maskSecrets,
  perRun,
  replaceFile,
  type Secrets,
  secretPartLength,
  writeEssential,
} from '#foundation';
import { triesFolder } from './make-store.ts';

type Content = string | NodeJS.ArrayBufferView;

/**
 * `isExact`: it is written as it is, because a program reads it again and depends on each byte. Such are the inputs of a replay, which
 * have stand-ins, and copies of stored files. `secrets`: it has no words of ours, so all of these are hidden. `flag`: as in `node:fs`.
 */
type Writing = Readonly<{ isExact?: boolean; secrets?: Secrets | undefined; flag?: 'a' | 'wx' }>;

/** The secrets of the runs that this thread has made, by their store. */
const ofStores = perRun(() => new Map<string, Secrets>());

/** From now on, the door masks the secrets of a run in all of its store. `plan`: its stored text, in which such a value can only be a name. */
export function maskInStore(store: string, secrets: Secrets, plan: string): void {
  if (ofStores().size + Object.keys(secrets).length === 0) return;
  const given = resolve(store);
  const folder = basename(given) === triesFolder ? dirname(given) : given;
  const known = ofStores().get(folder) ?? {};
  const names = [plan, given, resolve()].join('\n');
  const masked = Object.entries({ ...known, ...secrets }).flatMap(([name, secret]) => {
    const { value, kind } = typeof secret === 'string' ? { value: secret, kind: 'rare' } : secret;
    const isDistinct = value.length >= secretPartLength && /\p{L}/u.test(value) && /[^\p{L} ._-]/u.test(value);
    const entry = [name, { value, kind: 'rare' }] as const;
    return kind === 'rare' && isDistinct && hiddenSecrets(names, Object.fromEntries([entry])) === names ? [entry] : [];
  });
  // The same object keeps its prepared search.
  if (JSON.stringify(masked) !== JSON.stringify(Object.entries(known)))
    ofStores().set(folder, Object.fromEntries(masked));
}

export function storeText(path: string, content: Content, { flag, ...how }: Writing = {}): void {
  writeFileSync(path, shown(path, content, how), { flag: flag ?? 'w' });
}

/** Writes a file atomically, so that a full disk or a kill leaves the old one. */
export function storeWhole(path: string, text: string, how: Pick<Writing, 'isExact'> = {}): void {
  replaceFile(path, shown(path, text, how));
}

/** Like `storeWhole`. */
export function storeJson(path: string, value: unknown, how: Pick<Writing, 'isExact'> = {}): void {
  storeWhole(path, `${JSON.stringify(value, null, 2)}\n`, how);
}

/** Like `storeWhole`, but on a full disk it uses the `ReservedRoom` in the folder `room`. It never throws: false means that the file is unchanged. */
export function storeEssential(
  path: string,
  text: string,
  { room, flag, ...how }: Readonly<{ room?: string; isExact?: boolean; flag?: 'a' }> = {},
): boolean {
  return (flag === 'a' ? appendEssential : writeEssential)(path, shown(path, text, how), room);
}

/** Writes without blocking. Each piece is masked alone, so it has to be whole lines or a whole record. */
export async function storeStream(
  path: string,
  content: Content | Iterable<Content> | AsyncIterable<Content>,
  { flag, mode, ...how }: Writing & Readonly<{ mode?: number }> = {},
): Promise<void> {
  if (typeof content === 'string' || ArrayBuffer.isView(content))
    return writeFile(
      path,
      shown(path, content, how),
      ...(flag === undefined && mode === undefined ? [] : [{ flag, mode }]),
    );
  const pieces = async function* (): AsyncGenerator<Content> {
    for await (const piece of content) yield shown(path, piece, how);
  };
  return pipeline(pieces(), createWriteStream(path, { flags: flag ?? 'w', mode }));
}

/** Copies a file that is stored already, or that `isPrivate` has let pass. */
export function storeCopy(from: string, path: string): void {
  copyFileSync(from, path);
}

/** Copies what nodes have written outside the store, with `*` for the secrets. @throws the error of a full disk */
export function storeFolder(from: string, path: string, secrets: Secrets | undefined): void {
  copyMasked(from, path, dataSecrets(secrets));
}

/** The mask for the texts of a file that stays open. */
export function maskAt(path: string): (text: string) => string {
  const secrets = secretsAt(path);
  return (text) => (secrets === undefined ? text : hiddenSecrets(text, secrets));
}

/** A text gets the names of its secrets, and bytes get `*`. */
function shown(path: string, content: string, how: Writing): string;
function shown(path: string, content: Content, how: Writing): Content;
function shown(path: string, content: Content, how: Writing): Content {
  const secrets = how.isExact === true ? undefined : (how.secrets ?? secretsAt(path));
  if (secrets === undefined) return content;
  if (typeof content === 'string') return hiddenSecrets(content, secrets);
  const bytes = Buffer.from(new Uint8Array(content.buffer, content.byteOffset, content.byteLength));
  maskSecrets(bytes, secrets);
  return bytes;
}

/** Those of the innermost store. */
function secretsAt(path: string): Secrets | undefined {
  const stores = [...ofStores().keys()].filter((store) => resolve(path).startsWith(store + sep));
  return ofStores().get(stores.toSorted().at(-1) ?? '');
}
