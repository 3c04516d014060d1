import { expect, test } from 'vitest';
import type { Role, RoleReach } from '#interfaces';
import { testedRoles, type WriteCheck } from './tested-roles.ts';

type Stack = Readonly<Record<string, Partial<Role & RoleReach>>>;

/** The roles that are not tested, with a mark if the run needs them. `web` gets the clients. By default, a role was hit and not reached. */
function untested(stack: Stack, check: WriteCheck = 'none'): string {
  const all = Object.entries(stack).map(([name, own]): Role & RoleReach => ({
    name,
    role: name,
    nodes: [name],
    servesClients: name === 'web',
    isDataless: true,
    reach: 'unreached',
    wasHit: true,
    callers: [],
    ...own,
  }));
  return testedRoles(all, { reach: all.filter(({ servesClients }) => !servesClients), facts: [], check })
    .flatMap(({ role, why, isRequired }) => (why === null ? [] : `${role}${isRequired ? '!' : ''}`))
    .join(' ');
}

const web = { uses: ['db', 'mail'] };
const store = { isDataless: false };
const reached = { reach: 'reached' } as const;

test.each<[string, Stack, string]>([
  ['a database', { web, db: store }, 'db!'],
  ['one that only the code names', { web: {}, db: { ...store, callers: ['web'] } }, 'db!'],
  ['one without a volume, behind a proxy', { web: { uses: ['api'] }, api: { ...web, ...reached }, db: {} }, 'db!'],
  ['one beside a cache that is reached', { web, db: store, cache: { ...reached, callers: ['web'] } }, 'db!'],
  ['one without a volume that names its application', { web, db: { uses: ['web'] } }, 'db!'],
  ['one without a fault', { web, db: { ...store, wasHit: false } }, 'db'],
  ['one of which nothing is known', { web, db: { ...store, reach: 'unseen' } }, 'db'],
  ['one that clients do not need', { web, db: { ...store, needs: 0 } }, 'db'],
  ['side services', { web, db: { ...store, ...reached }, mail: {}, admin: { ...store, uses: ['db'] } }, 'mail admin'],
  ['a mail catcher beside a service with its own data', { web: { ...web, ...store }, mail: {} }, 'mail'],
])('no operation needs %s', (_, stack, expected) => {
  expect(untested(stack)).toBe(expected);
});

test('checked writes have to reach only some of the data', () => {
  expect(untested({ web, db: store }, 'checker')).toBe('db');
  expect(untested({ web, db: store }, 'command')).toBe('db!');
  expect(untested({ web, db: store, queue: reached }, 'command')).toBe('db');
});
