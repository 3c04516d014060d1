import type { WindowFault } from '#interfaces';
import type { WindowActive } from './fault-actions.ts';

/** More calls than a run makes. */
const neverReached = 2 ** 30;

/**
 * What a muted step injects in place of a fault at system calls or at a place: the same rules, for a call that never comes. Such a fault
 * is armed long before it strikes, and so the run stays the same until the moment at which it would have struck.
 */
export function withoutStrike<Armed extends Extract<WindowFault, { rules: unknown }>>(fault: Armed): Armed {
  return { ...fault, rules: fault.rules.map((rule) => ({ ...rule, nth: neverReached })) };
}

/** What a muted step has in place of any other fault. It does nothing, and lasts as long as the fault would have. */
export function absentFault<Absent extends WindowFault>(fault: Absent): WindowActive & Readonly<{ fault: Absent }> {
  return {
    fault,
    probe: async () => ({ effective: false, healed: true, evidence: 'the step is muted' }),
    heal: async () => undefined,
  };
}
