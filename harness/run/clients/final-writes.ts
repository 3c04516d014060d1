import type { OperationKinds } from '#harness/judge';
import { isJudged, standingExits, writesEach } from '#harness/judge';
import type { Generator } from '#interfaces';
import { clientNodes } from '#nemesis';
import { keysWritten, stagger, until, type Workload } from '#workloads';
import { interpret } from './interpret.ts';
import type { RunStage } from './run-stage.ts';

const opsPerSecond = 40;
/** An older write does not show that the cluster still takes them. */
const recentMs = 300;
/** After the failed writes that prove an outage, a dense run only has to see how long it lasts. */
const backedOffMs = 250;
/** After this time, the operations only have to show when an outage ends, so each is followed by a pause. */
const longWait = { afterMs: 20_000, pauseMs: 200 } as const;
/** If the workload draws no operation of a kind within this time, it has no use for it, as for the release of a lock that nobody holds. */
const undrawnMs = 5000;
/** A run that is cut short waits this long for its cluster to recover. */
const afterStopMs = 5000;

/** `processes`: the process numbers in use afterwards. `isCutShort`: a stop left no time to see whether the cluster recovers. */
type FinalWrites = Readonly<{ processes: readonly number[]; isCutShort: boolean }>;

/**
 * The workload goes on until a write has just succeeded, and each kind of operation has succeeded since the final heal. Those operations go
 * through each node in turn. It also ends when an outage has lasted for the whole wait, or soon after `stop`.
 */
export async function tryFinalWrites(
  { cluster, workload, readBack, outages, recorder, receipts, clients, rng, plan }: RunStage,
  { processes, stop, signal }: Readonly<{ processes: readonly number[]; stop: AbortSignal; signal: AbortSignal }>,
): Promise<FinalWrites> {
  if (readBack === null || outages === null || plan.ratePerSecond === 0) return { processes, isCutShort: false };
  const { clock } = cluster;
  const { waitMs } = outages.time;
  const nodes = clientNodes(cluster);
  const startNs = clock.nowNs();
  let writes = 0;
  const hasWrites = workload.parts.some(isJudged);
  let hasWritten = !hasWrites;
  let open: OperationKinds['open'] = [];
  // A kind is opened only once, because a follower may refuse it every time.
  const settled = new Set<string>();
  let tellingWrites = 0;
  let dueNs = 0;
  const turns = new Map<string, number>();
  const isOver = (): boolean => {
    hasWritten ||= outages.writtenNs !== null && outages.writtenNs >= startNs - recentMs * 1e6;
    const isStuck =
      outages.givesUpOnWrites && (writes >= writesEach * nodes.length || clock.nowNs() - startNs > waitMs * 1e6);
    const stillOpen = outages.kinds.open;
    for (const { name } of open) if (!stillOpen.some((kind) => kind.name === name)) settled.add(name);
    open = stillOpen.filter(({ name }) => !settled.has(name));
    const isWaiting = open.some(({ hasFailed }) => hasFailed || clock.nowNs() - startNs < undrawnMs * 1e6);
    const isSettled = (hasWritten && !isWaiting) || isStuck;
    return (
      (isSettled && !(hasWrites && outages.hasDoubtfulNode)) || standingExits(cluster.unexpectedExits()).length > 0
    );
  };
  const hasBareNode = (part: Workload): boolean => {
    const own = processes.filter((process) => workload.partOf(process) === part);
    return new Set(own.map((process) => clients.home({ process }))).size < nodes.length;
  };
  let isCutShort = false;
  const ops: Generator = {
    next(context) {
      if (isOver()) return { kind: 'done' };
      isCutShort = stop.aborted && context.nowNs - startNs > afterStopMs * 1e6;
      if (isCutShort) return { kind: 'done' };
      if (context.nowNs < dueNs) return { kind: 'pending', untilNs: dueNs, generator: ops };
      const next = readBack.ops.next(context);
      if (next.kind !== 'op') return next.kind === 'done' ? next : { ...next, generator: ops };
      if (waitMs > longWait.afterMs && context.nowNs - startNs > longWait.afterMs * 1e6)
        dueNs = context.nowNs + longWait.pauseMs * 1e6;
      const part = workload.partOf(next.op.process);
      const name = outages.kinds.nameOf(part, next.op);
      // A custom check may rely on the node of each client, so its operations only leave that if some node has no client.
      const mayMove = isJudged(part) || (part.isCustom === true && hasBareNode(part));
      if (mayMove && hasWritten && open.some((kind) => kind.of === name)) {
        const turn = turns.get(name) ?? 0;
        turns.set(name, turn + 1);
        return { kind: 'op', op: { node: nodes[turn % nodes.length] ?? '', ...next.op }, generator: ops };
      }
      if (!isJudged(part) || keysWritten(part, next.op).length === 0) return { ...next, generator: ops };
      writes += 1;
      // Only these writes count in an outage, and a long gap between them would end it.
      const isTelling = part.operations[next.op.f]?.refusedBy !== 'value';
      if (
        plan.schedule.kind === 'dense' &&
        isTelling &&
        !(hasWritten && open.length > 0) &&
        ++tellingWrites >= writesEach * nodes.length
      )
        dueNs = context.nowNs + backedOffMs * 1e6;
      return { kind: 'op', op: { node: nodes[writes % nodes.length] ?? '', ...next.op }, generator: ops };
    },
    update(event, context) {
      readBack.ops.update(event, context);
      return ops;
    },
  };
  if (isOver()) return { processes, isCutShort };
  const generator = until(startNs + 2 * waitMs * 1e6, stagger(opsPerSecond, ops));
  const idle = await interpret({
    generator,
    clients,
    recorder,
    receipts,
    clock,
    rng: rng.fork('ops'),
    recordsReasons: true,
    processes,
    signal,
  });
  return { processes: idle, isCutShort };
}
