import type { Operation } from '../history/operation.ts';

type OperationFields = Pick<
  Operation,
  'process' | 'node' | 'invokeIndex' | 'completeIndex' | 'invokeNs' | 'completeNs'
>;

/** The plausible range for nanoseconds since the start of a test. Other values are step numbers or use another origin. */
const shownTimes = { min: 5e5, max: 1e15 } as const;

/**
 * An operation with its client, its place in the history and its time: `read 3 by process 4 on n2 (position 17 to 21, 3.512 to 3.520
 * s)`.
 */
export function operationText(label: string, operation: OperationFields): string {
  const { process, node, invokeIndex, completeIndex } = operation;
  const end = completeIndex === null ? ', outcome unknown' : ` to ${completeIndex}`;
  const client = `process ${process}${node === null ? '' : ` on ${node}`}`;
  return `${label} by ${client} (position ${invokeIndex}${end}${timeText(operation)})`;
}

/** Empty for a history without such times. Operations without a time have their position instead. */
function timeText({ invokeIndex, completeIndex, invokeNs, completeNs }: OperationFields): string {
  const hasTimes = invokeNs !== invokeIndex || (completeNs !== null && completeNs !== completeIndex);
  if (!hasTimes || (completeNs ?? invokeNs) < shownTimes.min || invokeNs > shownTimes.max) return '';
  return `, ${seconds(invokeNs)}${completeNs === null ? '' : ` to ${seconds(completeNs)}`} s`;
}

function seconds(ns: number): string {
  return (ns / 1e9).toFixed(3);
}
