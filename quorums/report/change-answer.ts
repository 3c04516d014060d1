import { type AnswerPart, screenSize } from '#foundation';
import type { MissedPick, Picks } from '#quorums';
import type { CheckReport } from './check-report.ts';
import type { ForRaft } from './for-raft.ts';
import { lossText, missedPickText, pickCondition } from './rolling-change.ts';

/** What `quorum check --today` says about the change, which comes before the new quorums themselves. */
export type ChangeAnswer = ForRaft &
  Readonly<{
    /** `invalid`: the change can lose writes, or with `isOfZones`, the loss of a zone would stop more than today. `unknown`: undecided. */
    objection: Readonly<{ verdict: 'invalid' | 'unknown'; reason: string; isOfZones?: boolean }> | null;
    needsPick: Picks | null;
    /** Whether every key has to be read or written again, because the nodes may not catch up by themselves. */
    needsRewrite: boolean;
    /** Whether the system has a procedure, without which the change need not be safe. */
    needsSteps: boolean;
    /** The steps to make, as lines that must not be wrapped. */
    steps: readonly string[];
    /** The same without their commands, for a screen that has no room for those. Absent: they stay. */
    shortSteps?: readonly string[];
  }>;

/** The verdict on the change, and its steps. The first line has each condition of that verdict. */
export function changeParts(change: ChangeAnswer, report: CheckReport): readonly AnswerPart[] {
  const { objection, needsPick, steps } = change;
  const stepsPart = { items: steps, isToCopy: true, isNeverCut: true };
  if (objection === null) return [{ items: safeLines(change, report), isNeverCut: true }, stepsPart];
  const condition = needsPick === null ? '' : `the steps are safe ${pickCondition(needsPick)}; `;
  const refusal = objection.isOfZones === true ? 'DO NOT: ' : 'UNSAFE: ';
  const start = objection.verdict === 'invalid' ? refusal : `UNDECIDED: ${condition}`;
  // Each sentence begins a line, so that a long one does not lose its advice.
  return [{ items: `${start}${objection.reason}.`.split(/(?<=\.) (?=[A-Z])/), isNeverCut: true }, stepsPart];
}

/** Nothing is known of a change that depends on a rule which the model leaves open. Null: it depends on none. */
export function pickObjection({
  needsPick,
  missedPick,
}: Readonly<{ needsPick: Picks | null; missedPick: MissedPick | null }>): ChangeAnswer['objection'] {
  if (needsPick === null) return null;
  const otherwise = missedPick === null ? '' : `. Otherwise ${missedPickText(missedPick)}`;
  const remedy = 'State the rule as "picks" in the "quorumModel" of your definition, and name that with --system';
  return { verdict: 'unknown', reason: `no rule is stated${otherwise}. ${remedy}` };
}

function safeLines(change: ChangeAnswer, report: CheckReport): readonly string[] {
  const { isNotForRaft } = change;
  const { rollingChange } = report;
  const byElections = isNotForRaft && rollingChange !== null ? lossText(rollingChange) : null;
  return [
    firstLine(change, isNotForRaft || report.isNotForRaft),
    ...(byElections === null ? [] : [`With elections, a rolling restart can lose writes, because ${byElections}.`]),
  ];
}

/** A condition must not fall off the line, so with many of them the other words give way. */
function firstLine({ needsRewrite, needsSteps }: ChangeAnswer, isNotForRaft: boolean): string {
  const conditions = needsRewrite ? ' only if every key is read or written again' : '';
  const line = `SAFE: the change keeps all writes${needsSteps ? ', in these steps' : ''}${conditions}${isNotForRaft ? ', but the change is not for Raft' : ''}.`;
  if (line.length <= screenSize.columns) return line;
  return `SAFE:${needsSteps ? ' in these steps' : ''}${conditions}${isNotForRaft ? ', but not for Raft' : ''}.`;
}
