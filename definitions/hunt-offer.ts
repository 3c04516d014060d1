import { isObject, suggestion } from '#foundation';
import type { SystemDefinition } from './definition.ts';

export const huntKeys: readonly string[] = ['settings', 'faults', 'without'];

/** Why the key `hunt` of a definition is wrong; null: it is not. The hunt itself checks the names of faults and workloads. */
export function huntObjection({
  hunt,
  settings = {},
  choices = {},
}: Readonly<{ hunt?: unknown }> & Pick<SystemDefinition, 'settings' | 'choices'>): string | null {
  if (hunt === undefined) return null;
  if (!isObject(hunt)) return `"hunt" has to be an object with the keys ${huntKeys.join(', ')}.`;
  const unknown = Object.keys(hunt).find((key) => !huntKeys.includes(key));
  if (unknown !== undefined) return `unknown key "${unknown}" in "hunt"; ${suggestion(unknown, huntKeys)}`;
  const odd = ['faults', 'without'].find((key) => !isTexts(hunt[key] ?? []));
  if (odd !== undefined) return `"hunt.${odd}" has to be a list of names, such as ["kill"].`;
  const offered = hunt['settings'] ?? {};
  if (!isObject(offered)) return '"hunt.settings" has to list values by setting, such as { batch: ["1", "64"] }.';
  for (const [name, values] of Object.entries(offered)) {
    if (!Object.hasOwn(settings, name)) return `"hunt" offers the unknown setting "${name}"; add it to "settings".`;
    if (!isTexts(values) || values.length === 0) {
      return `"hunt" has to offer a list of strings for the setting "${name}", with at least one.`;
    }
    const allowed = choices[name];
    const wrong = values.find((one) => (allowed === 'number' ? !/^\d+$/.test(one) : allowed?.includes(one) === false));
    if (wrong !== undefined) return `"hunt" offers ${name}=${wrong}, which "choices" does not allow.`;
  }
  return null;
}

function isTexts(value: unknown): value is readonly string[] {
  return Array.isArray(value) && value.every((item) => typeof item === 'string');
}
