import { declaredSecrets, hiddenSecrets, isInAnyText, type Secrets, UsageError } from '#foundation';
import { secretNumberLengthMin } from '#harness/stored';
import type { Settings, SystemDefinition } from '../definition.ts';
import { replacedInShell } from './shell-words.ts';

const excerptLengthMax = 200;

/** The values of a definition's secrets, from the environment of this program. @throws UsageError for one that is not set, or cannot be hidden */
export function readSecrets(name: string, { secrets = [] }: Pick<SystemDefinition, 'secrets'>): Settings {
  return Object.fromEntries(
    secrets.map((variable) => {
      const value = process.env[variable];
      if (value === undefined || value === '')
        throw new UsageError(
          `${name} needs the secret ${variable}, but it is not set in the environment. Run "export ${variable}=..." first.`,
        );
      if (isInAnyText(value) || (String(Number(value)) === value && value.length < secretNumberLengthMin))
        throw new UsageError(
          `${name}: the secret ${variable} is one character or a number of fewer than ${secretNumberLengthMin} digits, which runs write by chance, so it cannot be hidden. Choose a longer one, or move it to "settings" if it is not secret.`,
        );
      return [variable, value];
    }),
  );
}

/** Returns a function that picks the secrets `names` from the settings of a run. The same settings give the same object. */
export function secretsAmong(names: readonly string[]): (settings: Settings) => Secrets {
  const known = new WeakMap<Settings, Secrets>();
  return (settings) => {
    const secrets = known.get(settings) ?? Object.fromEntries(names.map((name) => [name, settings[name] ?? '']));
    known.set(settings, secrets);
    return secrets;
  };
}

/** The beginning of a text from a node or a client, on one line. Secrets are hidden before it is cut. */
export function excerpt(text: string, secrets: Secrets): string {
  return hiddenSecrets(text, secrets).replaceAll(/\s+/g, ' ').trim().slice(0, excerptLengthMax);
}

/**
 * Stand-ins for the secrets in a command, also under `NAME|base64`. Commands are stored with the run and appear in process lists, so the
 * shell gets the values from `secretVariables`.
 */
export function secretMarks(secrets: Secrets): Settings {
  return Object.fromEntries(
    Object.keys(declaredSecrets(secrets)).flatMap((name) => [
      [name, markOf(name)],
      [`${name}|base64`, markOf(base64Variable(name))],
    ]),
  );
}

/** The environment variables that the marks refer to. */
export function secretVariables(secrets: Secrets): Settings {
  return Object.fromEntries(
    Object.entries(declaredSecrets(secrets)).flatMap(([name, secret]) => [
      [name, secret],
      [base64Variable(name), Buffer.from(secret).toString('base64')],
    ]),
  );
}

/** A shell command in which each mark expands to its secret as one word, inside and outside of quotes. @throws UsageError */
export function withSecretVariables(script: string, secrets: Secrets): string {
  return Object.keys(secretVariables(secrets)).reduce(
    (text, variable) =>
      replacedInShell(text, markOf(variable), (quoting) => {
        const reference = `\${${variable}}`;
        if (quoting === 'none') return `"${reference}"`;
        if (quoting === 'single') return `'"${reference}"'`;
        if (quoting !== 'quoted document') return reference;
        throw new UsageError(
          `the secret ${variable} is in a here-document with a quoted delimiter, where the shell cannot insert it; remove these quotes.`,
        );
      }),
    script,
  );
}

/** An argument for a program that runs without a shell, with the secrets themselves. */
export function withSecretValues(word: string, secrets: Secrets): string {
  return Object.entries(secretVariables(secrets)).reduce(
    (text, [variable, value]) => text.replaceAll(markOf(variable), () => value),
    word,
  );
}

/** Valid in a shell, but unlike the `${NAME}` that the author of a command may have written. */
function markOf(variable: string): string {
  return `\${${variable}-}`;
}

function base64Variable(name: string): string {
  return `BALLOTPROOF_BASE64_${name}`;
}
