import { onExposed } from '../allowed-faults.ts';
import { exposedNodes } from '../exposed-nodes.ts';
import { faultTraits } from '../fault-kinds.ts';
import type { FaultPlan } from '../fault-plan.ts';
import { FaultPlanError } from '../fault-plan-error.ts';
import type { FaultStep } from '../fault-schedule.ts';
import { placeFault, placeRuleOf } from '../place-fault.ts';
import { policy } from '../policy.ts';
import { firstChangeOf, firstStartName } from './episode-list.ts';
import type { DenseRequest } from './plan-dense.ts';

const { crashes, powerShare, down } = policy.firstStart;

/** The steps that crash a node in its very first start. `later`: the other steps of the schedule. @throws FaultPlanError */
export function firstStartSteps(later: readonly FaultStep[], request: DenseRequest): readonly FaultStep[] {
  const [named] = later.flatMap((step) => atNamedPlace(step, request) ?? []);
  const plans = atChanges(request) ?? (named === undefined ? [] : [named]);
  return plans.map((plan) => ({
    atMs: 0,
    healAfterMs: Math.ceil(down * request.intervalMs),
    plan,
    isInFirstStart: true,
  }));
}

/** Null: `--episodes` does not ask for them. */
function atChanges({ when, specs, cluster, rng }: DenseRequest): readonly FaultPlan[] | null {
  const [first] = (when.episodes ?? []).flatMap(({ name }) => firstChangeOf(name) ?? []);
  if (first === undefined) return null;
  const endings = specs.filter(
    ({ kind, target }) => faultTraits(kind).uses?.includes('crash') === true && target === null,
  );
  if (endings.length === 0)
    throw new FaultPlanError(`"${firstStartName}" needs crash, kill or power, without a target.`);
  const exposed = exposedNodes(cluster, { kind: 'crash' });
  if (exposed.length === 0)
    throw new FaultPlanError(`"${firstStartName}" needs a role that keeps data and may be killed.`);
  const node = rng.pick(exposed);
  const hasPower =
    endings.some(({ kind, ending }) => kind === 'power' || ending === 'power') &&
    exposedNodes(cluster, { kind: 'power' }).includes(node);
  return Array.from({ length: crashes }, (_, index) => {
    const outcome = hasPower && rng.fraction() < powerShare ? 'power-after' : 'crash-after';
    return placeFault({ kind: 'new-change' }, outcome, [node], rng, { nth: index === 0 ? first : 1 });
  });
}

/** The step as a crash at the line or function that `--when` names. Null: it is another fault, or needs a leader, and there is none yet. */
function atNamedPlace({ plan, cue }: FaultStep, { cluster, rng }: DenseRequest): FaultPlan | null {
  if (plan.on !== 'nodes') return null;
  const { fault, target } = plan;
  if (fault.kind === 'crash')
    return ['text', 'entry', 'within'].includes(placeRuleOf(fault)?.place.kind ?? '') ? plan : null;
  if ((fault.kind !== 'kill' && fault.kind !== 'power') || cue?.text === undefined || cue.on === 'answer') return null;
  if ('variant' in fault) return null; // a crash would be a plain kill
  const ending = fault.kind === 'power' ? 'power' : 'crash';
  const nodes = target === null ? cluster.nodes : fault.nodes;
  const atPlace =
    cue.on === 'log-line'
      ? placeFault({ kind: 'text', text: cue.text }, `${ending}-after`, nodes, rng)
      : placeFault({ kind: 'entry', name: cue.text }, `${ending}-before`, nodes, rng);
  return onExposed(atPlace, cluster);
}
