import { is } from '#harness/plan';
import { dataKeys } from './data-keys.ts';
import { moduleKeys } from './module-keys.ts';
import { unknownKey } from './unknown-key.ts';
import { yamlKeys } from './yaml-keys.ts';

/** A definition in a YAML or JSON file. It reads a `YamlDefinition`, which is generated from it. */
export const yamlSchema: is.Schema = formatWith(
  yamlKeys,
  moduleKeys,
  'exists only in a module, because it holds code.',
);

/** A definition in a module. */
export const moduleSchema: is.Schema = formatWith(
  moduleKeys,
  yamlKeys,
  'exists only in YAML; in a module, "ready" and the clients in "workloads" open their own connections.',
);

/** `elsewhere` explains the keys that only the other format has. */
function formatWith(ownKeys: is.Shape, otherKeys: is.Shape, elsewhere: string): is.Schema {
  const keys = { ...dataKeys, ...ownKeys };
  return is.fields(keys, (key) => (Object.hasOwn(otherKeys, key) ? `"${key}" ${elsewhere}` : unknownKey(keys)(key)));
}
