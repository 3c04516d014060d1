/** What the scenes on nodes with today's and the new quorums have to show. */
import { quorumsArgument } from '#definitions';
import { counted, UsageError } from '#foundation';
import { limit, type WantedProof } from '#harness/judge';
import {
  asksEveryNode,
  type HandOver,
  type MixedSide,
  mixedQuorums,
  mixedSettingsOf,
  type NamedQuorums,
  otherSide,
  type SplitPick,
} from '#nemesis';
import { nodeNames, type QuorumSystem, safetySideBySide } from '#quorums';
import type { Evidence } from './evidence.ts';
import { type FaultTest, scenesTest } from './fault-tests.ts';
import { planOf, type RunTarget } from './run-target.ts';
import type { TrialOutcome } from './trial-outcome.ts';

export type Mixing = Readonly<{
  /** The words for the setting with which the nodes start, and for the other one. */
  names: Readonly<Record<MixedSide, string>>;
  /** Such as ` in step 2`. Empty: the change has one step. */
  ofStep: string;
  /** Whether the change is safe with only one of the rules by which a leader may pick a value, and whether the model states the rule. */
  pick: 'irrelevant' | 'stated' | 'unstated';
}> &
  (
    | Readonly<{ test: FaultTest; quorums: Readonly<Record<MixedSide, NamedQuorums>> }>
    | Readonly<{ test: null; whyNot: string }>
  );

/** A leader that has lost the chosen value may still take it by chance, in up to two of three scenes. */
export const splitsWanted = 12;

/** `side`: the setting of the writer. */
type CountedPicks = Readonly<{ side: MixedSide; pick: SplitPick; count: number }>;

const sides = ['from', 'to'] as const;

/** `number` null: the step is the only one. `whyNot`: why no scenes can be played on it, with the remedy; null: they can. */
export function mixingOf(
  target: RunTarget,
  {
    before: today,
    after: candidate,
    number,
  }: Readonly<Record<'before' | 'after', QuorumSystem> & { number: number | null }>,
  whyNot: string | null,
): Mixing {
  const { model } = target;
  const [byThreshold, byMostVotes] = (['threshold', 'most-votes'] as const).map((picks) =>
    safetySideBySide(today, candidate, { ...model, picks }),
  );
  const pick = byThreshold === byMostVotes ? 'irrelevant' : model.picks === undefined ? 'unstated' : 'stated';
  // The scenes need all nodes from the start.
  const grows = nodeNames(candidate).length > nodeNames(today).length;
  const [from, to] = grows ? [candidate, today] : [today, candidate];
  const names = grows ? { from: 'new', to: 'old' } : { from: 'old', to: 'new' };
  const ofStep = number === null ? '' : ` in step ${number}`;
  if (whyNot !== null) return { names, ofStep, pick, test: null, whyNot };
  if (target.workload !== 'register')
    return { names, ofStep, pick, test: null, whyNot: 'they need the workload "register"' };
  try {
    const changeTo = quorumsArgument(to);
    const { plan } = planOf(target, from, { nemesis: 'quorum:scenes', changeTo });
    const settings = mixedSettingsOf(plan.schedule);
    const quorums = settings && mixedQuorums(plan.nodes, settings);
    if (quorums === undefined || quorums.from.frontNodes.length < 2)
      return { names, ofStep, pick, test: null, whyNot: 'they need two nodes that propose' };
    const { faults, windows, windowSeconds, stagesSeconds = 0, rate = '' } = scenesTest;
    const what = `message schedules on nodes with old and new quorums${ofStep}`;
    const test = { what, faults, windows, windowSeconds, stagesSeconds, rate, startsWith: from };
    return { names, ofStep, pick, quorums, test: { ...test, flags: ['--change-to', changeTo], mixedQuorums: quorums } };
  } catch (error) {
    if (error instanceof UsageError)
      return { names, ofStep, pick, test: null, whyNot: error.message.replace(/\.$/, '') };
    throw error;
  }
}

/** The runs of its scenes. Pure. */
export function runsOf({ test }: Mixing, tests: Evidence['tests']): readonly TrialOutcome[] {
  return tests.find((one) => one.test.what === test?.what)?.runs ?? [];
}

/** Whether further scenes are wanted, also if the certificate could do without them. Pure. */
export function wantsMixedScenes(mixing: Mixing, runs: readonly TrialOutcome[]): boolean {
  return mixing.test !== null && (idleSide(runs) ?? thinPicks(mixing, runs)) !== undefined;
}

/** Why the scenes are too little evidence for the change, with the remedy; null: they are enough. Pure. */
export function missingMixedScenes(mixing: Mixing, runs: readonly TrialOutcome[]): string | null {
  const state = 'state it as "picks" in "quorumModel"';
  const untested = 'no test has shown how your leaders pick a value';
  if (mixing.test === null)
    return mixing.pick === 'unstated'
      ? `${untested}; ${state}, or allow message schedules on mixed nodes (${mixing.whyNot})`
      : null;
  if (mixing.pick === 'unstated' && splitSides(mixing).length === 0)
    return `${untested}, because no message schedule can split the votes of these quorums; ${state}`;
  const thin = mixing.pick === 'unstated' ? thinPicks(mixing, runs) : undefined;
  if (thin !== undefined)
    return `${untested}: only ${picksText(mixing, thin)}, and ${splitsWanted} are needed; give a longer --time-limit, or ${state}`;
  const idle = idleSide(runs);
  return idle === undefined
    ? null
    : `no message schedule${mixing.ofStep} has handed a write from ${directionText(mixing, idle)}; read the reports of their runs, or give a longer --time-limit`;
}

