import type { DefinedRunPlan } from '#definitions';
import { UsageError } from '#foundation';
import type { BaselineSystem } from '#harness/search';
import { loadDefinition } from './load-definition.ts';
import { loadSystem, systemNamed } from './load-system.ts';

/**
 * The system that `--baseline` names, for the plans of the `tested` one. `given`: the values of `--set`. A setting may choose the build, so
 * the baseline gets only those for which both definitions have the same default.
 * @throws UsageError
 */
export async function baselineSystem(
  source: string,
  tested: string,
  given: readonly string[],
): Promise<BaselineSystem> {
  if (systemNamed(source).huntsScenarios)
    throw new UsageError('--baseline needs a definition, and the built-in node has none; give the file of one.');
  const [old, now] = [await loadDefinition(source), await loadDefinition(tested)];
  const system = await loadSystem(old);
  const isShared = (setting: string): boolean => {
    const [key = ''] = setting.split('=');
    return old.definition.settings?.[key] === now.definition.settings?.[key];
  };
  return {
    source,
    title: [source, ...given.filter(isShared)].join(' --set '),
    open: (one) => {
      const plan = one as DefinedRunPlan;
      const set = Object.entries(plan.system.set).map(([key, value]) => `${key}=${value}`);
      const asked = { environment: plan.environment, set: set.filter(isShared) };
      const own = (system.plan(asked, plan.scenario).own as DefinedRunPlan).system;
      const { quorums, changeTo, alarms } = plan.system;
      // An alarm that the change has added may show an old bug.
      const shared = {
        ...(quorums && { quorums }),
        ...(changeTo && { changeTo }),
        alarms: [...new Set([...own.alarms, ...alarms])],
      };
      const ofBaseline: DefinedRunPlan = { ...plan, system: { ...own, ...shared } };
      return system.open(ofBaseline);
    },
  };
}
