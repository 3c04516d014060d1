import { counted } from '#foundation';
import type { BugCase } from './bug-cases.ts';
import type { MeasuredHunt } from './measure-hunt.ts';

type Result = Pick<MeasuredHunt, 'verdict' | 'runs'>;

/** The results that are committed, by the name of the case. */
export type Score = Readonly<Record<string, Result>>;

export type ScoredHunt = Result & Pick<BugCase, 'name' | 'group' | 'hasBug'>;

/** A change to the hunt gives each bug new luck. So only the sum of a group counts, and it may grow by this factor and these runs. */
const tolerance = { factor: 1.5, runs: 3 } as const;

/** A sentence for each way in which the hunts are worse than the score. No score excuses a false alarm. */
export function scoreLosses(score: Score, hunts: readonly ScoredHunt[]): readonly string[] {
  const foundAgain = hunts.filter(
    ({ name, hasBug, verdict }) => hasBug && verdict === 'invalid' && score[name]?.verdict === 'invalid',
  );
  const slower = [...Map.groupBy(foundAgain, ({ group }) => group)].flatMap(([group, own]) => {
    const now = own.reduce((sum, { runs }) => sum + runs, 0);
    const before = own.reduce((sum, { name }) => sum + (score[name]?.runs ?? 0), 0);
    const isSlower = now > before * tolerance.factor + tolerance.runs;
    return isSlower ? `More runs: the bugs of the group ${group} took ${now} runs, and ${before} in the score.` : [];
  });
  return [...hunts.flatMap((hunt) => wrongVerdict(hunt, score[hunt.name]) ?? []), ...slower];
}

/** The score with new rows for these hunts. The other rows stay. */
export function renewedScore(score: Score, hunts: readonly ScoredHunt[]): Score {
  return { ...score, ...Object.fromEntries(hunts.map(({ name, verdict, runs }) => [name, { verdict, runs }])) };
}

function wrongVerdict({ name, hasBug, verdict, runs }: ScoredHunt, before: Result | undefined): string | null {
  if (!hasBug && verdict === 'invalid') return `False alarm: case ${name} is invalid, although it adds no bug.`;
  if (before === undefined) return `No score: case ${name} has no row.`;
  const right = hasBug ? 'invalid' : 'valid';
  if (verdict === right || before.verdict !== right) return null;
  return `Lost ${hasBug ? 'bug' : 'pass'}: case ${name} is ${verdict} after ${counted(runs, 'run')}, and ${right} after ${before.runs} in the score.`;
}
