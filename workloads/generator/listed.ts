import type { Generator } from '#interfaces';
import type { Intent } from './intent.ts';

/** An op of a fixed list. `atMs` counts from the start of the workload. `client`: its process, modulo the number of processes. */
export type ListedOp = Readonly<{ atMs: number; client: number; node: string }> & Pick<Intent, 'f' | 'key' | 'value'>;

export type ListedClients = Readonly<{ startNs: number; count: number; homeOf: (process: number) => string }>;

/** Issues each op at its time, or as soon as its client is free. `ops` are in the order of their times. Never ends. */
export function listed(ops: readonly ListedOp[], clients: ListedClients): Generator {
  const { startNs, count, homeOf } = clients;
  const generator: Generator = {
    next({ nowNs, free }) {
      for (const [place, { atMs, client, node, ...intent }] of ops.entries()) {
        const dueNs = startNs + atMs * 1e6;
        if (dueNs > nowNs) return { kind: 'pending', untilNs: dueNs, generator };
        const process = free.find((one) => one % count === client);
        if (process === undefined) continue;
        // An op that names its node is never sent again, and never given up early.
        const op = { ...intent, process, atNs: nowNs, ...(homeOf(process) !== node && { node }) };
        return { kind: 'op', op, generator: listed(ops.toSpliced(place, 1), clients) };
      }
      return { kind: 'pending', untilNs: null, generator };
    },
    update: () => generator,
  };
  return generator;
}
