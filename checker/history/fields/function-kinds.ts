/**
 * What an operation does with values. A `read` and a `take` return one and need none; a read changes nothing. A `write` needs one and
 * returns none. A `conditional` operation answers false if it had no effect, and a `member` of a set if it changed or found nothing.
 */
export type FunctionKind = 'read' | 'take' | 'write' | 'delete' | 'conditional' | 'member' | 'other';

/** The kind of a function with one of the usual names, in any case. */
export function functionKind(f: string): FunctionKind {
  return kinds.get(f) ?? kinds.get(usualFunction(f)) ?? 'other';
}

/** The name that models know for a function: `GET` is `get`, `compare-and-set` is `cas`. */
export function usualFunction(f: string): string {
  const lower = f.toLowerCase();
  return renamed.get(lower.replaceAll(/[_-]/g, '')) ?? lower;
}

const renamed: ReadonlyMap<string, string> = new Map([
  ['enq', 'enqueue'],
  ['deq', 'dequeue'],
  ['del', 'delete'],
  ['compareandset', 'cas'],
  ['compareandswap', 'cas'],
]);

const names: readonly (readonly [FunctionKind, string])[] = [
  ['read', 'read get r'],
  ['take', 'pop dequeue poll take generate drain delete-min extract-min'],
  ['write', 'write put set w append enqueue push offer'],
  ['delete', 'delete'],
  ['conditional', 'cas acquire release'],
  ['member', 'add insert remove contains'],
  ['other', 'txn'],
];

const kinds: ReadonlyMap<string, FunctionKind> = new Map(
  names.flatMap(([kind, list]) => list.split(' ').map((name) => [name, kind] as const)),
);
