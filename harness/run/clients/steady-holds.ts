import type { Clock, Interferences, NodeEvents } from '#interfaces';

export type SteadyHoldsParts = Readonly<{
  interferences: Interferences;
  nodes: readonly string[];
  writes: NodeEvents;
  clock: Clock;
}>;

/** After one or two such times without a write, the holds rest. A cluster is called stuck only after a much longer time. */
const patienceMs = 2000;

/** Holds threads of all nodes until `signal` aborts. They rest while the cluster takes no write, so that they cannot be the reason for that. */
export async function holdThreads(
  { interferences, nodes, writes, clock }: SteadyHoldsParts,
  signal: AbortSignal,
): Promise<void> {
  let fault: number | null = null;
  let hasWritten = false;
  const begin = (): void => {
    hasWritten = true;
    fault ??= interferences.begin({ kind: 'stall', variant: 'code', nodes, seed: 0, isSteady: true });
  };
  using _listener = writes(['write'], begin);
  if (!signal.aborted) begin();
  while (!signal.aborted) {
    hasWritten = false;
    await clock.sleep(patienceMs, signal).catch(() => undefined);
    if (fault === null || (hasWritten && !signal.aborted)) continue;
    interferences.end(fault);
    fault = null;
  }
}
