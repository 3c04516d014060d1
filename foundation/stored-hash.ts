/** Hashes that may be stored. A weak secret can be guessed from the plain hash of a text whose rest is known. */
import { hash } from 'node:crypto';
import { readFile, stat } from 'node:fs/promises';
import { fileHash } from './file-hash.ts';
import { replacedSecrets, type Secrets } from './hidden-secrets.ts';

/** The largest file that can be a secret, as in Kubernetes. */
export const secretFileBytesMax: number = 2 ** 20;

/** The hash of a file with a secret begins with this, so that nobody takes it for its SHA-256. */
export const maskedPrefix = 'masked-';

const asPlainValues = new WeakMap<Secrets, Secrets>();

/** The `fileHash`, unless it has secrets and is no compiled program. Then it is the hash of the rest, and stays the same when a secret changes. */
export async function storedHash(path: string, secrets: Secrets = {}): Promise<string | null> {
  const plain = await fileHash(path);
  if (plain === null || Object.keys(secrets).length === 0 || (await stat(path)).size > secretFileBytesMax) return plain;
  const text = await readFile(path, 'latin1');
  const rest = text.startsWith('\x7fELF') ? text : withoutSecrets(text, secrets);
  return rest === text ? plain : maskedPrefix + hash('sha256', rest);
}

/** Whether a file has the content of a hash, which may be a plain one although the file has a secret. False if it cannot be read. */
export async function hasHash(path: string, digest: string, secrets: Secrets = {}): Promise<boolean> {
  return (await storedHash(path, digest.startsWith(maskedPrefix) ? secrets : {}).catch(() => null)) === digest;
}

/** The SHA-256 for the `storedHash` of a file that a run has just read, to compare it with another file. */
export async function plainHash(path: string, digest: string): Promise<string | null> {
  return digest.startsWith(maskedPrefix) ? fileHash(path).catch(() => null) : digest;
}

/** A text to be hashed. Nobody reads it, so a short secret is removed also where it does not stand as a password. */
export function withoutSecrets(text: string, secrets: Secrets = {}): string {
  const values =
    asPlainValues.get(secrets) ??
    Object.fromEntries(
      Object.entries(secrets).map(([name, one]) => [
        name,
        typeof one !== 'string' && one.kind === 'short' ? one.value : one,
      ]),
    );
  asPlainValues.set(secrets, values);
  return replacedSecrets(text, values, () => '\0');
}
