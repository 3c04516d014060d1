import type { Op } from '#checker';
import { hiddenSecrets, seededRng } from '#foundation';
import { workloadOfRun } from '#harness/judge';
import type { PlannedTest } from '#harness/plan';
import { Clients, interpret } from '#harness/run';
import type { Cluster, Recorder } from '#interfaces';
import { stagger, until } from '#workloads';

/** `shown`: its requests and their answers. `isOk`: it has succeeded. */
export type FirstOperation = Readonly<{ f: string; node: string; shown: string; isOk: boolean }>;

/** A generator does not say which kinds it has, so it gets this time to show them. */
const timeLimitMs = 2_000;
const opsPerSecond = 50;

/** Performs the workload for a moment. Of each kind it returns the first that succeeded, or else the first. */
export async function firstOperations(
  { plan, profile, system }: PlannedTest,
  cluster: Cluster,
  signal: AbortSignal,
): Promise<readonly FirstOperation[]> {
  const workload = await workloadOfRun(plan, profile);
  const { clock } = cluster;
  const first = new Map<string, FirstOperation>();
  /** Of operations that overlap, the system knows only the requests of the latest. */
  const latest = new Map<string, Pick<Op, 'process' | 'value'>>();
  let index = 0;
  const record: Recorder['record'] = (op) => {
    const { type, f, key, value, node = '', error } = op;
    const invoked = latest.get(`${node} ${f}`);
    const isNews = !first.has(f) || (type === 'ok' && first.get(f)?.isOk === false);
    if (type === 'invoke') latest.set(`${node} ${f}`, op);
    else if (isNews && invoked?.process === op.process) {
      const sent = system.requests?.to(node, f) ?? [];
      const call = `${key ?? ''} ${JSON.stringify(invoked.value)} → ${error ?? JSON.stringify(value)}`.trim();
      const why = error === undefined || error.includes(' was answered with ') ? '' : ` (${error})`;
      const shown = hiddenSecrets(sent.length === 0 ? call : `${sent.join('; ')}${why}`, system.secrets ?? {});
      first.set(f, { f, node, shown, isOk: type === 'ok' });
    }
    return { ...op, index: index++, timeNs: clock.nowNs() };
  };
  const rng = seededRng(plan.seed);
  const endNs = clock.nowNs() + timeLimitMs * 1e6;
  await using clients = new Clients({ runId: 'up', cluster, rng, resendFraction: 0, opTimeoutMs: plan.opTimeoutMs });
  await interpret({
    generator: until(() => endNs, stagger(opsPerSecond, workload.generator(plan))),
    clients,
    recorder: { record },
    clock,
    rng,
    processes: Array.from({ length: plan.concurrency }, (_, process) => process),
    signal,
  });
  return [...first.values()];
}
