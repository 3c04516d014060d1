import type { YamlDefinition } from '../schema/key-types.ts';
import type { ReportedByNode } from '../speaks/server-settings.ts';
import { hasSpeaks } from '../speaks/speaks-field.ts';

export type YamlRole = NonNullable<YamlDefinition['roles']>[string];

/** What a look adds to a definition. Each plan has it, so that a stored run needs no second look. */
export type Settled = Readonly<{
  /** The roles that go away. */
  removed: readonly string[];
  /** Those of them that still run, as side services. */
  aside: readonly string[];
  roles: Readonly<Record<string, YamlRole>>;
  keys: Pick<YamlDefinition, 'operations' | 'headers' | 'jobs' | 'load' | 'promisesRecovery' | 'startSeconds'>;
  /** The settings of the nodes of `speaks`. Absent: they were not asked. */
  reported?: ReportedByNode;
}>;

/** The keys of a definition with `look`, and those that it has left open. Before the look, they are only good for starting it. Pure. */
export function withSettled(written: YamlDefinition, settled: Settled = beforeLook(written)): YamlDefinition {
  const roles = new Map(Object.entries(written.roles ?? {}).filter(([name]) => !settled.removed.includes(name)));
  for (const [name, { services, ...role }] of Object.entries(settled.roles))
    roles.set(name, { ...role, ...roles.get(name), ...(services && { services }) });
  const { jobs } = settled.keys;
  return { ...settled.keys, ...written, ...(jobs && { jobs }), roles: Object.fromEntries(roles) };
}

/** Whether a definition says what its clients do. */
export function hasWorkload(keys: YamlDefinition): boolean {
  return ['operations', 'marks', 'register', 'log', 'leases', 'client'].some((key) => key in keys) || hasSpeaks(keys);
}

/** The role to which a definition sends its clients; undefined: it leaves that open. */
export function writtenClientRole({ roles = {} }: YamlDefinition): string | undefined {
  return Object.entries(roles).find(([, role]) => role.clients ?? 'speaks' in role)?.[0];
}

function beforeLook(keys: YamlDefinition): Settled {
  const free = Object.entries(keys.roles ?? {}).find(([, { clients, port }]) => clients !== false && port !== 'none');
  const role = writtenClientRole(keys) ?? free?.[0];
  return {
    removed: [],
    aside: [],
    roles: role === undefined ? {} : { [role]: { clients: true } },
    keys: { promisesRecovery: true, ...(!hasWorkload(keys) && { operations: { probe: 'GET /' } }) },
  };
}
