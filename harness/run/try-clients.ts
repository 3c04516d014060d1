import type { Op } from '#checker';
import { seededRng, UsageError } from '#foundation';
import type { Cluster, PlannedOp } from '#ports';
import { stagger, until } from '#workloads';
import type { RunPlan } from '../plan/run-plan.ts';
import { Clients } from './clients.ts';
import { interpret } from './interpret.ts';
import type { RunWorkload } from './workloads.ts';

export type ClientTrial = Readonly<{
  plan: RunPlan;
  workload: RunWorkload;
  cluster: Pick<Cluster, 'nodes' | 'connect' | 'clock'>;
  /** How long the first read through a node may take (default 20 000). */
  timeLimitMs?: number;
}>;

const readsPerSecond = 20;
const writeEveryMs = 100;

/** A first write, to an object that the run will not use. Other workloads have only one shared object. */
const firstWrites: Readonly<Record<string, Pick<PlannedOp, 'f' | 'key' | 'value'>>> = {
  register: { f: 'write', key: 'r999999', value: 1 },
  append: { f: 'txn', value: [['append', 'a999999', 1]] },
};

/**
 * Reads once through each node before the workload begins, and writes once. These operations are not part of the history. A client that
 * always fails is detected here, instead of after a useless run.
 * @throws UsageError with the last error, when the client of a node does not succeed in time
 */
export async function tryClients(
  { plan, workload, cluster, timeLimitMs = 20_000 }: ClientTrial,
  signal: AbortSignal,
): Promise<void> {
  const { clock, nodes } = cluster;
  const rng = seededRng(plan.seed).fork('first reads');
  const errors = new Map(nodes.map((node) => [node, 'no answer']));
  const record = (op: Omit<Op, 'index' | 'timeNs'>): Op => {
    const { node = '', type, error } = op;
    if (type === 'ok') errors.delete(node);
    else if (error !== undefined) errors.set(node, error);
    return { ...op, index: 0, timeNs: clock.nowNs() };
  };
  const anyTime = { nowNs: 0, free: [0], rng };
  const firstOp = workload.ops(plan).next(anyTime);
  const reads = workload.finalReads(firstOp.kind === 'op' ? workload.keysOf(firstOp.op).slice(0, 1) : [], nodes);
  if (reads.next(anyTime).kind === 'done') return; // a lock cannot be read
  const { opTimeoutMs } = plan;
  await using clients = new Clients({ runId: 'first-reads', cluster, rng, resendFraction: 0, opTimeoutMs });
  await interpret({
    generator: until(clock.nowNs() + timeLimitMs * 1e6, stagger(readsPerSecond, reads)),
    clients,
    recorder: { record },
    clock,
    rng,
    processes: nodes.map((_, index) => index),
    signal,
  });
  const [failed] = errors;
  if (signal.aborted) return;
  const fail = (what: string, error: string): never => {
    throw new UsageError(
      `${plan.system?.name ?? plan.scenario}: ${what} succeeded within ${timeLimitMs / 1000} s, although the node is ready. ` +
        `The last error was: ${error}. Correct the client of the workload ${plan.workload} in the definition.`,
    );
  };
  if (failed !== undefined) fail(`no read through ${failed[0]}`, failed[1]);
  const write = firstWrites[plan.workload];
  const error = write === undefined ? null : await errorOfWrite(write, { clients, cluster, timeLimitMs }, signal);
  if (error !== null) fail('no write', error);
}

/** Writes through each node in sequence until one succeeds; returns null then, or the last error. */
async function errorOfWrite(
  write: Pick<PlannedOp, 'f' | 'key' | 'value'>,
  { clients, cluster, timeLimitMs }: Readonly<{ clients: Clients; timeLimitMs: number }> & Pick<ClientTrial, 'cluster'>,
  signal: AbortSignal,
): Promise<string | null> {
  const { clock, nodes } = cluster;
  const untilNs = clock.nowNs() + timeLimitMs * 1e6;
  for (let process = 0; ; process = (process + 1) % nodes.length) {
    const completion = await clients.perform({ ...write, process, atNs: clock.nowNs() });
    if (completion.kind === 'ok' || signal.aborted) return null;
    if (clock.nowNs() >= untilNs) return completion.error;
    await clock.sleep(writeEveryMs, signal);
  }
}
