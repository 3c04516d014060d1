import type { Op } from '#checker';
import type { Fault } from '#interfaces';
import { type AddedPurpose, describeFault, faultName, type NemesisEvent } from '#nemesis';
import { type FaultWindow, faultWindows, nemesisEvent } from './fault-windows.ts';
import type { AddedFacts } from './run-facts.ts';

/** Anything that a run has done to its nodes: a step of its schedule, or a fault that it has added. */
export type RecordedFault = (FaultWindow & Readonly<{ purpose: 'step' }>) | AddedFault;

/** A fault that is no step of the schedule. No probe has proved it. It lasts from the start of its injection to the end of its heal. */
export type AddedFault = Pick<FaultWindow, 'kind' | 'text' | 'injectedNs' | 'startNs' | 'endNs'> &
  Readonly<{
    purpose: AddedPurpose;
    fault: Fault;
    /** Why its injection or its heal has failed; absent: neither has. */
    error?: string;
  }>;

/** Such as `a pause to test recovery`. */
export const purposeWords: Readonly<Record<AddedPurpose, string>> = {
  recovery: 'to test recovery',
  scene: 'for a message schedule',
  script: 'for the script',
  renewal: 'to restart a node that had met an injected error',
  'after-crash': 'to restart a node that had crashed',
  'second-start': 'to start again after a crash in the first start',
  'empty-start': 'to start again with empty disks',
  measure: 'for the measurement',
  change: 'as a step of the change',
  check: 'to check the restart',
};

/** All faults of a history, in the order of their injections. Pure. */
export function faultRecord(ops: readonly Op[]): readonly RecordedFault[] {
  const steps = faultWindows(ops).map((window) => ({ ...window, purpose: 'step' as const }));
  return [...steps, ...addedFaults(ops)].toSorted((one, other) => one.injectedNs - other.injectedNs);
}

/** The faults that a run has added, in order. One without a heal of its own ends when all faults are healed, or else with the history. Pure. */
export function addedFaults(ops: readonly Op[]): readonly AddedFault[] {
  const lastNs = ops.at(-1)?.timeNs ?? 0;
  const all = new Map<number, AddedFault>();
  const inForce = new Set<number>();
  const change = (index: number, fields: Partial<AddedFault>): void => {
    const one = all.get(index);
    if (one !== undefined) all.set(index, { ...one, ...fields });
  };
  for (const op of ops) {
    const { index, timeNs } = op;
    const event = nemesisEvent(op);
    if (event !== null && healsAll(event)) {
      for (const begun of inForce) change(begun, { endNs: timeNs });
      inForce.clear();
    }
    if (event?.phase !== 'added') continue;
    const { stage, purpose, fault, begun, error } = event;
    if (begun === undefined) {
      const { text } = describeFault(fault);
      all.set(index, { purpose, kind: fault.kind, fault, text, injectedNs: timeNs, startNs: timeNs, endNs: lastNs });
      inForce.add(index);
    } else if (stage === 'injected') change(begun, { startNs: timeNs });
    else {
      change(begun, { endNs: timeNs, ...(error !== undefined && { error }) });
      inForce.delete(begun);
    }
  }
  return [...all.values()];
}

/** An added fault as `results.json` has it. */
export function addedFacts({ purpose, kind, fault, text, injectedNs, endNs, error }: AddedFault): AddedFacts {
  const { targets } = describeFault(fault);
  const times = { injectedMs: injectedNs / 1e6, endMs: endNs / 1e6 };
  return { purpose, kind, name: faultName(fault), text, targets, ...times, ...(error !== undefined && { error }) };
}

/** A window of scenes ends with a heal of everything. */
function healsAll(event: NemesisEvent): boolean {
  return event.phase === 'heal-all' || (event.phase === 'heal' && event.fault.kind === 'quorum');
}
