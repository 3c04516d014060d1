import { isProcedure, quorumsArgument } from '#definitions';
import {
  changeSteps,
  type MovedServer,
  type Picks,
  type Procedure,
  parseQuorumSystem,
  passThrough,
  pickNeededBy,
  type QuorumExamination,
  type QuorumModel,
  type QuorumSystem,
  type SideBySide,
  systemJson,
  systemText,
  whyUnsettable,
  writesSurvive,
  type Zone,
} from '#quorums';
import { disjointText, rollingChange, stoppingZones } from '#quorums/report';
import { pickSentences, remedyWithoutSteps, unsafeReason } from './change-picks.ts';
import { withHostsObjection } from './changed-hosts.ts';
import { counterOf, guardedSteps } from './runbook/guarded-steps.ts';
import { procedureRunbook } from './runbook/procedure-runbook.ts';
import { rollingRunbook } from './runbook/rolling-runbook.ts';
import {
  type Instruction,
  type Runbook,
  type SettingFile,
  type StepWords,
  settingName,
  shortText,
  variablesIn,
  type WordedStep,
} from './runbook/runbook.ts';
import { withRewrites } from './runbook/with-rewrites.ts';

export { changeFiles } from './runbook/change-files.ts';
export { stepWords } from './runbook/runbook.ts';
export { stepLines } from './runbook/runbook-text.ts';

/**
 * How a system gets new quorums. `log`: its nodes agree on them while they run. `members`: one member joins or leaves at a time. `unknown`:
 * its definition does not say. In a `Procedure`, the cluster itself keeps old and new quorums apart.
 */
export type ChangeMethod = 'log' | 'rolling-restart' | 'members' | Procedure | 'unknown';

/** The way from today's quorums to the new ones. */
export type Change = Readonly<{
  method: ChangeMethod;
  /** Whether there are no quorums of today, as in a new cluster, so that majorities stand in. Then the change does not affect the answer. */
  isTodayAssumed: boolean;
  /** Whether nodes with the old and the new quorums may run at the same time. */
  sideBySide: QuorumExamination['safety'];
  /** Whether they may do so only if each round has one owner, and the model does not say so. */
  isNotForRaft: boolean;
  /** The quorums that make the change unsafe, or not for Raft. */
  disjoint: SideBySide['disjoint'];
  /** The rule by which leaders have to pick, in the change or else in its `steps`. Null: nothing depends on a rule that the model leaves open. */
  needsPick: Picks | null;
  /** Whether every key has to be read or written again, because the model does not say that the nodes catch up by themselves. */
  needsRewrite: boolean;
  /** The pick that makes the change unsafe, or that loses a write without `needsPick`. */
  missedPick: SideBySide['missedPick'];
  /** The servers whose numbers name other hosts afterwards. Absent: the hosts are unknown. */
  movedServers?: readonly MovedServer[];
  /** The new servers (`key`) that have the address (`to`) of an old one (`from`). Absent: no `zoo.cfg` names the addresses. */
  reusedAddresses?: readonly MovedServer[];
  /** A setting that may run beside both. Null: none is needed, or none was found. */
  passThrough: NamedSetting | null;
  /** The runbook. Its last step has the new quorums. Empty: no safe way was found, or a procedure has nothing to do. */
  steps: readonly ChangeStep[];
  /** The shell variables in the commands of the steps. */
  variables: readonly Readonly<{ names: readonly string[]; meaning: string; isForWayBack: boolean }>[];
  /** The shell variable in which the commands count the steps that are done. */
  counter: string;
  /** What the operator has to know before the first step, as sentences. */
  notes: readonly string[];
  /** Today's setting, for the way back. Absent: the steps are those of a procedure. */
  start?: NamedSetting;
}>;

type NamedSetting = SettingFile & Readonly<{ text: string; system: object }>;

/** A step with the setting that counts after it. */
export type ChangeStep = NamedSetting &
  Omit<WordedStep, 'system'> &
  Readonly<{
    /** The crashes that writes survive after it, whichever nodes crash. Null: too expensive to compute. */
    crashesSurvived: number | null;
    /** The same while it is under way. A node that restarts has been subtracted, so -1 means that a restart can stop writes. */
    crashesMeanwhile: number | null;
    isRestart: boolean;
    /** The zones whose loss stops writes after it, but not today. */
    lostZones: readonly string[];
  }>;

