import { crashOf } from './crash.ts';
import { hasNodeDown } from './node-exits.ts';
import { roleSubject, type Shortfall } from './proofs.ts';
import type { RoleWork } from './role-facts.ts';
import type { RunFacts } from './run-facts.ts';

/** Whether a node keeps failing without a fault. */
export function isFailing(node: string, { roles = [] }: RunFacts): boolean {
  return roles.some(({ failing }) => failing.includes(node));
}

/** A node that does not even stay up has a finding of its own. */
export function failingNodesIn(facts: RunFacts): readonly string[] {
  const failing = (facts.restarts ?? []).filter(({ node, isLooping }) => !isLooping && isFailing(node, facts));
  return failing.map(({ node, count, status, logTail }) => {
    const { message } = crashOf({ logTail });
    return `${node} keeps failing without a fault. It was restarted ${count} times, and last ${status}${message === '' ? '' : `: ${message}`}`;
  });
}

/** Another run in which such a role works does not show that it survives these faults. */
export function stoppedRolesIn(facts: RunFacts): readonly string[] {
  const whoOf = (name: string): string => {
    const nodes = facts.roles?.find(({ role }) => role === name)?.stoppedNodes;
    return nodes === undefined ? '' : `${nodes.join(', ')} of `;
  };
  return [
    ...rolesWith('stopped', facts).map(
      (role) => `${whoOf(role)}${stoppedText(role)}: it has no connection to another node`,
    ),
    ...rolesWith('idle', facts).map((role) => `${stoppedText(role)}, although the clients went on`),
  ];
}

/** Another run may still show these roles at work. */
export function unprovedRolesIn(facts: RunFacts): readonly Shortfall[] {
  return facts.checksNoData === true ? [] : unusedRolesIn(facts);
}

/** A check of data may pass because such a role has done nothing. Without that check, the role is only named as untested. */
export function unusedRolesIn(facts: RunFacts): readonly Shortfall[] {
  return rolesWith('never', facts).map((role) => ({
    subject: roleSubject(role),
    sentence: `${neverText(role)}, so it was not tested`,
  }));
}

/** A run with `testedRoles` names these roles as not tested instead. */
export function quietRolesIn(facts: RunFacts): readonly string[] {
  if (facts.testedRoles !== undefined) return [];
  return [
    ...rolesWith('quiet', facts).map((role) => `${neverText(role)}, which may be right for a standby`),
    ...(facts.checksNoData === true ? unusedRolesIn(facts).map(({ sentence }) => sentence) : []),
  ];
}

/** The exit of a node may be the reason why others have nothing to do. */
function rolesWith(wanted: RoleWork, facts: RunFacts): readonly string[] {
  return (hasNodeDown(facts) ? [] : (facts.roles ?? [])).flatMap(({ role, work }) => (work === wanted ? role : []));
}

function neverText(role: string): string {
  return `the role ${role} never worked with another node`;
}

function stoppedText(role: string): string {
  return `the role ${role} worked before the faults, but not after them`;
}
