import type { Op } from '#checker';

/** Adds index and time to an operation and writes it to the history before anything else uses it. */
export interface Recorder {
  record(op: Omit<Op, 'index' | 'timeNs'>): Op;
}