/** The file beside the page that holds a setting to pass through, unless it has only sizes. */
export const passThroughFile = 'pass-through.json';

/** Examines the way from `today` to a safe `candidate`. `whyNotGiven` rules out settings on that way (default: none). Pure. */
export function changeOf(
  today: QuorumSystem,
  candidate: QuorumSystem,
  how: Pick<Change, 'method' | 'isTodayAssumed'> &
    Readonly<{
      model?: QuorumModel;
      words?: StepWords;
      zones?: readonly Zone[] | null;
      whyNotGiven?: (quorums: QuorumSystem) => string | null;
    }>,
): Change {
  const { isTodayAssumed, words = { kind: 'quorums' }, whyNotGiven = (): null => null } = how;
  const zones = how.zones ?? (candidate.kind === 'zones' ? candidate.zones : []);
  const method = methodOf(how.method, words, [today, candidate]);
  const model: QuorumModel = { ...(method === 'members' && { settable: 'members' }), ...how.model };
  const { safety: sideBySide, ...why } = rollingChange(today, candidate, model);
  const needsRewrite = model.catchesUp !== true && quorumsArgument(today) !== quorumsArgument(candidate);
  const counter = counterOf(today, candidate);
  const completed = (runbook: Runbook): Runbook =>
    guardedSteps(needsRewrite && runbook.steps.length > 0 ? withRewrites(runbook, today) : runbook, counter);
  const calculated = { counter, method, isTodayAssumed, sideBySide, needsRewrite, ...why };
  if (isProcedure(method))
    return {
      ...calculated,
      // These are about nodes that get the two settings one by one.
      isNotForRaft: false,
      needsPick: null,
      missedPick: null,
      passThrough: null,
      ...stored(completed(procedureRunbook(method, { today, candidate }, words)), { today, zones, isRestart: false }),
    };
  const canBeSet = (system: QuorumSystem): boolean => whyNotGiven(system) === null;
  const found = changeSteps(today, candidate, model) ?? [];
  const way = found.slice(0, -1).every(canBeSet) ? found : [];
  const only = way.length === 2 ? way[0] : undefined;
  const fitting = sideBySide === 'safe' ? null : (only ?? passThrough(today, candidate, model));
  const between = fitting !== null && canBeSet(fitting) ? fitting : null;
  const fileOf = (system: QuorumSystem, place: number): string =>
    system === between ? passThroughFile : `step-${place + 1}.json`;
  const { settable = 'sizes' } = model;
  // Software that has only members changes them in a way of its own, unless its definition says that restarts do it.
  const changesMembers = method === 'members' || (method === 'unknown' && settable === 'members');
  const runbook = rollingRunbook({ today, settings: way, fileOf, changesMembers, settable }, words);
  return {
    ...calculated,
    needsPick: why.needsPick ?? pickNeededBy([today, ...way], model),
    passThrough: between && named(between, { name: settingName(between, passThroughFile) }),
    ...stored(completed(runbook), { today, zones, isRestart: !changesMembers }),
  };
}

/** Servers that take `reconfig` write their own files, whatever a definition says. Learners lead only from one majority to another. */
function methodOf(stated: ChangeMethod, words: StepWords, ends: readonly QuorumSystem[]): ChangeMethod {
  if (words.kind === 'zoo.cfg' && words.today?.allowsReconfig === true) return 'reconfig';
  if (stated !== 'learners' && words.kind !== 'etcdctl') return stated;
  return ends.every((end) => whyUnsettable(end, { settable: 'members' }) === null) ? 'learners' : 'members';
}

/** The runbook as `certificate.json` has it. */
function stored(
  runbook: Runbook,
  { today, zones, isRestart }: Readonly<{ today: QuorumSystem; zones: readonly Zone[]; isRestart: boolean }>,
): Pick<Change, 'steps' | 'variables' | 'notes' | 'start'> {
  const survived = [today, ...runbook.steps.map(({ system }) => system)].map(
    (system) => writesSurvive(system).leaderCrashed?.survived ?? null,
  );
  const stoppingToday = stoppingZones(today, zones);
  const steps = runbook.steps.map(({ system, file, ...worded }, place): ChangeStep => {
    const [before = null, after = null] = survived.slice(place);
    const crashesMeanwhile = before === null || after === null ? null : Math.min(before, after) - Number(isRestart);
    return {
      ...named(system, file ?? { name: settingName(system, '') }),
      ...worded,
      crashesSurvived: after,
      crashesMeanwhile,
      isRestart,
      lostZones: stoppingZones(system, zones).filter((zone) => !stoppingToday.includes(zone)),
    };
  });
  const namesIn = (instructions: readonly Instruction[], pattern: RegExp | string): readonly string[] =>
    typeof pattern === 'string' ? [pattern] : variablesIn(instructions, pattern);
  const variables = runbook.variables.flatMap(([pattern, meaning]) => {
    const names = namesIn([...runbook.steps, ...runbook.steps.map(({ back }) => back)], pattern);
    return names.length === 0 ? [] : { names, meaning, isForWayBack: namesIn(runbook.steps, pattern).length === 0 };
  });
  return { steps, variables, notes: runbook.notes, ...(runbook.today && { start: named(today, runbook.today) }) };
}

