import { type DefinedRunPlan, ownImage, type TestedDefinition } from '#definitions';
import { UsageError } from '#foundation';
import { requireCapabilities, type TestedSystem, traitsOf, withoutEarlyEnd } from '#harness/plan';
import { placeRuleOf, plannedNeeds } from '#nemesis';

/** A stored plan for another environment. Nodes that ran an image never become programs of this machine in the simulator. @throws UsageError */
export function placedPlan(plan: DefinedRunPlan, environment: string, system: TestedSystem): DefinedRunPlan {
  if (environment === plan.environment) return plan;
  const [from, to] = [traitsOf(plan.environment), traitsOf(environment)];
  const named = plan.system.image === ownImage || !from.starts.includes('image') ? null : plan.system.image;
  const image = named ?? (from.hasContainers && to.isVirtual ? ownImage : null);
  const set = Object.entries(plan.system.set).map(([key, value]) => `${key}=${value}`);
  const asked = { environment, set, workload: plan.workload, ...(image !== null && { image }) };
  const there = (system as TestedDefinition).plan(asked, plan.scenario);
  requireCapabilities(there, [to.needs], `--environment ${environment}`);
  const { claims: _claims, ...kept } = plan.system;
  const { claims } = there.own.system;
  const own = { ...kept, image: there.own.system.image, ...(plan.system.claims && claims && { claims }) };
  const { startDate } = there.defaults ?? {};
  if (to.isVirtual)
    return {
      ...plan,
      environment,
      system: own,
      isEdited: true,
      ...(startDate !== undefined && { startDate }),
      ...(plannedNeeds(plan.schedule).has('disks') && { hasRealPower: true }),
    };
  const hasPlaces = plan.schedule.steps.some(
    (step) => step.isMuted !== true && step.plan.on === 'nodes' && placeRuleOf(step.plan.fault) !== null,
  );
  if (
    hasPlaces ||
    plan.races !== undefined ||
    plan.operations !== undefined ||
    plannedNeeds(plan.schedule).has('supervision')
  )
    throw new UsageError(
      `this plan stops threads, injects faults at exact calls or lists its operations, which works only in the simulator, and not ${to.where}.`,
    );
  const {
    processors: _processors,
    isComparable: _timing,
    tracesEffects: _effects,
    startDate: _date,
    ...real
  } = withoutEarlyEnd(plan);
  return { ...real, environment, system: own, isEdited: true };
}
