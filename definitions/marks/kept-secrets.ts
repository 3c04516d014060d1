/** The secrets of a pasted line are files beside the definition, in a folder that Git ignores and that only its owner can read. */
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileTextOrNull, orElse } from '#foundation';

export const secretsFolder: string = '.ballotproof-secrets';

/** Sets the variables that are not set yet, so that workers and simulations get them like any declared secret. */
export function loadKeptSecrets(folder: string, names: readonly string[]): void {
  for (const name of names.filter((one) => !process.env[one])) {
    const value = orElse(() => fileTextOrNull(join(folder, secretsFolder, name)), null);
    if (value !== null) process.env[name] = value.replace(/\n$/, '');
  }
}

export function keepSecrets(folder: string, secrets: ReadonlyMap<string, string>): void {
  if (secrets.size === 0) return;
  const own = join(folder, secretsFolder);
  if (!existsSync(own)) mkdirSync(own, { mode: 0o700 });
  writeFileSync(join(own, '.gitignore'), '*\n');
  for (const [name, value] of secrets) writeFileSync(join(own, name), `${value}\n`, { mode: 0o600 });
}
