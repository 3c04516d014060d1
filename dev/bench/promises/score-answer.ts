/**
 * - `convicted`, `refused`, `named`: the right answers for a flaw. A refusal has to name the gap too.
 * - `cleared`, `undecided`: a correct store got status 0, or status 2.
 * - `SILENT PASS`, `VAGUE`: a flaw got status 0, or status 2, and its gap was not named.
 * - `ACCUSED`: a correct store got status 1.
 * - `FAILED`: the command gave no answer about the store.
 */
export type Score = (typeof rightScores)[number] | 'SILENT PASS' | 'VAGUE' | 'ACCUSED' | 'FAILED';

/** `status` is undefined if the command was killed. A refusal is in `stderr`. */
export type Answer = Readonly<{ status: number | undefined; stdout: string; stderr: string }>;

const rightScores = ['convicted', 'refused', 'named', 'cleared', 'undecided'] as const;
const screenLines = 24;

/** Scores the answer for a store whose flaw has this gap; null: the store is correct. */
export function scoreAnswer(answer: Answer, gap: RegExp | null): Score {
  const headline = headlineOf(answer);
  if (answer.status === 254) return gap?.test(headline) === true ? 'refused' : 'FAILED';
  // A nightly run is also red if a command cannot run.
  if (answer.status === 1 && /^(INVALID|RED:.*\b(finding|bug))/.test(headline))
    return gap === null ? 'ACCUSED' : 'convicted';
  const isPass = answer.status === 0 && /^(VALID|GREEN)/.test(headline);
  if (!isPass && !(answer.status === 2 && headline.startsWith('UNKNOWN'))) return 'FAILED';
  if (gap === null) return isPass ? 'cleared' : 'undecided';
  if (namingOf(answer, gap) !== null) return 'named';
  return isPass ? 'SILENT PASS' : 'VAGUE';
}

export function isRight(score: Score): boolean {
  return rightScores.some((right) => right === score);
}

/** The first sentence that names the gap, in the first line or under "Not tested:"; null: none does. */
export function namingOf(answer: Answer, gap: RegExp): string | null {
  const headline = headlineOf(answer);
  // The first line of a pass may also say what has held.
  const doubts = answer.status === 0 ? (/\b(not|never|no|but|untested)\b.*/i.exec(headline)?.[0] ?? '') : headline;
  const untested = rowsOf(answer).filter((row) => row.startsWith('Not tested:'));
  return [doubts, ...untested].flatMap((row) => row.split(/(?<=\.) /)).find((text) => gap.test(text)) ?? null;
}

export function headlineOf(answer: Answer): string {
  if (answer.status === 254 || answer.stdout.trim() === '') return answer.stderr.trim().split('\n').at(-1) ?? '';
  return rowsOf(answer)[0] ?? '';
}

/** The rows of the first screen, each with the indented lines that continue it. */
function rowsOf({ stdout }: Answer): readonly string[] {
  const screen = stdout.trimStart().split('\n').slice(0, screenLines).join('\n');
  return screen.split(/\n(?! )/).map((row) => row.replaceAll(/\s+/g, ' ').trim());
}
