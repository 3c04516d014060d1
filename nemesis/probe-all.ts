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
  const open = seen.filter(({ healed }) => !healed);
  return {
    effective: seen.length > 0 && seen.every(({ effective }) => effective),
    healed: open.length === 0,
    evidence: seen.map(({ evidence }) => evidence).join('; '),
    ...(seen.some(({ isIdle }) => isIdle === true) && { isIdle: true }),
    ...(open.length > 0 && open.every(({ isUnready }) => isUnready === true) && { isUnready: true }),
    ...(clocks.length > 0 && { clocks }),
  };
}
