/** Decides which roles a run has tested, and which of the others it cannot do without. */

import type { Role, RoleReach } from '#interfaces';
import type { Shortfall } from './proofs.ts';
import type { RoleFacts } from './role-facts.ts';

/** What checks the writes of a run: a checker of histories, only the command of `eventually`, or nothing. A run may also have no writes. */
export type WriteCheck = 'checker' | 'command' | 'none';

/** `why` null: work has reached it after its fault. `isRequired`: the run proves too little without it. */
export type TestedRole = Readonly<{ role: string; why: string | null; isRequired: boolean; reasonId?: 'droppedRole' }>;

type Seen = Readonly<{ reach: readonly RoleReach[]; facts: readonly RoleFacts[]; check: WriteCheck }>;

const reasons = {
  unreached: 'no operation needed it',
  dropped: 'operations needed it before its fault, but not after it',
  unseen: 'no operation was seen to need it',
} as const;

/** It leaves out a role without a fault, unless it is known that no operation needs that role. Pure. */
export function testedRoles(roles: readonly Role[], seen: Seen): readonly TestedRole[] {
  const essential = essentialRoles(roles, seen);
  return seen.reach.flatMap(({ role, reach, wasHit, callers }): readonly TestedRole[] => {
    // No client waits for a worker, so only the user's check can show that its work is right.
    const isCheckedWorker =
      seen.check === 'command' &&
      callers.length === 0 &&
      !essential.includes(role) &&
      seen.facts.some((one) => one.role === role && one.work === 'seen');
    if (reach === 'reached' || isCheckedWorker) return wasHit ? [{ role, why: null, isRequired: false }] : [];
    const isKnown = reach !== 'unseen';
    const isRequired = wasHit && isKnown && essential.includes(role);
    return wasHit || isKnown
      ? [{ role, why: reasons[reach], isRequired, ...(reach === 'dropped' && { reasonId: 'droppedRole' }) }]
      : [];
  });
}

/** It differs from the subject of a role at work, which a run also shows without a fault of that role. */
export function reachSubject(role: string): string {
  return `reach:${role}`;
}

export function unreachedRolesIn(tested: readonly TestedRole[]): readonly Shortfall[] {
  return tested.flatMap(({ role, why, isRequired, reasonId }) =>
    isRequired
      ? { subject: reachSubject(role), reasonId, sentence: `the role ${role} was not tested, because ${why}` }
      : [],
  );
}

/**
 * The roles that may have the data of the clients. They are among those that the clients' roles depend on or call, also through others. A
 * database without a volume looks like a mail catcher. So the ends of those chains count too, until the operations reach one of them.
 */
function essentialRoles(roles: readonly Role[], { reach, check }: Seen): readonly string[] {
  // A checker has read the writes back, wherever they are kept.
  if (check === 'checker') return [];
  const reachOf = ({ name }: Role): RoleReach | undefined => reach.find(({ role }) => role === name);
  const usedBy = ({ name, after = [], uses = [] }: Role): readonly Role[] =>
    roles.filter(
      (other) => [...after, ...uses].includes(other.name) || reachOf(other)?.callers.includes(name) === true,
    );
  const used = new Set(roles.filter((role) => role.servesClients || reachOf(role)?.reach === 'reached'));
  for (const role of used) for (const other of usedBy(role)) used.add(other);

  const mayBeReached = (role: Role): boolean => !['unreached', 'dropped'].includes(reachOf(role)?.reach ?? '');
  const stores = [...used].filter(({ isDataless }) => isDataless !== true);
  // A database often has the name of its application in a variable, which leads back and not further.
  const ends = [...used].filter(
    (role, at, all) =>
      !role.servesClients && usedBy(role).every((other) => all.indexOf(other) < at && usedBy(other).includes(role)),
  );
  if (check === 'command' && [...stores, ...ends].some(mayBeReached)) return [];
  const mayHaveData = (end: Role): boolean => !stores.some(mayBeReached) || reachOf(end)?.callers.length !== 0;
  return [...stores, ...(ends.some(mayBeReached) ? [] : ends.filter(mayHaveData))]
    .filter(({ needs, faults }) => needs !== 0 && faults?.length !== 0)
    .map(({ name }) => name);
}
