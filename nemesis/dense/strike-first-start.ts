import { FaultActions, type FaultActionsParts } from '../fault-actions.ts';

/**
 * Performs the steps of the first start one after another, until `started` resolves. A step is recorded only if it strikes. Returns the
 * nodes that were struck, which all run again.
 */
export async function strikeFirstStart(
  parts: FaultActionsParts,
  started: Promise<unknown>,
): Promise<readonly string[]> {
  const { schedule = [], cluster, signal } = parts;
  const actions = new FaultActions(parts);
  const struck: string[] = [];
  for (const [window, { plan, healAfterMs, isInFirstStart, isMuted }] of schedule.entries()) {
    if (isInFirstStart !== true || isMuted === true || plan.on !== 'nodes') continue;
    const { fault, target } = plan;
    const active = await actions.inject(window, fault, { mayOverlap: true });
    await Promise.race([active.struck?.(), started]);
    const { struck: node } = await active.probe(signal);
    if (node === undefined) {
      await active.heal(signal);
      break;
    }
    struck.push(node);
    actions.record(fault.kind, { phase: 'inject', window, fault, target });
    await actions.probe(window, active, 'injected');
    await cluster.clock.sleep(healAfterMs, signal);
    await actions.heal(window, active);
  }
  return struck;
}
