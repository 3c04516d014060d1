import { quorumsArgument } from '#definitions';
import {
  passThrough,
  type QuorumExamination,
  type QuorumSystem,
  safetySideBySide,
  systemJson,
  systemText,
} from '#quorums';

/** How a system gets new quorums. `log`: its nodes agree on them while they run. `unknown`: its definition does not say. */
export type ChangeMethod = 'log' | 'rolling-restart' | 'unknown';

/** The way from today's quorums to the new ones. */
export type Change = Readonly<{
  method: ChangeMethod;
  /** Whether `--today` was missing, so that majorities were assumed. Then the change does not affect the answer. */
  isTodayAssumed: boolean;
  /** Whether nodes with the old and the new quorums may run at the same time. */
  sideBySide: QuorumExamination['safety'];
  /** A setting that may run beside both. `name`: its sizes, or its file beside the page. Null: none is needed, or none was found. */
  passThrough: Readonly<{ name: string; text: string; system: object }> | null;
}>;

/** The file beside the page that holds a setting to pass through, unless it has only sizes. */
export const passThroughFile = 'pass-through.json';

/** Examines the way from `today` to a safe `candidate`. Pure. */
export function changeOf(
  today: QuorumSystem,
  candidate: QuorumSystem,
  how: Pick<Change, 'method' | 'isTodayAssumed'>,
): Change {
  const sideBySide = safetySideBySide(today, candidate);
  const between = sideBySide === 'safe' ? null : passThrough(today, candidate);
  if (between === null) return { ...how, sideBySide, passThrough: null };
  const name = between.kind === 'cardinality' ? quorumsArgument(between) : passThroughFile;
  return { ...how, sideBySide, passThrough: { name, text: systemText(between), system: systemJson(between) } };
}

/** What speaks against the change itself: `invalid` rules it out, and `unknown` leaves it open. Null: nothing. */
export function changeObjection(change: Change): Readonly<{ verdict: 'invalid' | 'unknown'; reason: string }> | null {
  const { method, isTodayAssumed, sideBySide } = change;
  if (method === 'log' || isTodayAssumed || sideBySide === 'safe') return null;
  if (sideBySide === 'undecided')
    return { verdict: 'unknown', reason: `whether old and new quorums share a node is undecided; ${remedy(change)}` };
  const danger = 'old and new quorums need not share a node, so a rolling restart can lose writes';
  if (method === 'rolling-restart') return { verdict: 'invalid', reason: `${danger}; ${remedy(change)}` };
  return {
    verdict: 'unknown',
    reason: `${danger}, and the definition has no "changeQuorums"; ${remedy(change)}. If your nodes agree on new quorums through their log, leave out --today`,
  };
}

/** Advice on making the change, for the page. */
export function changeOverText(change: Change): string {
  const isSafe = change.sideBySide === 'safe';
  const advice = isSafe
    ? ['Old and new quorums always share a node, so nodes with old and new quorums may run at the same time.']
    : [
        'Old and new quorums need not share a node. Nodes with old and new quorums must never run at the same time: a rolling change can lose writes.',
        ...(change.passThrough === null ? [] : [`To change by restarts, ${remedy(change)}.`]),
      ];
  return [
    ...advice,
    // A value with the votes of an old quorum only is invisible to the phase 1 of a setting two steps later.
    'Before each further change, wait until every node has learned all earlier decisions.',
    ...(change.method === 'log' ? ['The built-in node changes its quorums while it runs ("quorum change").'] : []),
  ].join(' ');
}

function remedy({ passThrough: between }: Change): string {
  if (between === null) return 'no setting to pass through was found';
  const where = between.name === passThroughFile ? `${between.name} beside the page` : between.name;
  return `pass through ${where} (${between.text}) first, on all nodes`;
}
