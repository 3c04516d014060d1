import { readFileSync, statSync } from 'node:fs';
import { hiddenSecrets, type Secrets } from './hidden-secrets.ts';

/** A private key, a password in SQL or in a URL, or a text that is assigned to a name such as `password`. */
export const credential: RegExp =
  /PRIVATE KEY|(?:password|identified by) +'|:\/\/\w+:\w+@|(?:passw(?:or)?d|secret|token|_key)\w*["']?(?: *= *["']|=|: *["']?)[\w+/!@#-]{4}/i;

/** Whether only its owner may read a file, or it seems to hold a secret. */
export function isPrivate(path: string, secrets: Secrets): boolean {
  const text = readFileSync(path, 'latin1');
  return (statSync(path).mode & 0o044) === 0 || credential.test(text) || hiddenSecrets(text, secrets) !== text;
}
