import { isProcedure, quorumsArgument, settingsOnWay } from '#definitions';
import { UsageError } from '#foundation';
import { parseQuorumSystem, type QuorumSystem } from '#quorums';
import { type Change, changeObjection } from './change-over.ts';
import { capabilitiesIn, planOf, type RunTarget, runsWith } from './run-target.ts';

/** Today's quorums, and those after each step. */
export type Settings = readonly [QuorumSystem, ...QuorumSystem[]];

/** Whether only one rolling restart speaks against the change, and its steps avoid that. Pure. */
export function needsItsSteps(change: Change): boolean {
  const isOnlyDirect = changeObjection(change) !== null && changeObjection({ ...change, sideBySide: 'safe' }) === null;
  return isOnlyDirect && change.steps.length > 1;
}

/** The settings that the runbook passes through. Only today's: no change was asked about, or none is safe. Pure. */
export function settingsOf(change: Change, today: QuorumSystem, candidate: QuorumSystem, target: RunTarget): Settings {
  const { method, isTodayAssumed, sideBySide, steps } = change;
  if (isTodayAssumed || quorumsArgument(today) === quorumsArgument(candidate)) return [today];
  if (method === 'log' || isProcedure(method))
    return [today, ...(settingsOnWay(today, candidate, { method, model: target.model }) ?? [])];
  if (sideBySide !== 'safe' && !needsItsSteps(change)) return [today];
  return steps.length < 2 ? [today, candidate] : [today, ...steps.map(({ system }) => parseQuorumSystem(system))];
}

/** Why the nodes cannot be taken through these settings in an environment, with the remedy; null: they can. */
export function whyUnchanged(target: RunTarget, settings: Settings, environment: string): string | null {
  const [today, ...later] = settings;
  const candidate = later.at(-1);
  if (candidate === undefined) return 'it is tested if --today names other quorums';
  const ofToday = target.whyNotGiven(today);
  if (ofToday !== null)
    return `the nodes cannot start with the quorums of --today (${ofToday.replace(/;.*/, '')}). Pass the quorums on with {quorums}`;
  const can = capabilitiesIn(target, candidate, environment);
  if (!can.has('quorum-change') || !can.has('persistence'))
    return 'it is tested if the definition has "changeQuorums" and keeps data';
  if (!runsWith(target, today)) return "today's quorums are unsafe, so any test that begins with them may fail";
  const performed = settingsOnWay(today, candidate, { method: target.changeMethod, model: target.model });
  if (performed?.map(quorumsArgument).join() !== later.map(quorumsArgument).join())
    return 'these steps follow from the files of the quorums, and not from the definition; state its "quorumModel"';
  try {
    planOf({ ...target, environment }, today, { changeTo: quorumsArgument(candidate) });
    return null;
  } catch (error) {
    if (error instanceof UsageError) return error.message.replace(/^--change-to: |\.$/g, '');
    throw error;
  }
}
