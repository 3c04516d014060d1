import { basename } from 'node:path';
import { counted } from '#foundation';
import type { CodeDifference } from './changed-functions.ts';
import type { ChangedLine } from './changed-lines.ts';
import type { Position } from './dwarf-origins.ts';
import { type LineState, lineStates } from './line-signs.ts';

/** How a server differs from the baseline. `obstacle` continues a sentence that begins with the name. */
export type ProgramChange = ComparedProgram | Readonly<{ name: string; obstacle: string }>;

/** The `state` of a removed line is that on the baseline. */
export type ReportedLine = Omit<ChangedLine, 'signs'> &
  Readonly<{
    state: LineState;
    /** Whether a failed call would lead runs nearer to it. */
    mayHandleError: boolean;
    /** The conditions at which runs have turned away from it. */
    guards?: readonly Position[];
  }>;

type ComparedProgram = Readonly<{
  name: string;
  isSameFile: boolean;
  /** The changed and the new ones. `unknown`: it was never called, but code that may be an inlined copy of it ran. */
  functions: readonly Readonly<{ name: string; isNew: boolean; state: 'ran' | 'untested' | 'unknown'; runs: number }>[];
  lines: readonly ReportedLine[];
  /** The runs of the baseline that have watched the removed lines. */
  baselineRuns: number;
  removed: readonly string[];
  lacks: CodeDifference['lacks'];
  /** Phrases for its code that was not compared. */
  leftOut: readonly string[];
}>;

const doubts = {
  'debug information': 'Without debug information, a change in an inlined function counts for its caller.',
  sources: 'Without the sources of both builds, a change in inlined code may count for a function next to it.',
} as const;

const lineLabels: Readonly<Record<LineState, string>> = {
  untested: 'Lines that never ran',
  unknown: 'Lines that may not have run',
  partly: 'Lines that ran only in part',
  ran: 'Lines that ran',
};

/** A sentence for the program, and indented ones with at most `namesMax` names each. */
export function changeLines(change: ProgramChange, namesMax: number): readonly string[] {
  if ('obstacle' in change) return [`The changed lines of ${change.name} are not known: it ${change.obstacle}.`];
  const { functions, lines, removed, lacks, leftOut } = change;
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
    ...lineStates.flatMap((state) => listed(lineLabels[state], lineRanges(lines.filter((one) => one.state === state)))),
    ...listed('Not compared', leftOut),
    ...(lacks === null ? [] : [`  ${doubts[lacks]}`]),
  ];
}

/** Such as `store.c:7,10-12 in put`, for each function. */
export function lineRanges(lines: readonly ReportedLine[]): readonly string[] {
  const groups = Map.groupBy(lines, (one) => JSON.stringify([one.file, one.function, one.isRemoved]));
  return Array.from(groups.values(), (all) => {
    const { file = '', function: name = null, isRemoved = false } = all[0] ?? {};
    const numbers = all.map(({ line }, at) => {
      if (all[at - 1]?.line !== line - 1) return `${at === 0 ? '' : ','}${line}`;
      return all[at + 1]?.line === line + 1 ? '' : `-${line}`;
    });
    const owner = name === null ? '' : ` ${isRemoved ? 'removed from' : 'in'} ${name.replace(/.*\//, '')}`;
    return `${basename(file)}:${numbers.join('')}${owner}`;
  });
}

function headOf({ isSameFile, functions }: ComparedProgram): string {
  if (isSameFile) return 'none, the baseline runs the same program';
  if (functions.length === 0) return 'none of its functions differs from the baseline';
  return `${functions.filter(({ state }) => state === 'ran').length} of ${counted(functions.length, 'changed function')} ran`;
}
