import type { RunPlan } from '#harness/plan';
import {
  type FaultPlan,
  type FaultStep,
  hasSeveralRoles,
  hitNodes,
  peersOf,
  placeRuleOf,
  renamedStep,
  trueNames,
} from '#nemesis';
import type { BegunStep } from './begun-steps.ts';

/**
 * The schedule in which each of the `begun` steps keeps to the role that it has hit. In a fresh run, the next event or call might come from
 * another program, and the step would then test something else. Pure.
 */
export function inHitRoles(plan: RunPlan, begun: readonly BegunStep[]): readonly FaultStep[] {
  if (!hasSeveralRoles(plan)) return plan.schedule.steps;
  return plan.schedule.steps.map((step, index) => {
    const { anchor = null, fault } = begun.find((one) => one.index === index) ?? {};
    const aimed = anchor === null ? step : atRoleOf(anchor, step, plan);
    if (fault === undefined || !('rules' in fault)) return aimed;
    const peers = hitNodes(fault).flatMap((node) => peersOf(plan, node));
    const { replaced } = aimed;
    return {
      ...aimed,
      plan: among(peers, aimed.plan),
      ...(replaced && placeRuleOf(fault) && { replaced: among(peers, replaced) }),
    };
  });
}

/** The step with `anchor` as its stand-in, if it has followed that node into another role. */
function atRoleOf(anchor: string, step: FaultStep, plan: RunPlan): FaultStep {
  const { standIn = plan.nodes[0] ?? '', aim, cue } = step;
  const peers = peersOf(plan, anchor);
  const nameOf = trueNames(plan, step, anchor);
  const hasCrossed = !peers.includes(standIn) && nameOf(standIn) === anchor;
  return {
    ...(hasCrossed ? { ...renamedStep(step, nameOf), standIn: anchor } : step),
    ...(aim === 'cue' && cue !== undefined && cue.on !== 'write' && { cue: { ...cue, among: peers } }),
  };
}

function among(peers: readonly string[], plan: FaultPlan): FaultPlan {
  if (plan.on !== 'nodes' || !('rules' in plan.fault)) return plan;
  const nodes = plan.fault.nodes.filter((node) => peers.includes(node));
  return [0, plan.fault.nodes.length].includes(nodes.length)
    ? plan
    : { ...plan, target: null, fault: { ...plan.fault, nodes } };
}
