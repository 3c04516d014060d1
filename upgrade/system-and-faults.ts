import type { StoredPlan } from '#harness/plan';
import { upgradeBuiltInPlan } from './built-in-plan.ts';
import { upgradePlannedDefinition } from './definition-plan.ts';
import { upgradeSchedule } from './schedule.ts';

/** A stored plan whose system and schedule have today's fields. A plan that names no system has the quorums of the built-in node. */
export function upgradeSystemAndFaults(stored: object): object {
  const plan = 'schedule' in stored ? { ...stored, ...upgradeSchedule(stored as StoredPlan) } : stored;
  if ('system' in plan) return { ...plan, system: upgradePlannedDefinition(plan.system) };
  return 'quorums' in plan ? upgradeBuiltInPlan(plan) : plan;
}
