/**
 * A stored definition or setting has to work again, so a secret in it gives way to a stand-in such as `__BALLOTPROOF_SECRET_PASSWORD__`.
 * That word is valid in YAML, JavaScript, shells and URLs. It stands for the environment variable between its underscores.
 */

import { replacedSecrets, type Secrets } from './hidden-secrets.ts';

type Variables = Readonly<Record<string, string | undefined>>;

const standIn = /__(BALLOTPROOF_(?:SECRET|SET)(?:_[A-Z\d]+)+?)__/;

/** `variables`: what the stand-ins stand for. They avoid the variables of `taken` that have other values. */
export function withStandIns(
  text: string,
  secrets: Secrets,
  { of = 'SECRET', taken = {} }: Readonly<{ of?: 'SECRET' | 'SET'; taken?: Variables }> = {},
): Readonly<{ text: string; variables: Readonly<Record<string, string>> }> {
  const variables: Record<string, string> = {};
  // A short secret may also be a key or a port of the definition, so it counts only as a password.
  const hidden = Object.entries(secrets).flatMap(([name, secret]) =>
    typeof secret === 'string' || secret.kind === 'public'
      ? []
      : [[name, { value: secret.value, kind: secret.kind }] as const],
  );
  const replaced = replacedSecrets(text, Object.fromEntries(hidden), (name, found) => {
    const first = ['BALLOTPROOF', of, ...(name.toUpperCase().match(/[A-Z\d]+/g) ?? ['VALUE'])].join('_');
    let variable = first;
    for (let count = 2; (variables[variable] ?? taken[variable] ?? found) !== found; count++)
      variable = `${first}_${count}`;
    variables[variable] = found;
    return `__${variable}__`;
  });
  return { text: replaced, variables };
}

/** Puts the values back. `valueOf` gets the name of a variable. */
export function withoutStandIns(text: string, valueOf: (variable: string) => string): string {
  return text.replaceAll(new RegExp(standIn, 'g'), (_, variable: string) => valueOf(variable));
}

/** The variables for which the stand-ins of a text stand. */
export function standInVariables(text: string): readonly string[] {
  return [...new Set(text.split(standIn).filter((_, at) => at % 2 === 1))];
}

/** Whether `copy` is `text`, with stand-ins in place of some parts of its lines. */
export function isCopyOf(copy: string, text: string): boolean {
  const parts = copy.split(standIn).filter((_, at) => at % 2 === 0);
  if (parts.length === 1 || copy === text) return copy === text;
  return new RegExp(`^${parts.map((part) => part.replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&')).join('.+')}$`).test(text);
}
