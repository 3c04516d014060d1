import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { testFolder } from '#foundation/testing';
import type { SystemDefinition } from '../../definition.ts';
import { loadYamlDefinition } from '../load-yaml-definition.ts';

export const register: string = 'register: { read: "GET /kv/{key}", write: "PUT /kv/{key} {value}" }';

/** Loads the lines as kv.yaml, from a folder that also has `files` until the test ends. */
export function loadText(lines: readonly string[], files: Readonly<Record<string, string>> = {}): SystemDefinition {
  const folder = testFolder('ballotproof-yaml-');
  for (const [name, text] of Object.entries({ ...files, 'kv.yaml': `${lines.join('\n')}\n` }))
    writeFileSync(join(folder, name), text);
  return loadYamlDefinition(join(folder, 'kv.yaml'));
}
