import type { Op } from '#checker';
import type { WindowFault } from '#interfaces';
import type { NemesisEvent } from '#nemesis';

/** A fault and its time span, as recorded by the harness. Times are milliseconds since the run began. */
export type InjectedFault = Readonly<{
  /** Counted from 1, as in the summary. */
  window: number;
  fault: WindowFault;
  /** The node that led when the fault was injected; null: the fault was not aimed at the leader. */
  leader: string | null;
  injectedMs: number;
  /** Between these times every probe saw the fault. */
  fromMs: number;
  toMs: number;
  /** The time at which the heal was complete. */
  healedMs: number;
  /** Whether the harness found it healed at the end. */
  isHealed: boolean;
}>;

/** A fault that is not healed yet. `seenMs`: when a probe last saw it. */
type Begun = Pick<InjectedFault, 'window' | 'fault' | 'leader' | 'injectedMs'> &
  Readonly<{ fromMs: number | null; seenMs: number }>;

/** The faults of a history that were proved to be in force. */
export function injectedFaults(ops: readonly Op[]): readonly InjectedFault[] {
  const faults: InjectedFault[] = [];
  const notHealed = new Set<number>();
  let begun: Begun | null = null;
  for (const { process, value, timeNs } of ops) {
    if (process !== 'nemesis') continue;
    const event = value as NemesisEvent;
    const atMs = timeNs / 1e6;
    if (event.phase === 'inject') {
      const { window, fault, leader = null } = event;
      begun = { window: window + 1, fault, leader, injectedMs: atMs, fromMs: null, seenMs: atMs };
    } else if (event.phase === 'probe' && begun !== null) {
      // The later stages of a fault may be planned again while it runs, so the probe knows it best.
      begun = event.effective ? seenAt(begun, event.fault, atMs) : null;
    } else if (event.phase === 'failed') {
      begun = null;
    } else if ((event.phase === 'healing' || event.phase === 'heal-all') && begun !== null) {
      const { fromMs, seenMs, ...fault } = begun;
      // Interrupted runs heal all faults together, and record only the end of that.
      const toMs = event.phase === 'healing' ? atMs : seenMs;
      if (fromMs !== null) faults.push({ ...fault, fromMs, toMs, healedMs: atMs, isHealed: true });
      begun = null;
    } else if (event.phase === 'heal') {
      const healed = faults.pop();
      if (healed !== undefined)
        faults.push(healed.window === event.window + 1 ? { ...healed, healedMs: atMs } : healed);
    } else if (event.phase === 'audit' && !event.healed) {
      notHealed.add(event.window + 1);
    }
  }
  return faults.map((fault) => ({ ...fault, isHealed: !notHealed.has(fault.window) }));
}

function seenAt(begun: Begun, fault: WindowFault, atMs: number): Begun {
  return { ...begun, fault, fromMs: begun.fromMs ?? atMs, seenMs: atMs };
}
