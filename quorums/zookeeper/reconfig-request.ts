import type { ZooCfg } from './parse-zoo-cfg.ts';

/** The arguments of ZooKeeper's `reconfig`, each a list with commas. Either `members` is empty, or the other two are. */
export type ReconfigRequest = Readonly<Record<'add' | 'remove' | 'members', string>>;

/**
 * The request that turns the lines `before` into `after`. It names only the differences if it can, because it then keeps what others have
 * changed meanwhile. With groups or weights, ZooKeeper takes only the whole list.
 */
export function reconfigRequest(before: ZooCfg['entries'], after: ZooCfg['entries']): ReconfigRequest {
  const listed = (entries: readonly (readonly string[])[]): string => entries.map((entry) => entry.join('=')).join();
  if ([...before.keys(), ...after.keys()].some((key) => !key.startsWith('server.')))
    return { add: '', remove: '', members: listed([...after]) };
  return {
    add: listed([...after].filter(([key, value]) => before.get(key) !== value)),
    remove: [...before.keys()].flatMap((key) => (after.has(key) ? [] : key.slice('server.'.length))).join(),
    members: '',
  };
}
