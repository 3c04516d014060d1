import { quorumsArgument } from '#definitions';
import {
  changeSteps,
  type MovedServer,
  type Picks,
  parseQuorumSystem,
  passThrough,
  pickNeededBy,
  type QuorumExamination,
  type QuorumModel,
  type QuorumSystem,
  type SideBySide,
  systemJson,
  systemText,
  writesSurvive,
} from '#quorums';
import { disjointText, rollingChange } from '#quorums/report';
import { type StepWords, shortText, wordedSteps } from './change-over-words.ts';
import { pickSentences, remedyWithoutSteps, unsafeReason } from './change-picks.ts';
import { withHostsObjection } from './changed-hosts.ts';

export { stepWords } from './change-over-words.ts';

/**
 * How a system gets new quorums. `log`: its nodes agree on them while they run. `members`: one member joins or leaves at a time. `unknown`:
 * its definition does not say.
 */
export type ChangeMethod = 'log' | 'rolling-restart' | 'members' | 'unknown';

/** The way from today's quorums to the new ones. */
export type Change = Readonly<{
  method: ChangeMethod;
  /** Whether `--today` was missing, so that majorities were assumed. Then the change does not affect the answer. */
  isTodayAssumed: boolean;
  /** Whether nodes with the old and the new quorums may run at the same time. */
  sideBySide: QuorumExamination['safety'];
  /** Whether they may do so only if each round has one owner, and the model does not say so. */
  isNotForRaft: boolean;
  /** The quorums that make the change unsafe, or not for Raft. */
  disjoint: SideBySide['disjoint'];
  /** The rule by which leaders have to pick, in the change or else in its `steps`. Null: nothing depends on a rule that the model leaves open. */
  needsPick: Picks | null;
  /** The pick that makes the change unsafe, or that loses a write without `needsPick`. */
  missedPick: SideBySide['missedPick'];
  /** The servers whose numbers name other hosts afterwards. Absent: the hosts are unknown. */
  movedServers?: readonly MovedServer[];
  /** A setting that may run beside both. Null: none is needed, or none was found. */
  passThrough: NamedSetting | null;
  /** The settings to roll out, of which the last is the new one. Empty: no safe way was found. */
  steps: readonly ChangeStep[];
}>;

/** `name`: its sizes, or its file beside the page. */
type NamedSetting = Readonly<{ name: string; text: string; system: object }>;

type ChangeStep = NamedSetting &
  Readonly<{
    /** What the operator does, in the words of the system. */
    action: string;
    /** The crashes that writes survive, whichever nodes crash. Null: too expensive to compute. */
    crashesSurvived: number | null;
    /** The content of its file, if that is no JSON. */
    zooCfg?: string;
  }>;

/** The file beside the page that holds a setting to pass through, unless it has only sizes. */
export const passThroughFile = 'pass-through.json';

/** Examines the way from `today` to a safe `candidate`. Pure. */
export function changeOf(
  today: QuorumSystem,
  candidate: QuorumSystem,
  how: Pick<Change, 'method' | 'isTodayAssumed'> & Readonly<{ model?: QuorumModel; words?: StepWords }>,
): Change {
  const { method, isTodayAssumed, words = { kind: 'quorums' } } = how;
  const model: QuorumModel = { ...(method === 'members' && { settable: 'members' }), ...how.model };
  const { safety: sideBySide, ...why } = rollingChange(today, candidate, model);
  const way = changeSteps(today, candidate, model) ?? [];
  const only = way.length === 2 ? way[0] : undefined;
  const between = sideBySide === 'safe' ? null : (only ?? passThrough(today, candidate, model));
  const steps = wordedSteps(today, way, words).map(({ system, ...worded }, place) => ({
    ...named(system, system === between ? passThroughFile : `step-${place + 1}.json`),
    ...(worded.zooCfg !== undefined && { name: `step-${place + 1}.cfg` }),
    ...worded,
    crashesSurvived: writesSurvive(system).leaderCrashed?.survived ?? null,
  }));
  const needsPick = why.needsPick ?? pickNeededBy([today, ...way], model);
  return {
    method,
    isTodayAssumed,
    sideBySide,
    ...why,
    needsPick,
    passThrough: between && named(between, passThroughFile),
    steps,
  };
}

