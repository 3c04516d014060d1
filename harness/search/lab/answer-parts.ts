/** The parts that the answers of several commands share. Pure. */

import {
  type AnswerPart,
  commandOn,
  labelWidth,
  oneLine,
  screenSize,
  toCopy,
  wholeAnswer,
  withShortNames,
} from '#foundation';
import { type Finding, knownEntryLine, notTestedPart, type Told, type Untested } from '#harness/judge';
import { failureWords } from '#harness/report';
import type { Headline } from './verdict-text.ts';

/** The room for one line beside its label. */
const itemColumns = screenSize.columns - labelWidth;
/** The same for the last item of a list, which may get the number of the items that are left out. */
export const briefColumns: number = itemColumns - ' (and 999 more)'.length;

/** The faults and promises that were not tested get up to half of the screen. */
const wholeLinesMax = screenSize.lines / 2;

/** The first line of an answer. What was not tested gets a part of its own, so that a long sentence cannot push it off the screen. */
export function verdictParts(
  verdict: string,
  { head, untested = [] }: Headline,
): readonly [head: AnswerPart, untested: AnswerPart] {
  return [{ items: [`${verdict.toUpperCase()}: ${withShortNames(head)}.`] }, untestedPart(untested)];
}

/**
 * For the screen of a command with many runs. The faults and promises come first, and are never cut. If their reasons would fill the screen,
 * only their names stay.
 */
export function untestedPart(untested: readonly Untested[]): AnswerPart {
  const { main = [], rest = [] } = Object.groupBy(untested, ({ isMain, isOfBug }) =>
    isMain === true || isOfBug ? 'main' : 'rest',
  );
  const merged = (some: readonly Untested[]): readonly Untested[] =>
    some.length === 0
      ? []
      : [{ names: some.flatMap(({ names }) => names), reason: ' (the page has the reasons)', isOfBug: false }];
  const choices = Array.from({ length: main.length + 1 }, (_, count) =>
    notTestedPart([...main.slice(0, main.length - count), ...merged(main.slice(main.length - count))]),
  );
  const whole = choices.find(
    (part) =>
      wholeAnswer([[part]])
        .trimEnd()
        .split('\n').length <= wholeLinesMax,
  );
  const first = whole ?? notTestedPart(main);
  const others = notTestedPart(rest.map(withFewerNames)).items;
  return { ...first, items: [...first.items, ...others], itemsWhole: whole?.items.length ?? 0 };
}

/** The reason comes last, so a long list would push it off the screen. */
function withFewerNames(untested: Untested): Untested {
  const { names } = untested;
  const count = names.findIndex((_, at) => at > 0 && names.slice(0, at + 1).join(', ').length > itemColumns);
  return count === -1
    ? untested
    : { ...untested, names: [...names.slice(0, count), `and ${names.length - count} more`] };
}

/** A list with one line for each item. The screen shows at least `itemsMin` of them, and says how many more there are. */
export function listPart(label: string, items: readonly string[], itemsMin: number): AnswerPart {
  const columns = items.length > itemsMin ? briefColumns : itemColumns;
  return { label, items: items.map((item) => oneLine(withShortNames(item), columns)), itemsMin };
}

/** `command`: the one that repeats the run (default: `replay` of its directory). */
export function runParts(directory: string | null, command?: string): readonly AnswerPart[] {
  if (directory === null) return [];
  return [toCopy('Files', directory), toCopy('Reproduce', command ?? commandOn('replay', directory))];
}

const commentColumnsMin = 16;

/** The lines that can be pasted under `known`. If there are several, each has the beginning of its sentence. */
export function entryPart(findings: readonly Pick<Finding, 'fingerprint' | 'fails' | keyof Told>[]): AnswerPart {
  const label = 'Entry for "known"';
  const items = findings.map(({ fingerprint, fails, ...told }) => {
    const line = knownEntryLine({ fingerprint, fails }, findings.length > 1 ? failureWords(told).what : undefined);
    // Only the comment may be cut, because the rest is pasted.
    const entry = knownEntryLine({ fingerprint, fails });
    const room = screenSize.columns - `${label}: `.length;
    return entry.length + commentColumnsMin > room ? entry : oneLine(line, room);
  });
  return { label, items, isToCopy: true, itemsMin: 1 };
}

/** The first of the failures that a command has met on its way, with its directory, because no page lists it. */
export function otherFailuresParts(
  failures: readonly Readonly<Told & { why: string; directory: string | null }>[] = [],
): readonly AnswerPart[] {
  const [first, ...others] = failures;
  if (first === undefined) return [];
  const more = others.length === 0 ? '' : ` --json lists ${others.length} more.`;
  return [
    listPart('Also', [`Another run failed: ${failureWords(first).what}`, `${first.why}${more}`], 2),
    toCopy('Its files', first.directory),
  ];
}

/** A line of progress. */
export function shortLine(text: string): string {
  return oneLine(withShortNames(text));
}
