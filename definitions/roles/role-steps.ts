import type { FirstSteps, NodeAddress } from '#interfaces';
import type { SystemDefinition } from '../definition.ts';
import { DefinedFirstSteps, type FirstStepParts } from '../nodes/first-steps.ts';
import { declaredRoles } from './declared-roles.ts';

/** `arePending`: its nodes only have to listen so far. */
type RoleSteps = FirstSteps & Readonly<{ arePending: boolean }>;

/** The key `prepare` of each role that has one. In a module it is a function, which `call` calls when the role is ready. */
export function roleSteps(
  whole: SystemDefinition,
  parts: Omit<FirstStepParts, 'steps'>,
  call: (role: SystemDefinition, first: NodeAddress) => Promise<void>,
): ReadonlyMap<string, RoleSteps> {
  const found = new Map<string, RoleSteps>();
  for (const { name, own, definition } of declaredRoles(whole)) {
    if (own.steps !== undefined) found.set(name, new DefinedFirstSteps({ ...parts, steps: own.steps }));
    if (own.prepare === undefined) continue;
    const perform: FirstSteps['perform'] = async ([first]) => first && call(definition, first.address);
    found.set(name, { arePending: false, expect: () => undefined, perform });
  }
  return found;
}