/** What speaks against the change itself: `invalid` rules it out, and `unknown` leaves it open. Null: nothing. */
export function changeObjection(change: Change): Readonly<{ verdict: 'invalid' | 'unknown'; reason: string }> | null {
  return withHostsObjection(change, quorumsObjection(change));
}

function quorumsObjection(change: Change): ReturnType<typeof changeObjection> {
  const { method, isTodayAssumed, sideBySide } = change;
  if (method === 'log' || isTodayAssumed || sideBySide === 'safe') return null;
  if (sideBySide === 'undecided')
    return { verdict: 'unknown', reason: `whether a rolling restart is safe is undecided. ${remedy(change)}` };
  const byLog = method === 'unknown' ? '. If your nodes agree on new quorums through their log, leave out --today' : '';
  return {
    verdict: 'invalid',
    reason: `${unsafeReason(change)}. ${remedy(change)}${byLog}`,
  };
}

/** The steps with a heading, for the screen. Empty if one step is enough, or if the answer is not about the change. */
export function stepLines({ method, isTodayAssumed, steps }: Change): readonly string[] {
  return method === 'log' || isTodayAssumed ? [] : listed(steps);
}

/** The files to write beside the page, with which each step can be certified. */
export function changeFiles({
  steps,
  passThrough: between,
}: Change): readonly Readonly<{ name: string; content: string }>[] {
  const settings: readonly (NamedSetting & Pick<ChangeStep, 'zooCfg'>)[] =
    between === null ? steps : [between, ...steps];
  const files = new Map(
    settings.filter(isFile).map(({ name, system, zooCfg }) => [name, zooCfg ?? `${JSON.stringify(system, null, 2)}\n`]),
  );
  return [...files].map(([name, content]) => ({ name, content }));
}

/** Advice on making the change, for the page. */
export function changeOverText(change: Change): string {
  return [
    // If all quorums meet, the pick of a leader decides.
    ...(change.disjoint === null && pickSentences(change).length > 0 ? [] : [sideBySideText(change)]),
    ...pickSentences(change),
    ...(change.steps.length === 0 ? [`${remedyWithoutSteps(change)}.`] : []),
    ...listed(change.steps).map((line, place) => (place === 0 ? line : `${line}.`)),
    // A value with the votes of an old quorum only is invisible to the phase 1 of a setting two steps later.
    'Before each further change, wait until every node has learned all earlier decisions.',
    ...(change.method === 'log' ? ['The built-in node changes its quorums while it runs ("quorum change").'] : []),
  ].join(' ');
}

function sideBySideText({ sideBySide, disjoint }: Change): string {
  const why = disjoint === null ? '' : `: ${disjointText(disjoint)}`;
  if (sideBySide !== 'safe')
    return `Old and new quorums need not share a node${why}. Nodes with old and new quorums must never run at the same time: a rolling change can lose writes.`;
  return disjoint === null
    ? 'Old and new quorums always share a node, so nodes with old and new quorums may run at the same time.'
    : `Nodes with old and new quorums may run at the same time only if each round has one owner. The change is not for Raft, because two elections need not meet${why}.`;
}

function listed(steps: Change['steps']): readonly string[] {
  if (steps.length < 2) return [];
  const lines = steps.map((step, place) => {
    const notes = [
      ...(isFile(step) ? [step.name] : []),
      ...(step.crashesSurvived === 0 ? ['one crash or restart can stop writes'] : []),
    ];
    return `${place + 1}. ${step.action}${notes.length === 0 ? '' : ` (${notes.join('; ')})`}`;
  });
  const files = steps.some(isFile) ? '. Their files are beside the page' : '';
  return [`Go in ${steps.length} steps. Certify each, and let all nodes catch up after it${files}:`, ...lines];
}

function remedy(change: Change): string {
  const { steps } = change;
  const [first] = steps;
  if (first === undefined) return remedyWithoutSteps(change);
  const between = steps.length > 2 ? `${steps.length - 1} other settings` : shortText(parseQuorumSystem(first.system));
  return `To be safe, pass through ${between} first`;
}

function named(system: QuorumSystem, file: string): NamedSetting {
  return {
    name: system.kind === 'cardinality' ? quorumsArgument(system) : file,
    text: systemText(system),
    system: systemJson(system),
  };
}

function isFile({ name }: NamedSetting): boolean {
  return name.includes('.');
}
