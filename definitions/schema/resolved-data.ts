import { resolve } from 'node:path';
import { UsageError } from '#foundation';
import { imageIn } from '#harness/plan';
import { checkedQuorums } from '../quorums/declared-quorums.ts';
import { dataKeys } from './data-keys.ts';
import { isExternal, nodesDefault } from './key-rules.ts';
import type { DefinitionData } from './key-types.ts';

/** Some bugs need two nodes in a minority. */
const huntedSizes = [nodesDefault, nodesDefault, 5, nodesDefault];

/**
 * The data keys of a definition, with absolute paths and the number of nodes. Paths begin at `folder`.
 * @throws UsageError for wrong quorums, which begins with `place`
 */
export function resolvedData(keys: DefinitionData, folder: string, place: string): DefinitionData {
  const { image, dockerfile, compose, quorums, nodes = nodesDefault } = keys;
  const beside = (path: string): string => resolve(folder, path);
  try {
    const declared = quorums === undefined ? undefined : checkedQuorums(quorums, folder, keys);
    const hasFreeSize = [keys.nodes, quorums, keys.zones].every((key) => key === undefined) && !isExternal(keys);
    return {
      ...Object.fromEntries(Object.entries(keys).filter(([key]) => Object.hasOwn(dataKeys, key))),
      ...(image !== undefined && { image: imageIn(folder, image) }),
      ...(dockerfile !== undefined && { dockerfile: beside(dockerfile) }),
      ...(compose !== undefined && { compose: typeof compose === 'string' ? beside(compose) : compose.map(beside) }),
      ...(declared !== undefined && { quorums: declared.quorums }),
      ...(!isExternal(keys) && { nodes: declared?.nodes ?? nodes }),
      ...(hasFreeSize && { hunt: { nodes: huntedSizes, ...keys.hunt } }),
    };
  } catch (error) {
    throw error instanceof UsageError ? new UsageError(`${place}: ${error.message}`) : error;
  }
}
