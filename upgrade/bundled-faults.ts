import { isObject } from '#foundation';
import type { RunPlan } from '#harness/plan';

/** The variant that does what the custom fault of that name did. */
const variants: ReadonlyMap<unknown, string> = new Map([
  ['replace-member', 'dead'],
  ['upgrade', 'rollback'],
]);

/**
 * Two kinds of fault began as custom faults of bundled systems. A plan gets today's kinds only when it runs again, because its stored
 * history has the custom ones. `customFaults`: those that its definition has today.
 */
export function upgradeBundledFaults<Plan extends RunPlan>(plan: Plan, customFaults: object): Plan {
  if (!plan.faultKinds.includes('own')) return plan;
  const text = JSON.stringify(plan.schedule, (_key, value: unknown) => {
    if (!isObject(value) || value['kind'] !== 'own' || String(value['name']) in customFaults) return value;
    const { name, ...others } = value;
    return variants.has(name) ? { ...others, kind: name, variant: variants.get(name) } : value;
  });
  if (text === JSON.stringify(plan.schedule)) return plan;
  const faultKinds = plan.faultKinds.filter((kind) => kind !== 'own' || text.includes('"kind":"own"'));
  return { ...plan, faultKinds, schedule: JSON.parse(text) };
}
