/** How far a run got before a violation showed. `step`: the last one of the schedule that took effect, from 1. `operations`: of the clients. */
export type Onset = Readonly<{ step: number; operations: number }>;

/** Within one step, the number of operations may differ this much by chance. */
const slack = { factor: 2, operations: 10 } as const;

/** Whether one run of a plan needed more to fail than another. Null: that run did not fail. */
export function isLater(one: Onset | null, other: Onset | null): boolean {
  if (one === null || other === null) return other !== null;
  if (one.step !== other.step) return one.step > other.step;
  return one.operations > other.operations * slack.factor + slack.operations;
}
