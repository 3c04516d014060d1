import type { Generator } from '#interfaces';
import { stagger, until } from '#workloads';
import { interpret } from './interpret.ts';
import { keysWritten } from './object-access.ts';
import { isJudged, recoveryMs, writesEach } from './outages.ts';
import type { RunStage } from './run-stage.ts';

const opsPerSecond = 40;
/** An older write does not show that the cluster still takes them. */
const recentMs = 300;
/** After the failed writes that prove an outage, a dense run only has to see how long it lasts. */
const backedOffMs = 250;

/**
 * Unless a write has just succeeded, the workload goes on, with its writes through each node in turn. It ends with the first success, or when the
 * outage has lasted for 20 s. Returns the process numbers in use then.
 */
export async function tryFinalWrites(
  { cluster, workload, readBack, outages, recorder, receipts, clients, rng, plan }: RunStage,
  { processes, signal }: Readonly<{ processes: readonly number[]; signal: AbortSignal }>,
): Promise<readonly number[]> {
  if (readBack === null || outages === null || plan.ratePerSecond === 0 || !workload.parts.some(isJudged))
    return processes;
  const { clock, nodes } = cluster;
  const startNs = clock.nowNs();
  let writes = 0;
  let hasWritten = false;
  let tellingWrites = 0;
  let dueNs = 0;
  const isOver = (): boolean => {
    hasWritten ||= outages.writtenNs !== null && outages.writtenNs >= startNs - recentMs * 1e6;
    const isStuck =
      outages.withoutWrites !== null &&
      (writes >= writesEach * nodes.length || clock.nowNs() - startNs > recoveryMs * 1e6);
    return ((hasWritten || isStuck) && !outages.hasDoubtfulNode) || cluster.unexpectedExits().length > 0;
  };
  const ops: Generator = {
    next(context) {
      if (isOver()) return { kind: 'done' };
      if (context.nowNs < dueNs) return { kind: 'pending', untilNs: dueNs, generator: ops };
      const next = readBack.ops.next(context);
      if (next.kind !== 'op') return next.kind === 'done' ? next : { ...next, generator: ops };
      const part = workload.partOf(next.op.process);
      if (!isJudged(part) || keysWritten(part, next.op).length === 0) return { ...next, generator: ops };
      writes += 1;
      // Only these writes count in an outage, and a long gap between them would end it.
      const isTelling = part.operations[next.op.f]?.refusedBy !== 'value';
      if (plan.when !== undefined && isTelling && ++tellingWrites >= writesEach * nodes.length)
        dueNs = context.nowNs + backedOffMs * 1e6;
      return { kind: 'op', op: { node: nodes[writes % nodes.length] ?? '', ...next.op }, generator: ops };
    },
    update(event, context) {
      readBack.ops.update(event, context);
      return ops;
    },
  };
  if (isOver()) return processes;
  const generator = until(startNs + 2 * recoveryMs * 1e6, stagger(opsPerSecond, ops));
  return interpret({ generator, clients, recorder, receipts, clock, rng: rng.fork('ops'), processes, signal });
}
