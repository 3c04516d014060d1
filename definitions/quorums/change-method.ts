import type { Procedure } from '#quorums';
import type { Settings, SystemDefinition } from '../definition.ts';
import { declaredRoles } from '../roles/declared-roles.ts';
import { quorumModelOf } from './quorum-model.ts';
import { zooCfgNamed } from './quorums-file.ts';

/** `rolling-restart`: each node is restarted with the new setting. `members`: the cluster agrees to add or remove one member at a time. */
export type ChangeMethod = 'rolling-restart' | 'members' | Procedure | 'unknown';

/** How an operator gives a running cluster of this definition other quorums. */
export function changeMethodOf(definition: SystemDefinition, chosen: Settings = {}): ChangeMethod {
  const { reconfigure, changeQuorums } = definition;
  const settings = { ...definition.settings, ...chosen };
  if (
    reconfigure !== undefined &&
    Object.entries(reconfigure.settings ?? {}).every(([key, on]) => settings[key] === on)
  )
    return 'reconfig';
  if (changeQuorums !== undefined) return changeQuorums;
  const members = declaredRoles(definition).find(({ votes }) => votes)?.definition.members;
  if (members === undefined || quorumModelOf(definition).settable !== 'members') return 'unknown';
  return members.learner === undefined ? 'members' : 'learners';
}

/** Whether the nodes agree on the change through their log, so that old and new quorums need not share a node. */
export function isProcedure(method: string): method is Procedure {
  return method === 'learners' || method === 'reconfig';
}

/** The values of `--set` that follow from the first quorums: a `zoo.cfg` may allow `reconfig`. `given` has the last word. @throws UsageError */
export function withImpliedSettings(
  { reconfigure, settings = {} }: SystemDefinition,
  first: string | undefined,
  given: readonly string[] = [],
): readonly string[] {
  if (reconfigure === undefined || zooCfgNamed(first)?.allowsReconfig !== true) return given;
  const implied = Object.entries(reconfigure.settings ?? {}).filter(
    ([key]) => key in settings && !given.some((one) => one.startsWith(`${key}=`)),
  );
  return [...implied.map((entry) => entry.join('=')), ...given];
}
