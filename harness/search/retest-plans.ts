import { type FaultStep, kindsIn } from '#nemesis';
import type { RunPlan } from '../plan/run-plan.ts';
import { withWindows } from './edit-plan.ts';

export type NamedPlan = Readonly<{ name: string; plan: RunPlan }>;

/** A system that has to survive these on one node has to on each, and again after the heal. */
const repeatable: ReadonlySet<string> = new Set([
  'partition',
  'pause',
  'kill',
  'stop',
  'restart',
  'power',
  'crash',
  'link',
  'connection',
  'stall',
  'delay',
  'quorum',
]);
/** A longer schedule has enough variety of its own. */
const repeatedStepsMax = 12;
const roundsMax = 5;

/**
 * The plans that may bring the failure of a stored plan back under other seeds. A shrunk plan names nodes, times and operations that suit
 * only its own seed. So the second plan repeats its faults, on other nodes in each round, while the clients draw their operations.
 * `original`: the plan before shrinking; null: there is none.
 */
export function retestPlans(stored: RunPlan, original: RunPlan | null): readonly NamedPlan[] {
  const { operations, ...drawn } = stored;
  const { ratePerSecond } = original ?? stored;
  const { schedule, nodes } = stored;
  const canRepeat =
    schedule.length > 0 &&
    schedule.length <= repeatedStepsMax &&
    schedule.every(({ plan }) => kindsIn(plan).every((kind) => repeatable.has(kind)));
  const rounds = Math.min(roundsMax, Math.max(3, nodes.length));
  const wider = canRepeat
    ? [{ name: `the stored faults, ${rounds} times in a row`, plan: repeated({ ...drawn, ratePerSecond }, rounds) }]
    : operations === undefined
      ? []
      : [{ name: 'the stored faults, with new operations', plan: { ...drawn, ratePerSecond } }];
  return [
    { name: 'the stored plan', plan: stored },
    ...wider,
    ...(original === null ? [] : [{ name: 'the plan before shrinking', plan: original }]),
  ].map(({ name, plan }) => ({ name, plan: { ...plan, isEdited: true } }));
}

function repeated(plan: RunPlan, rounds: number): RunPlan {
  const { schedule, timeLimitMs, nemesisIntervalMs, when } = plan;
  const isDense = when !== undefined;
  // In a dense schedule, the time before an episode counts from the last heal.
  const endMs = Math.max(...schedule.map(({ atMs, healAfterMs }) => atMs + (isDense ? 0 : healAfterMs)));
  const roundMs = isDense ? endMs + nemesisIntervalMs : Math.max(timeLimitMs, endMs + Math.ceil(nemesisIntervalMs / 2));
  const steps = Array.from({ length: rounds }, (_, round) =>
    schedule.map((step, place) => ({
      ...rotated(step, plan, round),
      atMs: step.atMs + round * roundMs,
      ...(isDense && place === 0 && { isOpening: true }),
    })),
  );
  return { ...withWindows(plan, steps.flat()), timeLimitMs: rounds * Math.max(timeLimitMs, roundMs) };
}

/** The step with each node replaced by a later one. It stays if it is aimed at a role, or if the user has chosen its nodes. */
function rotated(step: FaultStep, { nodes, zones }: RunPlan, places: number): FaultStep {
  const parts = step.plan.on === 'overlap' ? step.plan.parts : [step.plan];
  const isChosen = parts.some(
    (part) => part.on === 'nodes' && part.target?.split(/[^\w.-]+/).some((word) => nodes.includes(word)),
  );
  if (step.aim !== undefined || isChosen || zones !== undefined) return step;
  const names = nodes.map((node) => JSON.stringify(node));
  const text = JSON.stringify(step).replaceAll(/"[^"]*"/g, (word) =>
    names.includes(word) ? (names[(names.indexOf(word) + places) % names.length] ?? word) : word,
  );
  return JSON.parse(text) as FaultStep;
}
