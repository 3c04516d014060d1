import type { SystemDefinition } from '#definitions';

/**
 * The values of `--set` that a certification adds, so that the system promises to pass its tests. They are those that every hunt has, and
 * those without which it need not survive a power failure. ZooKeeper, for example, promises fresh reads only with `sync=write`.
 * A definition that declares `quorums` was written for these tests, so it runs as it is. Pure.
 */
export function promisedSettings(
  { quorums, hunt = {}, settings = {} }: Pick<SystemDefinition, 'quorums' | 'hunt' | 'settings'>,
  given: readonly string[],
): readonly string[] {
  if (quorums !== undefined) return [];
  const ofEveryHunt = Object.entries(hunt.settings ?? {}).flatMap(([key, values]) =>
    values.length === 1 ? `${key}=${values[0]}` : [],
  );
  const keyOf = (setting: string): string => setting.replace(/=.*/s, '');
  return [...new Set([...ofEveryHunt, ...(hunt.onlyWith?.['power'] ?? [])])].filter(
    (setting) => keyOf(setting) in settings && !given.map(keyOf).includes(keyOf(setting)),
  );
}
