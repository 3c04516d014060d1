import type { ClaimFacts } from '#definitions';
import { type AnswerPart, oneScreen, screenSize, textTable } from '#foundation';
import type { QuorumPath } from '#quorums';
import { lostText, type ZonesKept, zonesPart } from '#quorums/report';
import { type CrashFigures, figureRows } from './crash-figures.ts';
import type { FoundPhases } from './needed-phases.ts';

/** The output of `quorum measure --json`. */
export type MeasureResults = Readonly<{
  version: 1;
  system: object;
  environment: string;
  seed: number;
  outcome: MeasureOutcome;
  rows: readonly AvailabilityRow[];
  /** The paths that the loss of one zone stops, computed from the quorums; null: no zones are known. */
  zones: ZonesKept | null;
  /** The directories of the clusters. */
  directories: readonly string[];
  /** Absent for software that has one quorum for both phases. */
  phases?: FoundPhases;
  /** The crashes that the quorums promise and that the rows show. */
  crashes: CrashFigures;
  /** What the rows that differ from their predictions have shown. */
  contradictions: readonly string[];
  /** Limits of this measurement, as sentences. */
  notes: readonly string[];
}>;

/** Writes on any path, after nodes of a healthy cluster have crashed. */
export type WritePath = 'leaderAlive' | 'leaderCrashed';

/** The predicted and the measured progress of a path without the killed nodes. */
export type AvailabilityRow = Readonly<{
  path: QuorumPath | WritePath;
  survives: number;
  /** Null: the measurement failed before the kill. */
  killed: readonly string[] | null;
  /** `either`: the quorums promise no progress, but allow it. Only for a `WritePath`. */
  predicted: 'progress' | 'no progress' | 'either';
  measured: string;
  /** Absent: it is not known. */
  hasProgress?: boolean;
  /** The time until the first write after the kill. Only for a `WritePath`. */
  resumedAfterMs?: number;
  /** The time for which no progress was seen, where none may happen. */
  watchedMs?: number;
  /** What the nodes did only after a long outage. Absent: nothing. */
  late?: 'write' | 'leader';
  /** Null: the path could not be measured. */
  agrees: boolean | null;
  /** Whether `measured` tells of a crash, an alarm, a failed assertion or a quorum that was given up (default: false). */
  isViolation?: boolean;
  /** Whether the cluster has failed before any kill (default: false). */
  hasFailedEarly?: boolean;
  /** Whether these nodes do not show the path, so that no further attempt could measure it (default: false). */
  isHidden?: boolean;
  /** The writes that succeeded with only a classic quorum, and whether they came to an end. Absent: the nodes had more than that. */
  withoutPhase1?: Readonly<{ writes: number; hasStopped: boolean }>;
  /** From the claims of the whole cluster; absent: there are none. */
  prepared?: Pick<ClaimFacts, 'ballots' | 'preparations'>;
}>;

/** `contradicted`: a measurement differs from its prediction; `unmeasured`: none differs, but one is missing. */
export type MeasureOutcome = 'agrees' | 'contradicted' | 'unmeasured';

/** Without any row the outcome is `unmeasured`. */
export function outcomeOf(rows: readonly AvailabilityRow[]): MeasureOutcome {
  if (rows.some(({ agrees }) => agrees === false)) return 'contradicted';
  return rows.length > 0 && rows.every(({ agrees }) => agrees !== null) ? 'agrees' : 'unmeasured';
}

/** The rows that are about progress. */
export function withoutViolations<Row extends Pick<AvailabilityRow, 'isViolation'>>(
  rows: readonly Row[],
): readonly Row[] {
  return rows.filter(({ isViolation }) => isViolation !== true);
}

/** The outcome, and then the results as tables. */
export function measuredText({ rows, outcome, zones, phases, crashes, contradictions, notes }: MeasureResults): string {
  const found = [...contradictions.map((seen) => `Seen: ${seen}.`), ...(phases === undefined ? [] : [phases.sentence])];
  const figures = [['Crashes survived', 'promised', 'measured'], ...figureRows(crashes)];
  // Violations and early failures are too long for a cell, so they are sentences above the table.
  const failures = rows.flatMap((row) => (row.hasFailedEarly === true ? `Before any kill: ${row.measured}.` : []));
  const shown = (contradictions.length > 0 ? withoutViolations(rows) : rows).map((row) =>
    row.hasFailedEarly === true ? { ...row, measured: 'failed before any kill' } : row,
  );
  return oneScreen([
    [{ items: [sentences[outcome], ...found, ...failures, ...notes] }],
    [{ items: comparisonTable(shown), hasHeading: true }],
    [{ items: textTable(figures), isNeverCut: true }],
    zoneParts(zones),
  ]);
}

/** The rows as a text table with a heading. */
export function comparisonTable(rows: readonly AvailabilityRow[]): readonly string[] {
  const heading = ['path', 'survives', 'killed', 'predicted', 'measured', 'agrees'];
  const answers = new Map([
    [true, 'yes'],
    [false, 'NO'],
    [null, '?'],
  ]);
  const cells = [
    heading,
    ...rows.map(({ path, survives, killed, predicted, measured, agrees }) => [
      pathWords[path],
      survives,
      killed === null ? '-' : namesInWords(killed),
      predicted,
      measured,
      predicted === 'either' && agrees === true ? '-' : (answers.get(agrees) ?? '?'),
    ]),
  ];
  const lines = textTable(cells);
  if (lines.every(({ length }) => length <= screenSize.columns)) return lines;
  // One long measurement would push the answer of every row off the screen, so that column goes last.
  return textTable(cells.map((row) => [...row.slice(0, -2), ...row.slice(-2).toReversed()]));
}

/** A row as a part of a sentence. */
export function rowText({ killed, predicted, measured }: AvailabilityRow): string {
  if (killed === null) return measured;
  return `without ${namesInWords(killed)}, ${predicted === 'either' ? 'nothing' : predicted} was predicted: ${measured}`;
}

/** The names as text, for example `n1, n2`; `nobody` for an empty list. */
export function namesInWords(names: readonly string[]): string {
  return names.length === 0 ? 'nobody' : names.join(', ');
}

export const pathWords: Readonly<Record<AvailabilityRow['path'], string>> = {
  leaderAlive: 'writes, leader alive',
  leaderCrashed: 'writes, leader crashed',
  fast: 'fast',
  classic: 'classic',
  leaderChange: 'leader change',
  collisionRecovery: 'collision recovery',
};

export function isWritePath(path: string): path is WritePath {
  return path === 'leaderAlive' || path === 'leaderCrashed';
}

function zoneParts(zones: ZonesKept | null): readonly AnswerPart[] {
  if (zones === null) return [];
  const lost = lostText({ ...zones, keeping: null });
  const { items, ...part } = zonesPart(zones);
  const source = 'This table is computed from the quorums. Test it with "run --nemesis kill@zone".';
  return [
    { ...part, items: [...items, source], itemsMin: 0, hasHeading: true },
    { items: lost === null ? [] : [`Before you change: ${lost}.`] },
  ];
}

const sentences = {
  agrees: 'Every path behaved as predicted.',
  contradicted: 'Not every path behaved as predicted.',
  unmeasured: 'Some paths could not be measured.',
} as const;
