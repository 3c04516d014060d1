import { numberOfPadded, paddedNumber } from '#foundation';
import type { Completion, PlannedOp } from '#interfaces';

/** The operation as sent to the system: its numbers become strings of `bytes` bytes. */
export function withPadding(op: PlannedOp, bytes: number): PlannedOp {
  const padded = (value: unknown): unknown => (typeof value === 'number' ? paddedNumber(value, bytes) : value);
  return { ...op, value: Array.isArray(op.value) ? op.value.map(padded) : padded(op.value) };
}

/**
 * The outcome as recorded in the history: an intact string becomes its number again, and a damaged one becomes a value that
 * was never written. A number cannot be trusted, because the system's client converted the string whether it was intact or
 * not.
 */
export function withoutPadding(completion: Completion, { rules }: Pick<PlannedOp, 'rules'>): Completion {
  if (rules?.access !== 'read' || completion.kind !== 'ok') return completion;
  const { value } = completion;
  if (typeof value !== 'number') return { ...completion, value: numberOfPadded(value) };
  return { kind: 'rejected', error: `the client returned the number ${value} instead of the text that was written` };
}
