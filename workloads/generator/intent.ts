import type { PlannedOp } from '#interfaces';

/** An op without a process and a time. */
export type Intent = Pick<PlannedOp, 'f' | 'value'> & Partial<Pick<PlannedOp, 'key' | 'node' | 'final' | 'rules'>>;
