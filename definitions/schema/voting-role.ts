import type { RoleData } from './key-types.ts';

export type WithRoles = Readonly<{ roles?: Readonly<Record<string, RoleData>>; claims?: unknown }>;

/** The name of the role whose nodes form the quorums: the only one, the one with `quorums`, or the majority against which claims are checked. */
export function votingRole({ roles = {}, claims }: WithRoles): string | undefined {
  const names = Object.keys(roles);
  return (
    names.find((name) => names.length === 1 || roles[name]?.quorums !== undefined) ??
    names.find((name) => claims !== undefined && roles[name]?.needs === 'majority')
  );
}
