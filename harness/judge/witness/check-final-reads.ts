import type { Op } from '#checker';
import type { RunPlan } from '#harness/plan';
import type { RunObservations } from '#harness/stored';
import { keysOf } from './accessed-keys.ts';

type FinalPlan = Pick<RunPlan, 'workload' | 'roles' | 'concurrency'>;

/** The final reads have to begin after the last heal. */
export function checkFinalReads(ops: readonly Op[]): readonly string[] {
  const healed = ops.findLast(({ process, f }) => process === 'nemesis' && f === 'heal-all')?.index ?? 0;
  const early = ops.find(({ final: isFinal, index }) => isFinal === true && index < healed);
  return early === undefined ? [] : [`the final reads began at operation ${early.index}, before everything was healed`];
}

/**
 * Counts the final reads that a run needs from the keys in its history, and compares the count with the harness's count. The count is left
 * out only for custom workloads, which choose their final reads.
 */
export function checkFinalReadCount(
  ops: readonly Op[],
  plan: FinalPlan,
  final: RunObservations['final'],
): readonly string[] {
  const needed = neededThroughEachNode(ops, plan);
  const nodes = plan.roles.flatMap((role) => (role.servesClients ? role.nodes : []));
  const wanted = needed === null ? null : needed * nodes.length;
  const counted = final?.wanted ?? 0;
  if (wanted === null || counted === wanted) return [];
  return [
    `${wanted} final reads were needed (${needed} through each of ${nodes.length} nodes), and ${counted} were planned`,
  ];
}

/** Every other workload has to read each of its keys. So a new one is checked, or objected to until it is listed here. */
const withoutReads: readonly string[] = [
  'single-lock',
  'keyed-lock',
  'unique-ids',
  'watch',
  'echo',
  'lin-kv',
  'txn-list-append',
  'txn-rw-register',
];
const ofOneObject: readonly string[] = [
  'single-set',
  'single-queue',
  'broadcast',
  'g-set',
  'g-counter',
  'pn-counter',
  'ranges',
  'leases',
];

/** Null: a custom workload. Clients are divided among several workloads by their process numbers. */
function neededThroughEachNode(ops: readonly Op[], { workload, concurrency }: FinalPlan): number | null {
  if (workload === 'custom') return null;
  const names = workload.split(',');
  let needed = 0;
  for (const [place, name] of names.entries()) {
    if (withoutReads.includes(name)) continue;
    if (ofOneObject.includes(name)) needed += 1;
    else {
      const own = ops.filter(
        ({ process, final }) =>
          process !== 'nemesis' && final !== true && (process % concurrency) % names.length === place,
      );
      needed += Math.max(new Set(own.flatMap(keysOf)).size, Math.min(own.length, 1));
    }
  }
  return needed;
}
