import type { AnswerPart } from '#foundation';
import type { Picks } from '#quorums';
import type { CheckReport } from './check-report.ts';
import type { ForRaft } from './for-raft.ts';
import { lossText, missedPickText, pickCondition } from './rolling-change.ts';

/** What `quorum check --today` says about the change, which comes before the new quorums themselves. */
export type ChangeAnswer = ForRaft &
  Readonly<{
    /** `invalid`: the change can lose writes. `unknown`: that is undecided. Null: it is safe. */
    objection: Readonly<{ verdict: 'invalid' | 'unknown'; reason: string }> | null;
    needsPick: Picks | null;
    /** Whether the system has a procedure, without which the change need not be safe. */
    needsSteps: boolean;
    /** The steps to make, as lines that must not be wrapped. */
    steps: readonly string[];
  }>;

/** The verdict on the change, and its steps. The first line has each condition of that verdict. */
export function changeParts(change: ChangeAnswer, report: CheckReport): readonly AnswerPart[] {
  const { objection, needsPick, steps } = change;
  const stepsPart = { items: steps, isToCopy: true, isNeverCut: true };
  if (objection === null) return [{ items: safeLines(change, report) }, stepsPart];
  const condition = needsPick === null ? '' : `the steps are safe ${pickCondition(needsPick)}; `;
  const start = objection.verdict === 'invalid' ? 'UNSAFE: ' : `UNDECIDED: ${condition}`;
  // Each sentence begins a line, so that a long one does not lose its advice.
  return [{ items: `${start}${objection.reason}.`.split(/(?<=\.) (?=[A-Z])/), isNeverCut: true }, stepsPart];
}

function safeLines({ needsPick, isNotForRaft, needsSteps }: ChangeAnswer, report: CheckReport): readonly string[] {
  const { rollingChange } = report;
  const condition = needsPick === null ? '' : ` ${pickCondition(needsPick)}`;
  const isWarned = isNotForRaft || report.isNotForRaft;
  const missed = needsPick === null ? null : (rollingChange?.missedPick ?? null);
  const byElections = isNotForRaft && rollingChange !== null ? lossText(rollingChange) : null;
  return [
    `SAFE: the change keeps all writes${needsSteps ? ', in these steps' : ''}${condition}${isWarned ? ', but the change is not for Raft' : ''}.`,
    ...(missed === null ? [] : [`Otherwise ${missedPickText(missed)}.`]),
    ...(byElections === null ? [] : [`With elections, a rolling restart can lose writes, because ${byElections}.`]),
  ];
}
