/** Users are only numbers that the supervisor keeps for each process. Every file belongs to whoever asks, so no permission is ever missing. */
import { fileTextOrNull } from '#foundation';
import { Refusal } from '../refusals/refusal.ts';

/** The real, the effective and the saved id. */
export type Ids = readonly [number, number, number];

export type User = Readonly<{
  user: Ids;
  group: Ids;
  groups: readonly number[];
  /** Whether it may take any id. */
  isPrivileged: boolean;
  /** The default of HOME; null: the command has one. */
  home: string | null;
}>;

export const userId = 1000;

const thrice = (id: number): Ids => [id, id, id];

/** Of the programs of this machine. It may change its ids, because a command may be written for root. */
export const usualUser: User = {
  user: thrice(userId),
  group: thrice(userId),
  groups: [],
  isPrivileged: true,
  home: null,
};

/** The user that an image names as `NAME` or `NAME:GROUP`. `outside` finds a file of the image. @throws Refusal */
export function userIn(outside: (path: string) => string, named: string, node: string): User {
  const rows = (path: string): readonly (readonly string[])[] =>
    (fileTextOrNull(outside(path)) ?? '').split('\n').map((line) => line.split(':'));
  const idOf = (wanted: string, row: readonly string[] | undefined, kind: string): number => {
    const id = row?.[2] ?? wanted;
    if (/^\d+$/.test(id)) return Number(id);
    throw new Refusal(`the image of ${node} has no ${kind} ${JSON.stringify(wanted)}`);
  };
  const find = (all: readonly (readonly string[])[], wanted: string): readonly string[] | undefined =>
    all.find(([name, , id]) => name === wanted || id === wanted);
  const [userName = '', groupName] = (named || '0').split(':');
  const account = find(rows('/etc/passwd'), userName);
  const groups = rows('/etc/group');
  const user = idOf(userName, account, 'user');
  const group = groupName ? idOf(groupName, find(groups, groupName), 'group') : Number(account?.[3] ?? 0);
  const others = groupName ? [] : groups.filter(([, , , members]) => members?.split(',').includes(account?.[0] ?? ':'));
  return {
    user: thrice(user),
    group: thrice(group),
    groups: [group, ...others.map(([, , id]) => Number(id))],
    isPrivileged: user === 0,
    home: account?.[5] || '/',
  };
}
