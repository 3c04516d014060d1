import { numberOfPadded, paddedNumber } from '#foundation';
import type { Completion, PlannedOp } from '#ports';

const ofRegisters: readonly string[] = ['read', 'write', 'cas'];

/** Whether `op` is an operation on a register. Only these have values of any size. */
export function isOnRegister({ f, key = '' }: Pick<PlannedOp, 'f' | 'key'>): boolean {
  return ofRegisters.includes(f) && /^r\d+$/.test(key);
}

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
export function withoutPadding(completion: Completion, { f }: Pick<PlannedOp, 'f'>): Completion {
  if (f !== 'read' || completion.kind !== 'ok') return completion;
  const { value } = completion;
  if (typeof value !== 'number') return { ...completion, value: numberOfPadded(value) };
  return { kind: 'rejected', error: `the client returned the number ${value} instead of the text that was written` };
}
