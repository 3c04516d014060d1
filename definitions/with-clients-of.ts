import type { RoleDefinition, Settings, SystemDefinition } from './definition.ts';
import { defaultSettings } from './nodes/versions.ts';
import { callsOf, withChecksOf } from './with-checks-of.ts';

/** Further keys with plain data that decide what clients send, or what a run can notice. */
const dataKeys: readonly string[] = [
  'without',
  'load',
  'delivery',
  'deduplicates',
  'claims',
  'known',
  'failStatuses',
  'declaresFollowers',
  'needsFolderSync',
  'memoryMegabytes',
] satisfies readonly (keyof SystemDefinition)[];
const replacedKeys: readonly string[] = [...dataKeys, 'leader', 'promises', 'pasted'];

/**
 * The nodes of an `earlier` commit, with all clients and checks of `today`. So the runs of two commits differ only in their nodes, and
 * a commit that lets the test notice more is not taken for one that brought a bug. `set` and the `routes` are as in `withChecksOf`.
 */
export function withClientsOf(earlier: SystemDefinition, today: SystemDefinition, set: Settings): SystemDefinition {
  const asToday = callsOf(today, set);
  const { leader, promises } = today;
  const nodes: SystemDefinition = {
    ready: earlier.ready,
    ...Object.fromEntries(Object.entries(earlier).filter(([key]) => !replacedKeys.includes(key))),
    workloads: {},
  };
  const judgedRole = (name: string, role: RoleDefinition): RoleDefinition => {
    const now = today.roles?.[name];
    if (now === undefined) return role;
    const { leader: _leader, needs: _needs, ...own } = role;
    return {
      ...own,
      ...(now.leader !== undefined && { leader: asToday(now.leader) }),
      ...(now.needs !== undefined && { needs: now.needs }),
    };
  };
  const roles = Object.entries(earlier.roles ?? {}).map(([name, role]) => [name, judgedRole(name, role)] as const);
  return {
    ...withChecksOf(nodes, today, set),
    ...Object.fromEntries(Object.entries(today).filter(([key]) => dataKeys.includes(key))),
    ...(leader !== undefined && { leader: asToday(leader) }),
    ...(promises !== undefined && { promises: (s: Settings) => promises({ ...s, ...defaultSettings(today), ...set }) }),
    ...(roles.length > 0 && { roles: Object.fromEntries(roles) }),
  };
}
