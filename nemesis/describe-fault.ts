import type { Fault, WindowFault } from '#interfaces';
import { faultType } from './fault-kinds.ts';
import type { FaultDescription } from './faults/fault-type.ts';

/** The words for the fault of a window. Overlaps and stages get those of their parts. */
export function describeFault(fault: WindowFault): FaultDescription {
  if (fault.kind === 'overlap') return together(fault.faults);
  if (fault.kind !== 'quorum') return faultType(fault.kind).describe(fault, (part) => describeFault(part).text);
  const { stages, variant } = fault;
  if (stages.length === 0) {
    const targets = variant === 'long-outage' ? 'all nodes' : 'held messages between all nodes';
    return { text: `quorum ${variant}`, targets, lanes: [], lines: [] };
  }
  // These stages are many and short. The history has each of them.
  if (stages.some(({ clientsAt }) => clientsAt !== undefined)) {
    const last = together(stages.at(-1)?.faults ?? []);
    return { ...last, text: `quorum ${variant}`, targets: `${stages.length} stages, ending with ${last.targets}` };
  }
  return {
    ...together(stages.flatMap(({ faults }) => faults)),
    text: `quorum ${stages.length === 1 ? (stages[0]?.name ?? variant) : variant}`,
    targets: stages.map(({ faults }) => together(faults).targets).join(', then '),
  };
}

function together(faults: readonly Fault[]): FaultDescription {
  const parts = faults.map(describeFault);
  return {
    text: parts.map(({ text }) => text).join(' + '),
    targets: parts.map(({ targets }) => targets).join(' and '),
    lanes: parts.flatMap(({ lanes }) => lanes),
    lines: parts.flatMap(({ lines }) => lines),
  };
}
