import type { Operation } from '#checker';
import type { Intent } from './generator/intent.ts';
import type { WorkloadOptions } from './workload.ts';

/** How a workload keeps state from before a fault. It is read with the operations of `finalReads`. */
export type KeptState = Readonly<{
  /**
   * - `retired`: later writes could hide a loss, so the generator leaves the key that was written last when a fault begins. It is
   *   told with a `retirement`.
   * - `growing`: a write leaves the earlier ones visible.
   * - `queued`: `dequeue` destroys what it reads, so the last element stays in its queue.
   */
  kind: 'retired' | 'growing' | 'queued';
  /**
   * What has to change in a write of the generator, so that it goes to `key`, which is from before a fault. `number` counts these writes
   * from 1. Where values are unique, the new one has to differ from all that the generator gives a key. Absent: there is only one object.
   */
  rewrite?: (key: string, number: number, options: WorkloadOptions) => Partial<Intent>;
  /** Whether a write stays visible after later ones, as an increment does (default: only if the state is `growing`). */
  staysVisible?: boolean;
  /** Whether other reads than the final ones may lack a write (default: false). */
  needsFinalRead?: boolean;
  /** Whether a read returned an object that was never written. Absent: the check of the workload finds every forgotten object. */
  isBlank?: (value: unknown) => boolean;
  /**
   * What a read lacks, in words; null: nothing. The writes in `certain` have taken effect before it, and those in `possible` may have.
   * Absent: only a blank object is a loss.
   */
  lacks?: (value: unknown, writes: EarlierWrites) => string | null;
}>;

export type EarlierWrites = Readonly<{ certain: readonly Operation[]; possible: readonly Operation[] }>;

/** A write to `key` that a later read was obliged to show. */
export type ShownWrite = Readonly<{ key: string; write: Operation; read: Operation }>;
