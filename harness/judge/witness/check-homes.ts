import type { Op } from '#checker';
import type { RunPlan } from '#harness/plan';
import { keysOf } from './accessed-keys.ts';

/** With fewer operations for each client or key, chance could explain an unused node. */
const operationsMin = 20;

/** In these workloads every client uses every key. */
const onSharedKeys: readonly string[] = [
  'register',
  'append',
  'rw-register',
  'lin-kv',
  'txn-list-append',
  'txn-rw-register',
];

/**
 * Checks that the clients were spread over the nodes, and the keys over the clients. Otherwise stale reads could go
 * unnoticed.
 */
export function checkHomes(
  ops: readonly Op[],
  {
    roles,
    concurrency,
    workload,
    pipeline = 1,
    operations,
  }: Pick<RunPlan, 'roles' | 'concurrency' | 'workload' | 'pipeline' | 'operations'>,
): readonly string[] {
  const invoked = ops.filter(
    ({ process, type, final }) => process !== 'nemesis' && type === 'invoke' && final !== true,
  );
  if (operations !== undefined || invoked.length < operationsMin * concurrency) return [];
  const asked = new Set(invoked.flatMap(({ node }) => node ?? []));
  const homes = roles.flatMap((role) => (role.servesClients ? role.nodes : []));
  const wanted = Math.min(homes.length, concurrency / pipeline);
  if (asked.size > 0 && asked.size < wanted)
    return [`clients should have used ${wanted} nodes, but used only ${[...asked].join(', ')}`];
  if (!onSharedKeys.includes(workload)) return [];
  const nodesOf = new Map<string, Set<string>>();
  const counts = new Map<string, number>();
  for (const op of invoked) {
    for (const key of keysOf(op)) {
      counts.set(key, (counts.get(key) ?? 0) + 1);
      if (op.node !== undefined) nodesOf.set(key, (nodesOf.get(key) ?? new Set()).add(op.node));
    }
  }
  const busy = [...nodesOf].filter(([key]) => (counts.get(key) ?? 0) >= operationsMin);
  return wanted > 1 && busy.length > 1 && busy.every(([, used]) => used.size === 1)
    ? [`each of ${busy.length} keys was used through one node only`]
    : [];
}
