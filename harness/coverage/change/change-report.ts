import { counted } from '#foundation';
import type { CodeDifference } from './changed-functions.ts';

/** How a server differs from the baseline. `obstacle` continues a sentence that begins with the name. */
export type ProgramChange = ComparedProgram | Readonly<{ name: string; obstacle: string }>;

type ComparedProgram = Readonly<{
  name: string;
  isSameFile: boolean;
  /** The changed and the new ones. `unknown`: it was never called, but code that may be an inlined copy of it ran. */
  functions: readonly Readonly<{ name: string; isNew: boolean; state: 'ran' | 'untested' | 'unknown'; runs: number }>[];
  removed: readonly string[];
  lacks: CodeDifference['lacks'];
  /** Phrases for its code that was not compared. */
  leftOut: readonly string[];
}>;

const doubts = {
  'debug information': 'Without debug information, a change in an inlined function counts for its caller.',
  sources: 'Without the sources of both builds, a change in inlined code may count for a function next to it.',
} as const;

/** A sentence for the program, and indented ones with at most `namesMax` names each. */
export function changeLines(change: ProgramChange, namesMax: number): readonly string[] {
  if ('obstacle' in change) return [`The changed functions of ${change.name} are not known: it ${change.obstacle}.`];
  const { functions, removed, lacks, leftOut } = change;
  const listed = (label: string, names: readonly string[]): readonly string[] => {
    const more = names.length > namesMax ? `, and ${names.length - namesMax} more` : '';
    return names.length === 0 ? [] : [`  ${label}: ${names.slice(0, namesMax).join(', ')}${more}.`];
  };
  const namesOf = (wanted: (typeof functions)[number]['state']): readonly string[] =>
    functions
      .filter(({ state }) => state === wanted)
      .toSorted((one, other) => one.runs - other.runs)
      .map(({ name, isNew, runs }) => {
        const notes = [...(isNew ? ['new'] : []), ...(runs > 0 ? [counted(runs, 'run')] : [])];
        return notes.length === 0 ? name : `${name} (${notes.join(', ')})`;
      });
  return [
    `Change of ${change.name}: ${headOf(change)}.`,
    ...listed('Untested', namesOf('untested')),
    ...listed('May have run inlined', namesOf('unknown')),
    ...listed('Ran', namesOf('ran')),
    ...listed('Removed', removed),
    ...listed('Not compared', leftOut),
    ...(lacks === null ? [] : [`  ${doubts[lacks]}`]),
  ];
}

function headOf({ isSameFile, functions }: ComparedProgram): string {
  if (isSameFile) return 'none, the baseline runs the same program';
  if (functions.length === 0) return 'none of its functions differs from the baseline';
  return `${functions.filter(({ state }) => state === 'ran').length} of ${counted(functions.length, 'changed function')} ran`;
}
