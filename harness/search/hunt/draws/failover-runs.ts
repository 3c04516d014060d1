import { policy } from '#nemesis';
import type { Combination } from '../runs/combination.ts';
import type { Combinations } from './combinations.ts';

/**
 * The runs that keep the leader away for longer than a failover may take, one for each kind of absence. In a run of its own, no earlier
 * fault excuses a slow failover. None: the system promises none, or the user has chosen the faults.
 */
export function failoverRuns(combinations: Combinations, seed: number): readonly Combination[] {
  const { nemesis, when, nemesisInterval } = combinations.fixed;
  if ((nemesis ?? when ?? nemesisInterval) !== undefined) return [];
  const drawn = combinations.draw(seed, { seesMost: true });
  const { rate, afterMs } = policy.windows.failover;
  const load = combinations.keepsLoad ? {} : { rate };
  const runs = [drawn.workload, ...combinations.workloads].map((workload) => {
    const one = { seed, sort: 'failover', workload, set: drawn.set, faults: [], ...load };
    return combinations
      .absences(one)
      .map((failover) => ({ ...one, failover, intervalMs: drawn.intervalMs, timeLimitMs: afterMs }))
      .filter((run) => combinations.refusal(run) === null);
  });
  return runs.find(({ length }) => length > 0) ?? [];
}
