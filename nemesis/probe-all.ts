import type { ActiveFault, ProbeResult } from '#interfaces';

/** Probes the faults sequentially, because simultaneous probes of the same links would disturb each other. */
export async function probeAll(faults: readonly ActiveFault[], signal: AbortSignal): Promise<readonly ProbeResult[]> {
  const seen: ProbeResult[] = [];
  for (const active of faults) seen.push(await active.probe(signal));
  return seen;
}

/** Combines the probe results of several faults: effective if all are effective, and healed if all are healed. */
export function together(seen: readonly ProbeResult[]): ProbeResult {
  const clocks = seen.flatMap((one) => one.clocks ?? []);
  return {
    effective: seen.length > 0 && seen.every(({ effective }) => effective),
    healed: seen.every(({ healed }) => healed),
    evidence: seen.map(({ evidence }) => evidence).join('; '),
    ...(seen.some(({ isIdle }) => isIdle === true) && { isIdle: true }),
    ...(clocks.length > 0 && { clocks }),
  };
}
