import type { Body } from './build.ts';
import type { SourceLine } from './source-texts.ts';

/**
 * An instruction of a changed function. With `changed` it begins a line that was edited or added, and with `after-removal` the first line
 * after removed ones. With `function` it only shows that the function runs, and `line` is its first. Null: the program does not tell.
 */
export type ChangedPlace = Readonly<{
  address: number;
  is: 'changed' | 'after-removal' | 'function';
  file: string | null;
  line: number | null;
}>;

/** `isEdited` false: the line is the same, but lines before it were removed. */
type ChangedLine = Pick<SourceLine, 'file' | 'line'> & Readonly<{ isEdited: boolean }>;

/** The lines of a larger function are not compared. */
const cellsMax = 4_000_000;

/** The lines of a function that differ from its earlier text. */
export function changedLines(old: readonly SourceLine[], now: readonly SourceLine[]): readonly ChangedLine[] {
  const width = now.length + 1;
  if (old.length * width > cellsMax) return [];
  // The number of lines that the two rests have in common.
  const common = new Uint16Array((old.length + 1) * width);
  const commonAt = (before: number, after: number): number => common[before * width + after] ?? 0;
  const isSame = (before: number, after: number): boolean => old[before]?.text === now[after]?.text;
  for (let before = old.length - 1; before >= 0; before--)
    for (let after = now.length - 1; after >= 0; after--)
      common[before * width + after] = isSame(before, after)
        ? 1 + commonAt(before + 1, after + 1)
        : Math.max(commonAt(before + 1, after), commonAt(before, after + 1));
  const found: ChangedLine[] = [];
  let before = 0;
  for (const [after, { file, line }] of now.entries()) {
    const from = before;
    while (before < old.length && !isSame(before, after) && commonAt(before + 1, after) >= commonAt(before, after + 1))
      before += 1;
    const isEdited = !isSame(before, after);
    if (isEdited || before > from) found.push({ file, line, isEdited });
    if (!isEdited) before += 1;
  }
  return found;
}

/** The places of the function `name`. `bodies` have its code, and `marks` show that it runs. */
export function changedPlaces(
  name: string,
  {
    bodies,
    marks,
    lines,
  }: Readonly<{ bodies: readonly Body[]; marks: readonly number[]; lines: readonly ChangedLine[] }>,
): readonly ChangedPlace[] {
  const code = bodies
    .flatMap((body) => body.code)
    .map(({ address, owners, sources }) => ({ address, ...sources[owners.indexOf(name)] }));
  const starts = code
    .flatMap(({ address, file, line }, at) =>
      file === undefined || line === undefined || line === code[at - 1]?.line ? [] : { address, file, line },
    )
    .toSorted((one, other) => one.line - other.line);
  const ofLines = lines.flatMap(({ file, line, isEdited }) => {
    const inFile = starts.filter((start) => start.file === file);
    // The line after removed ones may have no code.
    const wanted = isEdited ? line : inFile.find((start) => start.line >= line)?.line;
    const is = isEdited ? 'changed' : 'after-removal';
    return inFile.filter((start) => start.line === wanted).map((start): ChangedPlace => ({ ...start, is }));
  });
  const { file = null, line = null } = starts[0] ?? {};
  return [...ofLines, ...marks.map((address): ChangedPlace => ({ address, is: 'function', file, line }))];
}
