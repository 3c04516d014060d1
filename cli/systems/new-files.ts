/** What `systems new` needs for each definition that it writes. */
import { existsSync, lstatSync, realpathSync } from 'node:fs';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { packageRoot, UsageError } from '#foundation';

/** The name without `extension`. @throws UsageError */
export function systemName(given: string, extension: RegExp = /\.ya?ml$/i): string {
  const name = given.replace(extension, '');
  if (/^[a-z\d][\w-]*$/i.test(name)) return name;
  const remedy = /\.[cm]?[jt]s$/.test(given)
    ? 'for a module, write the name without an extension, and add --client module.'
    : 'use letters, digits and "-", such as "my-kv".';
  throw new UsageError(`"${given}" is not a valid system name; ${remedy}`);
}

/** A link that leads nowhere counts too. */
export function isTaken(folder: string, path: string): boolean {
  return lstatSync(join(folder, path), { throwIfNoEntry: false }) !== undefined;
}

/** Prefers the link in `node_modules`, because with pnpm the real path changes with each version. */
export function schemaPath(folder: string): string {
  const schema = 'schemas/definition.json';
  const installed = `./node_modules/ballotproof/${schema}`;
  if (existsSync(join(folder, installed))) return installed;
  return relative(realpathSync(folder), fileURLToPath(new URL(schema, packageRoot)));
}
