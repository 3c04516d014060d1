import { firstWhere } from '#foundation';
import { writesSurvive } from '../costs/writes-survive.ts';
import type { Picks, QuorumModel } from '../model.ts';
import { nodeSetNodesMax } from '../node-set.ts';
import { fitsBetween, passThrough } from '../safety/pass-through.ts';
import { examineSideBySide, safetySideBySide } from '../safety/side-by-side.ts';
import { asGroups, isPlainMajority, whyUnsettable } from '../settable.ts';
import { usesFastRounds, withoutFast } from '../systems/fast-rounds.ts';
import { majorityOf } from '../systems/groups.ts';
import { nodeNames } from '../systems/nodes.ts';
import { nodesOfBoth, overNodesOrNull } from '../systems/over-nodes.ts';
import type { CardinalitySystem, QuorumSystem } from '../systems/system.ts';
import { weightsBetween } from './weights-between.ts';

/**
 * The settings that lead from `today` to a safe `candidate`, which is the last of them. Each is safe, can be set in the model, and may run
 * beside the one before it. Members change one at a time. Otherwise the way has as few steps as the search finds. If the model leaves it
 * open, the steps keep the form of both ends, and are safe for elections too, and for both ways to pick a value if that is possible.
 * `pickNeededBy` names the rule that they need otherwise. Null: no way was found.
 */
export function changeSteps(
  today: QuorumSystem,
  candidate: QuorumSystem,
  model: QuorumModel = {},
): readonly QuorumSystem[] | null {
  if (![today, candidate].some(usesFastRounds) || safetySideBySide(today, candidate, model) === 'safe')
    return directSteps(today, candidate, model);
  if (model.picks !== undefined) return stepsWithFastRounds(today, candidate, model);
  const ways = (['most-votes', 'threshold'] as const)
    .map((picks) => stepsWithFastRounds(today, candidate, { ...model, picks }))
    .filter((way) => way !== null);
  return ways.find((way) => pickNeededBy([today, ...way], model) === null) ?? ways[0] ?? null;
}

/** The rule by which leaders have to pick on a safe way through `settings`. Null: nothing depends on a rule that the model leaves open. */
export function pickNeededBy(settings: readonly QuorumSystem[], model: QuorumModel = {}): Picks | null {
  if (!settings.some(usesFastRounds)) return null;
  const needs = settings
    .slice(1)
    .map((step, place) => examineSideBySide(settings[place] ?? step, step, model).needsPick);
  return needs.find((need) => need !== null) ?? null;
}

/** Fast rounds may be turned off in a first step, and on in a last one. That is done if no other way exists, or survives a crash. */
function stepsWithFastRounds(
  today: QuorumSystem,
  candidate: QuorumSystem,
  model: QuorumModel,
): readonly QuorumSystem[] | null {
  const formsOf = (end: QuorumSystem): readonly QuorumSystem[] =>
    usesFastRounds(end) && safetySideBySide(end, withoutFast(end), model) === 'safe' ? [end, withoutFast(end)] : [end];
  const lasts = formsOf(candidate);
  let fragile: readonly QuorumSystem[] | null = null;
  for (const first of formsOf(today)) {
    for (const last of lasts) {
      const steps = directSteps(first, last, model);
      if (steps === null) continue;
      const way = [...(first === today ? [] : [first]), ...steps, ...(last === candidate ? [] : [candidate])];
      if (way.slice(0, -1).every((step) => writesSurvive(step).leaderCrashed?.survived !== 0)) return way;
      if (fragile === null || way.length < fragile.length) fragile = way;
    }
  }
  return fragile;
}

function directSteps(today: QuorumSystem, candidate: QuorumSystem, model: QuorumModel): readonly QuorumSystem[] | null {
  const between = stepsBetween(today, candidate, model);
  if (between === null) return null;
  return [...between, candidate].flatMap((step, place) => [
    ...beforeSwap(between[place - 1] ?? today, step, model),
    step,
  ]);
}

