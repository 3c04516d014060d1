import { lossText, missedPickText, pickCondition } from '#quorums/report';
import type { Change } from './change-over.ts';

/** Why the change is unsafe in one step. If the advised steps need a rule that the model leaves open, the first sentence names it. */
export function unsafeReason(change: Change): string {
  const why = lossText({ ...change, safety: change.sideBySide }) ?? 'old and new quorums do not fit';
  const danger = `${change.method === 'members' ? 'changing these members at once' : 'a rolling restart'} can lose writes`;
  if (change.needsPick === null) return `${danger}, because ${why}`;
  return `${danger}; the steps are safe ${pickCondition(change.needsPick)}. In one step, ${why}`;
}

/** What to do if there are no safe steps. */
export function remedyWithoutSteps({ missedPick, needsRewrite }: Change): string {
  if (missedPick === null || missedPick.picks === 'most-votes') return 'No setting to pass through was found';
  return [
    'No rolling restart of these nodes is safe, because a threshold fits only the fast quorums that it comes from',
    'Stop the writes, and wait until every old and new node has learned all decisions',
    ...(needsRewrite
      ? ['Without a log, waiting copies nothing, so copy the newest value of every key to each of them']
      : []),
    'Then stop all nodes, and start them with the new quorums',
  ].join('. ');
}

/** The condition for the first line of an answer. Null: there is none, or `unsafeReason` has it, or the answer is not about the change. */
export function pickWarning({ method, isTodayAssumed, sideBySide, needsPick }: Change): string | null {
  if (needsPick === null || method === 'log' || isTodayAssumed || sideBySide === 'unsafe') return null;
  return `${sideBySide === 'safe' ? 'safe' : 'the steps are safe'} ${pickCondition(needsPick)}`;
}

/** What the page says about the way in which leaders pick. Empty: it does not matter. */
export function pickSentences({ method, sideBySide, needsPick, missedPick }: Change): readonly string[] {
  const miss = missedPick && missedPickText(missedPick);
  if (needsPick === null)
    return miss === null ? [] : [`Nodes with old and new quorums must never run at the same time, because ${miss}.`];
  const subject =
    sideBySide === 'safe' ? 'Nodes with old and new quorums may run at the same time' : 'The steps are safe';
  return [
    `${subject} ${pickCondition(needsPick)} after a fast round.`,
    ...(miss === null ? [] : [`Otherwise ${miss}.`]),
    ...(method === 'log' ? [] : ['State the rule of your software as "picks" in the "quorumModel" of its definition.']),
  ];
}
