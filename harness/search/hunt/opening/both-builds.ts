import type { Violation } from '#harness/judge';
import type { RunPlan } from '#harness/plan';
import type { Trial } from '../../lab/laboratory.ts';

/** Runs a plan on one of the builds. `covered`: the tested one, with coverage. Null: the hunt is over. */
export type BothBuilds = Readonly<Record<'tested' | 'covered' | 'baseline', (plan: RunPlan) => Promise<Trial | null>>>;

export function violationsIn(trial: Trial | null): readonly Violation[] {
  return trial?.attempt.violations ?? [];
}
