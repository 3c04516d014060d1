import type { Op } from '#checker';
import type { WindowFault } from '#interfaces';
import { type FaultWindow, nemesisEvent } from './fault-windows.ts';
import type { WindowFacts } from './run-facts.ts';

/** What healing repaired in a window that damages the data of nodes; nothing for other windows. */
export function damageFacts({ number, fault }: FaultWindow, ops: readonly Op[]): Pick<WindowFacts, 'repairs'> {
  if (fault === null || !damagesData(fault)) return {};
  const events = ops.flatMap((op) => nemesisEvent(op) ?? []);
  return {
    repairs: events.flatMap((event) => (event.phase === 'repair' && event.window + 1 === number ? event.repairs : [])),
  };
}

/** The damage of a window and its repair. `name`: for example `window 2 (disk torn n1)`. */
export function damageSentences({ outcome, evidence, repairs }: WindowFacts, name: string): readonly string[] {
  if (repairs === undefined || (outcome !== 'idle' && outcome !== 'effective')) return [];
  return [
    `${name}${outcome === 'idle' ? ' does not count' : ''}: ${evidence}`,
    ...(repairs.length === 0 ? [] : [`the healing of ${name} repaired ${repairs.join(', and ')}`]),
  ];
}

function damagesData(fault: WindowFault): boolean {
  if (fault.kind === 'overlap') return fault.faults.some(damagesData);
  return fault.kind === 'disk' && ['flipped', 'short', 'torn'].includes(fault.variant);
}
