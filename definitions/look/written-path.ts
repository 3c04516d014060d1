import { isInAnyText } from '#foundation';

/** A parameter with such a name may hold a secret that no variable has. */
const secretName = /pass|pwd|secret|token|key|auth|sig|credential/i;

/** As much of the path of a request as may be written into a definition. It has no secret, and nothing that would be taken for a placeholder. */
export function writtenPath(path: string, secrets: readonly string[]): string {
  const isPlain = (text: string): boolean =>
    /^[\w/.~%?=&,:+@-]+$/.test(text) &&
    !secretName.test(text.replace(/^[^?]*/, '')) &&
    !secrets.some(
      (secret) => !isInAnyText(secret) && (text.includes(secret) || text.includes(encodeURIComponent(secret))),
    );
  return [path, path.replace(/\?.*/, '')].find(isPlain) ?? '/';
}
