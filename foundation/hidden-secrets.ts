/** Secrets by name. */
export type Secrets = Readonly<Record<string, string>>;

/** Replaces each secret in `text` by its name in brackets. Each line of a secret is also replaced, because logs are split. */
export function hiddenSecrets(text: string, secrets: Secrets): string {
  return Object.entries(secrets)
    .flatMap(([name, secret]) => [secret, ...secret.split('\n')].map((part) => [name, part.trim()] as const))
    .filter(([, part]) => part !== '')
    .toSorted(([, one], [, other]) => other.length - one.length)
    .reduce((hidden, [name, part]) => hidden.replaceAll(part, `[${name}]`), text);
}
