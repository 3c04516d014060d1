import { nearestWord } from '#foundation';
import { ModelError } from './models/model.ts';
import { modelNames, namedModels } from './models/named-models.ts';
import { plainCheckerNames } from './plain/named-plain-checkers.ts';

/**
 * Every model that a history can be checked against: transactions, object models, plain checkers and logs.
 *
 * ```ts
 * import { historyModels } from 'ballotproof/checker';
 *
 * console.log(historyModels.includes('list-append')); // → true
 * ```
 */
export const historyModels: readonly string[] = [
  'list-append',
  'rw-register',
  ...modelNames,
  ...plainCheckerNames,
  'log',
];

/** Maps each name and alias to its model. */
const known: ReadonlyMap<string, string> = new Map([
  ...plainCheckerNames.map((name) => [`jepsen-${name}`, name] as const),
  ...Object.entries(namedModels).flatMap(([name, { aliases }]) => aliases.map((alias) => [alias, name] as const)),
  ...['kafka', 'jepsen-kafka'].map((alias) => [alias, 'log'] as const),
  ...historyModels.map((name) => [name, name] as const),
]);

/**
 * Resolves `name` to a member of `historyModels`: `cas-register` is `register`. A tool prefix is optional:
 * `knossos-mutex` is `mutex`, `elle-list-append` is `list-append`, `jepsen-bank` is `bank`.
 * @throws ModelError if there is none; the message suggests the closest name
 */
export function knownModel(name: string): string {
  const bare = name.replace(/^(?:elle|knossos)-/, '');
  const model = known.get(bare);
  if (model !== undefined) return model;
  const nearest = nearestWord(bare, [...known.keys()]) ?? '';
  throw new ModelError(
    `unknown model "${name}"; did you mean "${nearest}"? Known: ${historyModels.join(', ')}. Your own model is a file, such as ./my-model.mjs.`,
  );
}
