import { gaps, isOutput, linePattern } from './documented-output.ts';
import { codeBlocks, type Script } from './documented-steps.ts';

/** A block of commands, and what it printed. */
export type Printout = Readonly<{ script: Script; printed: string }>;

/**
 * The text of a page in which the samples of these blocks show what was printed.
 * @throws Error if a sample has a line like no printed one, because the page would then mix two runs
 */
export function renewedPage(content: string, printouts: readonly Printout[]): string {
  const lines = content.split('\n');
  const blocks = codeBlocks(content);
  for (const printout of printouts) {
    const { place, output } = printout.script;
    if (output === null) continue;
    const sample = blocks.find((_, at) => place.endsWith(`:${blocks[at - 1]?.line}`));
    if (sample?.code !== output) throw new Error(`${place} has changed while its commands ran. Try again.`);
    const indent = indentOf(lines[sample.line - 1] ?? '');
    for (const { shownAt, text } of bestChoice(printout)) lines[sample.line + shownAt] = `${indent}${text}`;
  }
  return lines.join('\n');
}

/** The printed lines that were chosen for the lines of a sample so far. `end`: the index of the last one. */
type Choice = Readonly<{ score: number; end: number; lines: readonly Readonly<{ shownAt: number; text: string }>[] }>;

/** A table or a log has many lines of one form. Lines that follow each other in the sample should be close in the output. */
const neighbourScore = 5;

/** Chooses one printed line for each line of the sample, in their order, so that together they fit best. */
function bestChoice({ script: { place, output }, printed }: Printout): Choice['lines'] {
  let choices: readonly Choice[] = [{ score: 0, end: -1, lines: [] }];
  for (const [shownAt, shown] of (output ?? '').split('\n').entries()) {
    if (!isOutput(shown)) continue;
    const earlier = choices;
    choices = candidates(shown, printed).flatMap(({ at, score, text }) => {
      const scored = earlier
        .filter(({ end }) => end < at)
        .map(({ end, lines, score: soFar }) => {
          const isNeighbour = lines.at(-1)?.shownAt === shownAt - 1;
          return { end: at, lines, score: soFar + score + (isNeighbour ? neighbourScore / (at - end) : 0) };
        });
      const choice = best(scored);
      return choice === undefined ? [] : { ...choice, lines: [...choice.lines, { shownAt, text }] };
    });
    if (choices.length === 0) {
      throw new Error(
        `${place}: no line like "${shown.trim()}" was printed at that point. Correct or remove it. The output was:\n${printed}`,
      );
    }
  }
  return best(choices)?.lines ?? [];
}

function best(choices: readonly Choice[]): Choice | undefined {
  return choices.toSorted((one, other) => other.score - one.score)[0];
}

/** The printed line with the index `at`, as the sample would show it. */
type Candidate = Readonly<{ at: number; score: number; text: string }>;

const sharedWordsMin = 0.6;

/** The lines that differ from the shown one only in numbers. If there is none, the lines that have most of its words. */
function candidates(shown: string, printed: string): readonly Candidate[] {
  const lines = printed.split('\n');
  const patterns = (['exact', 'alike', 'any'] as const).map((numbers) => linePattern(shown, numbers));
  const matching = lines.flatMap((line, at) => {
    const matches = patterns.map((pattern) => pattern.exec(line)).filter((match) => match !== null);
    const parts = matches[0]?.groups;
    if (parts === undefined) return [];
    const text = [...(shown.trim().match(gaps) ?? []), ''].map((gap, index) => `${parts[`part${index}`]}${gap}`);
    return { at, score: matches.length, text: indentOf(parts['part0'] === '' ? shown : line) + text.join('') };
  });
  if (matching.length > 0) return matching;
  return lines
    .map((line, at) => ({ at, score: sharedWords(shown, line), text: line.trimEnd() }))
    .filter(({ score }) => score >= sharedWordsMin);
}

/** The share of the shown words that the line has too. */
function sharedWords(shown: string, line: string): number {
  const wordsOf = (text: string): ReadonlySet<string> => new Set(text.match(/[a-z]{2,}/gi));
  const [wanted, found] = [wordsOf(shown), wordsOf(line)];
  return [...wanted].filter((word) => found.has(word)).length / Math.max(wanted.size, 1);
}

function indentOf(line: string): string {
  return line.slice(0, line.length - line.trimStart().length);
}
