import { textTable } from '#foundation';
import { type CrashFigure, type CrashFigures, figureRows } from '../measure/crash-figures.ts';

/** The crashes that both settings survive. `loss`: a sentence if writes survive fewer after the change, otherwise null. */
export type ComparedCrashes = Readonly<{ today: CrashFigures; candidate: CrashFigures; loss: string | null }>;

/** Compares the measured figures, and the promised ones where nothing was measured. Pure. */
export function comparedCrashes(
  today: CrashFigures,
  candidate: CrashFigures,
  isTodayAssumed: boolean,
): ComparedCrashes {
  const cases = { writes: 'whichever nodes crash', leaderAlive: 'if the leader lives' } as const;
  const losses = (['writes', 'leaderAlive'] as const).flatMap((name) => {
    const [was, will] = [today[name], candidate[name]];
    if (was === undefined || will === undefined || bestKnown(will) >= bestKnown(was)) return [];
    return `${bestKnown(will)} instead of ${bestKnown(was)} ${cases[name]} (${sourceOf(was, will)})`;
  });
  const when = isTodayAssumed ? 'than with majorities' : 'after this change';
  const loss = losses.length === 0 ? null : `Writes survive fewer crashes ${when}: ${losses.join(', and ')}.`;
  return { today, candidate, loss };
}

export function bestKnown({ promised, measured }: CrashFigure): number {
  return measured ?? promised;
}

function sourceOf(was: CrashFigure, will: CrashFigure): string {
  const [old, next] = [was, will].map(({ measured }) => (measured === null ? 'calculated' : 'measured'));
  return old === next ? `${old}` : `the first ${next}, the second ${old}`;
}

/** The promises and the measurements side by side, with a heading. */
export function crashesTable({ today, candidate }: ComparedCrashes): readonly (readonly string[])[] {
  const heading = ['Crashes survived', 'today: promised', 'measured', 'new: promised', 'measured'];
  return [heading, ...figureRows(today, candidate)];
}

/** The same table as lines. Empty if nothing was measured. */
export function crashesLines(crashes: ComparedCrashes): readonly string[] {
  const isMeasured = Object.values(crashes.candidate).some(({ measured }) => measured !== null);
  return isMeasured ? textTable(crashesTable(crashes)) : [];
}
