import type { ItfValue } from '@informalsystems/quint/dist/src/itf.js';
import { instanceSteps, type RecordedStep } from './instance-steps.ts';
import { Quint } from './quint.ts';
import type { RunRecords } from './read-records.ts';

export type RecordsVerdict =
  /** `distinct`: the instances that differ in more than their values. Quint evaluated `steps` steps of those. */
  | Readonly<{ kind: 'follows'; instances: number; distinct: number; steps: number }>
  /** The specification does not allow the last of `steps`. Instance 0: the rounds and promises of all instances. */
  | Readonly<{ kind: 'rejected'; instance: number; steps: readonly RecordedStep[] }>
  /** Every step is allowed, but two values are chosen. */
  | Readonly<{ kind: 'disagrees'; instance: number; steps: readonly RecordedStep[] }>
  /** Every recorded step is allowed, but the step behind this node's alarm may be missing. */
  | Readonly<{ kind: 'alarmed'; node: string }>
  | Readonly<{ kind: 'empty' }>;

/** Lets Quint take the steps of each instance of a run. Stops at the first instance that fails. */
export function checkRecords({ setting, nodes, alarmed: [alarmed] }: RunRecords): RecordsVerdict {
  const quint = new Quint('recorded', setting);
  const checked = new Set<string>();
  const counts = { instances: 0, distinct: 0, steps: 0 };
  for (const [instance, steps] of instanceSteps(nodes)) {
    if (instance > 0) counts.instances += 1;
    const input = asInput(steps);
    const key = JSON.stringify(input);
    if (checked.has(key)) continue;
    checked.add(key);
    const { taken, agrees } = quint.follow(input);
    if (taken < steps.length) return { kind: 'rejected', instance, steps: steps.slice(0, taken + 1) };
    if (!agrees) return { kind: 'disagrees', instance, steps };
    if (instance > 0) counts.distinct += 1;
    counts.steps += taken;
  }
  if (alarmed !== undefined) return { kind: 'alarmed', node: alarmed };
  return counts.instances === 0 ? { kind: 'empty' } : { kind: 'follows', ...counts };
}

/** The specification only compares values, so they are numbered in the order of their appearance. */
function asInput(steps: readonly RecordedStep[]): readonly ItfValue[] {
  const numbers = new Map<string | null, number>([[null, 0]]);
  const numberOf = (value: string | null): number => {
    if (!numbers.has(value)) numbers.set(value, numbers.size);
    return numbers.get(value) ?? 0;
  };
  return steps.map(({ name, node, round, value, votes }) => ({
    name,
    // The learner of the specification has no identity.
    node: name === 'learn' || name === 'know' ? 0 : node,
    round,
    value: numberOf(value),
    votes: { '#set': votes.map((vote) => ({ ...vote, value: numberOf(vote.value) })) },
  }));
}