/** What a certificate can do without, if the scenes have not shown it. Pure. */
export function limitsOfMixing(mixing: Mixing, runs: readonly TrialOutcome[]): readonly WantedProof[] {
  const ofPick = (why: string): readonly WantedProof[] =>
    mixing.pick === 'stated'
      ? [limit(`the stated rule for picking a value across the change${mixing.ofStep}`, why)]
      : [];
  if (mixing.test === null)
    return [limit(`message schedules on mixed nodes${mixing.ofStep}`, mixing.whyNot), ...ofPick(mixing.whyNot)];
  if (splitSides(mixing).length === 0) return ofPick('no message schedule can split the votes of these quorums');
  const thin = thinPicks(mixing, runs);
  return thin === undefined ? [] : ofPick(`only ${picksText(mixing, thin)}; give a longer --time-limit`);
}

/** What the scenes have put at stake, as sentences. Pure. */
export function mixedScenesText(mixings: readonly Mixing[], tests: Evidence['tests']): string {
  return mixings.flatMap((mixing) => (mixing.test === null ? [] : stepText(mixing, runsOf(mixing, tests)))).join(' ');
}

function stepText(mixing: Mixing, runs: readonly TrialOutcome[]): string {
  const [first, second] = sides.map((side) => acknowledged(runs, side).length);
  const splits = wantedPicks(mixing, runs).map((picks) => picksText(mixing, picks));
  return [
    `${counted(first ?? 0, 'message schedule')}${mixing.ofStep} handed a write from ${directionText(mixing, 'from')}, and ${second} the other way.`,
    ...(splits.length === 0 ? [] : [`${splits.join(', and ')}.`]),
  ].join(' ');
}

function picksText({ names }: Mixing, { side, pick, count }: CountedPicks): string {
  const where = { election: '', recovery: ' in a recovery', late: ' before the writer knew of its choice' }[pick];
  return `${counted(count, 'message schedule')} made a node with the ${names[otherSide(side)]} quorums pick between split votes${where}`;
}

function directionText({ names }: Mixing, side: MixedSide): string {
  return `a node with the ${names[side]} quorums to one with the ${names[otherSide(side)]} ones`;
}

function idleSide(runs: readonly TrialOutcome[]): MixedSide | undefined {
  return sides.find((side) => acknowledged(runs, side).length === 0);
}

function thinPicks(mixing: Mixing, runs: readonly TrialOutcome[]): CountedPicks | undefined {
  return wantedPicks(mixing, runs).find(({ count }) => count < splitsWanted);
}

/**
 * If followers count votes, a leader may also pick without an election, and with other code. If it has to ask every node, the writer may
 * tell it the choice, unless the votes come late.
 */
function wantedPicks(mixing: Mixing, runs: readonly TrialOutcome[]): readonly CountedPicks[] {
  if (mixing.test === null) return [];
  const countsVotes = sides.some((side) => handOvers(runs, side).some(({ isByFollower }) => isByFollower));
  return splitSides(mixing).flatMap((side) => {
    const ofFollowers: readonly SplitPick[] = asksEveryNode(mixing.quorums[otherSide(side)])
      ? ['recovery', 'late']
      : ['recovery'];
    const picks: readonly SplitPick[] = ['election', ...(countsVotes ? ofFollowers : [])];
    return picks.map((pick) => ({
      side,
      pick,
      count: handOvers(runs, side).filter((one) => one.pick === pick).length,
    }));
  });
}

/** The settings whose fast quorums can do without a node that a phase 1 of the other setting counts, if the rule for the pick matters. */
function splitSides(mixing: Mixing): readonly MixedSide[] {
  if (mixing.test === null || mixing.pick === 'irrelevant') return [];
  return sides.filter((side) => {
    const [own, other] = [mixing.quorums[side], mixing.quorums[otherSide(side)]];
    const canLose = (node: string): boolean =>
      own.isAcceptor(node) &&
      own.hold('fast', own.nodes.toSpliced(own.nodes.indexOf(node), 1)) &&
      other.smallestWith('leader-change', node, own.nodes) !== null;
    return own.nodes.some(canLose);
  });
}

function handOvers(runs: readonly TrialOutcome[], side: MixedSide): readonly HandOver[] {
  return runs.flatMap((run) => run.handOvers ?? []).filter(({ learner }) => learner === side);
}

function acknowledged(runs: readonly TrialOutcome[], side: MixedSide): readonly HandOver[] {
  return handOvers(runs, side).filter(({ pick }) => pick !== 'late');
}
