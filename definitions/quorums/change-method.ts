import type { SystemDefinition } from '../definition.ts';
import { declaredRoles } from '../roles/declared-roles.ts';
import { quorumModelOf } from './quorum-model.ts';

/** `rolling-restart`: each node is restarted with the new setting. `members`: the cluster agrees to add or remove one member at a time. */
export type ChangeMethod = 'rolling-restart' | 'members' | 'unknown';

/** How an operator gives a running cluster of this definition other quorums. */
export function changeMethodOf(definition: SystemDefinition): ChangeMethod {
  if (definition.changeQuorums !== undefined) return definition.changeQuorums;
  const hasMembers = declaredRoles(definition).some((role) => role.votes && role.definition.members !== undefined);
  return hasMembers && quorumModelOf(definition).settable === 'members' ? 'members' : 'unknown';
}
