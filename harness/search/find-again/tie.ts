/** Two stale reads can have different causes. So a failure stands for the stored one only if its trigger came before that one too. Pure. */
import type { Fault } from '#interfaces';
import { describeFault, faultName, hitNodes, namesIn, peersOf, triggerSorts } from '#nemesis';
import type { BegunStep } from '../explain/begun-steps.ts';
import { saysLittle } from '../lab/related-violations.ts';
import { isChosen } from '../lab/repeated-steps.ts';
import { type Course, healedMs } from './course.ts';

/** What two failures have in common besides their kind. Without `isClose`, another fault of the stored run is the likelier cause. */
export type Tie = Readonly<{
  isClose: boolean;
  sentence: string;
  /** The step of the stored run that is like the trigger. */
  step?: BegunStep;
}>;

/** On other nodes, the harm may follow its fault so many times later, and so much more. */
const slower = { times: 2, ms: 250 } as const;

/** `triggers`: the steps of `found` that have caused its violation, or may have. Null: none of them came near the stored violation. */
export function tieOf(stored: Course, found: Course, triggers: readonly BegunStep[] = found.nearest): Tie | null {
  const hasPlace = !saysLittle(stored.violation);
  if (triggers.length === 0)
    return {
      isClose: hasPlace || stored.steps.length === 0,
      sentence: 'It needs no fault, and both runs have the same workload.',
    };
  const { addedSteps: added = [] } = stored;
  const ties = triggers.flatMap((trigger) => {
    const lagMs = hasPlace ? Infinity : Math.max(0, found.harmMs - healedMs(trigger)) * slower.times + slower.ms;
    return [...added, ...stored.steps].flatMap((step) => {
      const isNearest = stored.nearest.includes(step) || (added.includes(step) && followsNearest(step, stored));
      const like = likeness(step, trigger, stored, found);
      if (like === 'other' || (like === 'other target' && !hasPlace)) return [];
      if (!isNearest && healedMs(step) + lagMs < stored.harmMs) return [];
      return { isClose: hasPlace || (isNearest && like === 'same'), sentence: tieSentence(step, stored), step };
    });
  });
  return ties.findLast(({ isClose }) => isClose) ?? ties.at(-1) ?? null;
}

/**
 * The faults of other sorts that came while the harm can have happened. Any of them may have caused it, through another bug. `needs`: the
 * sorts that the explained steps have (default: all of their episode).
 */
export function rivalsOf(stored: Course, { step }: Tie, needs?: readonly string[]): readonly BegunStep[] {
  if (step === undefined || !saysLittle(stored.violation)) return [];
  const own = triggerSorts(step.fault);
  const isOther = (one: BegunStep): boolean =>
    triggerSorts(one.fault).join() !== own.join() || likeness(one, step, stored, stored) === 'other target';
  const isBeside = (one: BegunStep): boolean =>
    stored.nearest.includes(one) &&
    stored.nearest.includes(step) &&
    triggerSorts(one.fault).every((sort) => own.includes(sort) || (needs?.includes(sort) ?? true));
  return stored.steps.filter((one) => healedMs(one) >= stored.harmMs && isOther(one) && !isBeside(one));
}

/** Whether a bug with the same symptom and another trigger may have caused the stored violation, in spite of the tie. `steps`: those that explain it. */
export function isDoubtful(stored: Course, tie: Tie, steps: number = 1): boolean {
  const hasSeveral = stored.nearest.length > steps || tie.step?.fault.kind === 'overlap';
  return saysLittle(stored.violation) && (!tie.isClose || hasSeveral || rivalsOf(stored, tie).length > 0);
}

/** Whether an added fault came after the nearest steps, and before any other. */
function followsNearest({ effectMs }: BegunStep, { steps, nearest }: Course): boolean {
  return steps.findLast((step) => step.effectMs <= effectMs) === nearest.at(-1);
}

/** `open`: the faults are equal, but hit other nodes, and the runs do not tell whether those play the same part. */
function likeness(
  step: BegunStep,
  trigger: BegunStep,
  stored: Course,
  found: Course,
): 'same' | 'open' | 'other target' | 'other' {
  const planned = stored.plan.schedule.steps[step.index];
  const { replaced } = found.plan.schedule.steps[trigger.index] ?? {};
  // Experiments have made the trigger milder. The harsher fault includes it.
  if (replaced !== undefined)
    return namesIn(replaced).every((name) => planned && namesIn(planned.plan).includes(name)) ? 'same' : 'other';
  const describe = ({ fault }: BegunStep, word: (part: Fault) => unknown): string =>
    JSON.stringify(
      fault.kind === 'quorum' ? fault.variant : (fault.kind === 'overlap' ? fault.faults : [fault]).map(word),
    );
  const isEqual = (word: (part: Fault, of: BegunStep) => unknown): boolean =>
    describe(step, (part) => word(part, step)) === describe(trigger, (part) => word(part, trigger));
  const { nodes } = stored.plan;
  if (!isEqual((part) => shapeOf(part, nodes))) return 'other';
  if (!isEqual((part) => victims(part, nodes).map((node) => peersOf(stored.plan, node)[0]))) return 'other target';
  if (step.leader !== null && trigger.leader !== null)
    return isEqual((part, { leader }) => victims(part, nodes).includes(leader ?? '')) ? 'same' : 'other target';
  if (isEqual((part) => victims(part, nodes))) return 'same';
  return planned !== undefined && isChosen(planned, stored.plan) ? 'other target' : 'open';
}

/** A fault without its nodes. Among three nodes, several variants of a partition cut the same links. */
function shapeOf(fault: Fault, nodes: readonly string[]): unknown {
  if (fault.kind === 'partition') return nodes.map((node) => cutLinks(fault, node).join()).toSorted();
  return [faultName(fault), 'variant' in fault && fault.variant, 'ending' in fault && fault.ending];
}

/** The nodes that a fault hits hardest. */
export function victims(fault: Fault, nodes: readonly string[]): readonly string[] {
  if (fault.kind !== 'partition') return nodes.filter((node) => hitNodes(fault).includes(node));
  const counts = nodes.map((node) => cutLinks(fault, node).reduce((sum, count) => sum + count));
  return nodes.filter((_, at) => counts[at] === Math.max(...counts));
}

function cutLinks(
  { grudge }: Extract<Fault, { kind: 'partition' }>,
  node: string,
): readonly [incoming: number, outgoing: number] {
  return [grudge[node]?.length ?? 0, Object.values(grudge).filter((dropped) => dropped.includes(node)).length];
}

function tieSentence({ fault, effectMs, leader }: BegunStep, { violation }: Course): string {
  const seconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`;
  const { text, targets } = describeFault(fault);
  const what = `${'nodes' in fault ? text : `${text} (${targets})`} at ${seconds(effectMs)}${leader === null ? '' : `, while ${leader} led`}`;
  const end = violation.atMs === null ? '' : ` Its violation showed at ${seconds(violation.atMs)}.`;
  return `${saysLittle(violation) ? '' : 'Both fail at the same place. '}The stored run had such a fault too: ${what}.${end}`;
}