/** One step cannot both add and remove nodes. So the nodes that leave stay for a further step, in which they need not count. */
function beforeSwap(from: QuorumSystem, to: QuorumSystem, model: QuorumModel): readonly QuorumSystem[] {
  const nodes = nodesOfBoth(from, to);
  if ([from, to].some((end) => nodeNames(end).length === nodes.length)) return [];
  const step = [majorityOf(nodes), overNodesOrNull(to, nodes)].find(
    (one) => one !== null && whyUnsettable(one, model) === null && fitsBetween(from, to, model)(one),
  );
  return step ? [step] : [];
}

function stepsBetween(
  today: QuorumSystem,
  candidate: QuorumSystem,
  model: QuorumModel,
): readonly QuorumSystem[] | null {
  const { settable } = model;
  if (nodesOfBoth(today, candidate).length > nodeSetNodesMax) return null;
  if (settable === 'members') return membersBetween(today, candidate);
  if (safetySideBySide(today, candidate, model) === 'safe') return [];
  if (settable === 'weights') return majoritiesBetween(today, candidate, false);
  const areSizes = today.kind === 'cardinality' && candidate.kind === 'cardinality';
  const haveWeights = [today, candidate].every((end) => end.kind === 'cardinality' || 'weights' in end);
  const majorities = settable === undefined && haveWeights ? majoritiesBetween(today, candidate, areSizes) : null;
  if (majorities !== null) return majorities;
  const models: readonly QuorumModel[] = [{ rounds: 'elected', ...model }, model];
  const found = models.map((one) => passThrough(today, candidate, one));
  const step = areSizes
    ? (found.find((one) => one?.kind === 'cardinality') ??
      sizesBetween(today, candidate, { rounds: 'elected', ...model }))
    : found.find((one) => one !== null);
  return step ? [step] : null;
}

function majoritiesBetween(
  today: QuorumSystem,
  candidate: QuorumSystem,
  keepsSizes: boolean,
): readonly QuorumSystem[] | null {
  const [from, to] = [today, candidate].map(asGroups);
  return from && to ? (weightsBetween(from, to, keepsSizes) ?? membersBetween(today, candidate)) : null;
}

/** The new members join first, because a larger cluster survives no fewer crashes. */
function membersBetween(today: QuorumSystem, candidate: QuorumSystem): readonly QuorumSystem[] | null {
  if (![today, candidate].every(isPlainMajority)) return null;
  const all = nodesOfBoth(today, candidate);
  const leaving = all.filter((node) => !nodeNames(candidate).includes(node));
  const growing = all.map((_, place) => all.slice(0, place + 1)).slice(nodeNames(today).length);
  const shrinking = leaving.map((_, count) => all.filter((node) => !leaving.slice(-count - 1).includes(node)));
  return [...growing, ...shrinking].slice(0, -1).map((nodes) => majorityOf(nodes));
}

/** Free sizes need only one step. This one survives the most crashes, with the fewest nodes. */
function sizesBetween(
  today: CardinalitySystem,
  candidate: CardinalitySystem,
  model: QuorumModel,
): QuorumSystem | undefined {
  const fits = fitsBetween(today, candidate, model);
  const steps: CardinalitySystem[] = [];
  for (
    let nodes = Math.min(today.nodes, candidate.nodes);
    nodes <= Math.max(today.nodes, candidate.nodes);
    nodes += 1
  ) {
    const sized = (size: number, fast: number | null = null): CardinalitySystem => ({
      kind: 'cardinality',
      nodes,
      phase1: size,
      classic: size,
      fast,
    });
    const size = firstWhere(1, nodes, (tried) => fits(sized(tried)));
    const isFast = today.fast !== null && candidate.fast !== null;
    steps.push(sized(size, isFast ? firstWhere(1, nodes, (fast) => fits(sized(size, fast))) : null));
  }
  return steps.filter(fits).toSorted((one, other) => other.nodes - other.phase1 - (one.nodes - one.phase1))[0];
}
