/**
 * One operation of one client: an invocation with its completion. It took effect at some moment between the two
 * indices; with `type: 'info'` at some moment after `invokeIndex`, or never.
 */
export type Operation = Readonly<{
  process: number;
  f: string;
  key: number | string | null;
  /** The request: the value of the `invoke` line. */
  input: unknown;
  /** The response: the value of the `ok` line; `undefined` if there was none. */
  output: unknown;
  type: 'ok' | 'fail' | 'info';
  /** The history lines of the invocation and the completion; null if the history ends before the completion. */
  invokeIndex: number;
  completeIndex: number | null;
  invokeNs: number;
  completeNs: number | null;
  node: string | null;
  /** The node that answered, if it was not `node`. A table keeps only one node, so its rows have this one as `node`. */
  answeredBy?: string;
  /** The place in the order of commits, if the history states it. */
  commit?: number;
  error: string | null;
  /** True for the last reads, after everything was healed. */
  final: boolean;
}>;

/** Whether `one` completed before `other` began. */
export function precedes(one: Operation, other: Operation): boolean {
  return one.completeIndex !== null && one.completeIndex < other.invokeIndex;
}
