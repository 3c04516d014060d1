import { resolve } from 'node:path';
import { UsageError } from '#foundation';
import { imageIn } from '#harness/cluster';
import { checkedQuorums } from '../quorums/declared-quorums.ts';
import { dataKeys } from './data-keys.ts';
import { isExternal } from './is-external.ts';
import { nodesDefault } from './key-rules.ts';
import type { DefinitionData, RoleData } from './key-types.ts';
import { votingRole, type WithRoles } from './voting-role.ts';

/** Some bugs need two nodes in a minority. */
const huntedSizes = [nodesDefault, nodesDefault, 5, nodesDefault];

/**
 * The data keys of a definition, with absolute paths and the number of nodes. Paths begin at `folder`.
 * @throws UsageError for wrong quorums, which begins with `place`
 */
export function resolvedData(keys: DefinitionData & WithRoles, folder: string, place: string): DefinitionData {
  const { compose, quorums, nodes = nodesDefault } = keys;
  const beside = (path: string): string => resolve(folder, path);
  try {
    const declared = quorums === undefined ? undefined : checkedQuorums(quorums, folder, keys);
    const hasFreeSize =
      [keys.nodes, quorums, keys.zones, keys.roles].every((key) => key === undefined) && !isExternal(keys);
    return {
      ...Object.fromEntries(Object.entries(keys).filter(([key]) => Object.hasOwn(dataKeys, key))),
      ...withImagePaths(keys, folder),
      ...(compose !== undefined && { compose: typeof compose === 'string' ? beside(compose) : compose.map(beside) }),
      ...(declared !== undefined && { quorums: declared.quorums }),
      ...(!isExternal(keys) && { nodes: declared?.nodes ?? nodes }),
      ...(hasFreeSize && { hunt: { nodes: huntedSizes, ...keys.hunt } }),
    };
  } catch (error) {
    throw error instanceof UsageError ? new UsageError(`${place}: ${error.message}`) : error;
  }
}

/** The keys of a definition or a role that may be paths of an image, as absolute ones. */
export function withImagePaths(
  { image, dockerfile }: RoleData,
  folder: string,
): Pick<RoleData, 'image' | 'dockerfile'> {
  return {
    ...(image !== undefined && { image: imageIn(folder, image) }),
    ...(dockerfile !== undefined && { dockerfile: resolve(folder, dockerfile) }),
  };
}

/** The keys, and at their top level what the roles say about the whole cluster: its named ports, its services and its quorums. */
export function withKeysOfRoles<Keys extends DefinitionData & WithRoles>(keys: Keys): Keys {
  if (keys.roles === undefined) return keys;
  const entries = Object.entries(keys.roles).map(([name, role]): readonly [string, RoleData] => [
    name,
    isExternal(keys) ? { services: [name], ...role } : role,
  ]);
  const roles = entries.map(([, role]) => role);
  const ports = [keys, ...roles].flatMap((own) => Object.entries(own.ports ?? {}));
  const { quorums, needs, count } = keys.roles[votingRole(keys) ?? ''] ?? {};
  return {
    ...keys,
    roles: Object.fromEntries(entries),
    ...(ports.length > 0 && { ports: Object.fromEntries(ports) }),
    ...(isExternal(keys) && { services: roles.flatMap(({ services = [] }) => services) }),
    ...(quorums !== undefined && { quorums }),
    ...(needs !== undefined && { needs }),
    ...(count !== undefined && { nodes: count }),
  };
}
