import { dirname, resolve } from 'node:path';
import { YamlValue } from '#harness/yaml';
import type { SystemDefinition } from '../definition.ts';
import { nodeFields, nodeKeys } from './node-fields.ts';
import { programClient, programKeys } from './program-client.ts';
import { registerClient, registerKeys } from './register-client.ts';

/**
 * The definition in a YAML file, for systems that speak HTTP, or with a client program in any language. docs/definitions.md describes
 * the format.
 * @throws UsageError with the file, the line and the expected value
 */
export function loadYamlDefinition(path: string): SystemDefinition {
  const file = YamlValue.read(path);
  const client = file.entries().get('client');
  const fields = file.fields([...nodeKeys, ...(client === undefined ? [...registerKeys, 'client'] : programKeys)]);
  const folder = resolve(dirname(path));
  return {
    ...nodeFields(file, fields, folder),
    ...(client === undefined ? registerClient(file, fields, folder) : programClient(file, client, fields, folder)),
  };
}
