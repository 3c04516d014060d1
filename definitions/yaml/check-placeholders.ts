import type { YamlValue } from '#harness/plan';
import { quorumPlaceholders } from '../quorums/declared-quorums.ts';
import { malformedIn, placeholderObjection, placeholdersIn } from './template.ts';

/**
 * Checks all texts in `value`, which the file has at `place`. The names in `plain` are no placeholders.
 * @throws UsageError for a placeholder that is unknown or malformed
 */
export function checkPlaceholders(
  place: YamlValue,
  value: string | object | undefined,
  known: readonly string[],
  plain: readonly string[] = [],
): void {
  if (typeof value !== 'string') {
    for (const [key, inner] of Object.entries(value ?? {})) checkPlaceholders(place.at(key), inner, known);
    return;
  }
  if (!known.includes('occasion') && placeholdersIn(value).includes('occasion')) {
    throw place.error('this text is the same for every start; use {occasion} in the shell command of the node.');
  }
  const undeclared = placeholdersIn(value).find((name) => quorumPlaceholders.includes(name) && !known.includes(name));
  if (undeclared !== undefined) {
    throw place.error(`the placeholder {${undeclared}} needs the key "quorums"; add it, such as "quorums: 5/3/3".`);
  }
  const objection = placeholderObjection(value, known, plain);
  if (objection !== null) throw place.error(objection);
  const malformed = malformedIn(value, known).find(({ name }) => !plain.includes(name));
  if (malformed === undefined) return;
  throw place.error(
    `${malformed.text.replace(/\n.*/s, '…')} is no placeholder. Placeholders nest only in the form of a list, as in {nodes:{number}=@}, and the filters are |base64 and |number. For plain text, write \\{.`,
  );
}