/** What speaks against the change itself: `invalid` rules it out, and `unknown` leaves it open. Null: nothing. */
export function changeObjection(change: Change): Readonly<{ verdict: 'invalid' | 'unknown'; reason: string }> | null {
  return withHostsObjection(change, quorumsObjection(change));
}

function quorumsObjection(change: Change): ReturnType<typeof changeObjection> {
  const { method, isTodayAssumed, sideBySide } = change;
  if (method === 'log' || isProcedure(method) || isTodayAssumed || sideBySide === 'safe') return null;
  if (sideBySide === 'undecided')
    return { verdict: 'unknown', reason: `whether a rolling restart is safe is undecided. ${remedy(change)}` };
  const byLog = method === 'unknown' ? '. If your nodes agree on new quorums through their log, give --today none' : '';
  return {
    verdict: 'invalid',
    reason: `${unsafeReason(change)}. ${remedy(change)}${byLog}`,
  };
}

const procedureTexts: Readonly<Record<Procedure, string>> = {
  learners:
    'The cluster agrees on each step through its log, and each step changes one voter at most. So the quorums before and after a step always share a node.',
  reconfig:
    'The cluster agrees on the new members through its log, with a quorum of the old ones and one of the new ones. So these quorums need not share a node.',
};

const rewriteText =
  'Unless your nodes catch up by themselves, waiting copies nothing, and every key has to be read or written again after each step.';

/** Why the change is made in this way, for the page. */
export function changeOverText(change: Change): string {
  const ofKeys = change.needsRewrite ? [rewriteText] : [];
  if (isProcedure(change.method)) return [procedureTexts[change.method], ...ofKeys].join(' ');
  return [
    // If all quorums meet, the pick of a leader decides.
    ...(change.disjoint === null && pickSentences(change).length > 0 ? [] : [sideBySideText(change)]),
    ...pickSentences(change),
    ...(change.steps.length === 0 ? [`${remedyWithoutSteps(change)}.`] : []),
    // A value with the votes of an old quorum only is invisible to the phase 1 of a setting two steps later.
    'Before each further change, wait until every node has learned all earlier decisions.',
    ...ofKeys,
    ...(change.method === 'log' ? ['The built-in node changes its quorums while it runs ("quorum change").'] : []),
  ].join(' ');
}

function sideBySideText({ method, sideBySide, disjoint }: Change): string {
  const why = disjoint === null ? '' : `: ${disjointText(disjoint)}`;
  if (sideBySide !== 'safe' && method === 'members')
    return `Old and new quorums need not share a node${why}. So the members have to change one at a time.`;
  if (sideBySide !== 'safe')
    return `Old and new quorums need not share a node${why}. Nodes with old and new quorums must never run at the same time: a rolling change can lose writes.`;
  return disjoint === null
    ? 'Old and new quorums always share a node, so nodes with old and new quorums may run at the same time.'
    : `Nodes with old and new quorums may run at the same time only if each round has one owner. The change is not for Raft, because two elections need not meet${why}.`;
}

function remedy(change: Change): string {
  const { steps } = change;
  const [first] = steps;
  if (first === undefined) return remedyWithoutSteps(change);
  if (change.method === 'members') return 'To be safe, change one member at a time';
  const between = steps.length > 2 ? `${steps.length - 1} other settings` : shortText(parseQuorumSystem(first.system));
  return `To be safe, pass through ${between} first`;
}

function named(system: QuorumSystem, file: SettingFile): NamedSetting {
  return { ...file, text: systemText(system), system: systemJson(system) };
}
