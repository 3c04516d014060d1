/** Twins are two runs that are the same up to one step. One fails and the other passes, so the cause is in what they do differently. */
import { maskedText } from '#foundation';
import type { Row } from './timeline.ts';
import { withFields } from './with-fields.ts';

/** `isOwn`: the other twin has no log line or call like it. `skipped`: the number of rows before it that are left out. */
export type TwinRow = Pick<Row, 'atMs' | 'kind' | 'lane' | 'to' | 'text' | 'fate' | 'isBlamed'> &
  Readonly<{ isOwn?: true; skipped?: number }>;

/**
 * The content of `twins.json`. `difference`: what the passing twin does in place of the trigger, in words. `failing` and `passing` begin with
 * their own rows from before `partedMs`: the trigger, and messages that were still on their way.
 */
export type Twins = Readonly<{
  version: 1;
  difference: string;
  partedMs: number;
  shared: readonly TwinRow[];
  failing: readonly TwinRow[];
  passing: readonly TwinRow[];
}>;

/** A node may go wrong a little before the twins part, so the comparison begins earlier. */
const rowCounts = { shared: 40, early: 20, afterParting: 80, beforeSign: 50, between: 150 } as const;
const afterLatePartingMs = 3000;

/** `signMs`: the time at which the failing twin shows its violation. `partedMs` (default: the time of the first rows that differ). */
type TwinParts = Readonly<{ difference: string; signMs: number; nodes: readonly string[]; partedMs?: number }>;

type Timelines = Readonly<Record<'failing' | 'passing', readonly Row[]>>;

/** Pure. */
export function twinsOf(timelines: Timelines, { difference, signMs, nodes, partedMs: knownMs }: TwinParts): Twins {
  const { failing, passing } = timelines;
  const differsMs = knownMs ?? partingMs(failing, passing, nodes);
  const partedMs = Number.isFinite(differsMs) ? differsMs : signMs;
  // A check may name an operation that has ended before its work goes wrong. The report of a crash may follow its first sign.
  const untilMs = partedMs > signMs ? partedMs + afterLatePartingMs : signMs + 1;
  const early = knownMs === undefined ? earlyDifferences(timelines, partedMs, nodes) : new Set<Row>();
  const kindOf = ({ kind, text }: Row): string | null =>
    kind === 'log' || kind === 'disk' ? maskedText(kind === 'disk' ? text.replace(/: .*/s, '') : text, nodes) : null;
  const side = (own: readonly Row[], other: readonly Row[]): readonly TwinRow[] => {
    const known = new Set(other.filter(({ atMs }) => atMs >= partedMs).map(kindOf));
    const isOwn = (row: Row): boolean => kindOf(row) !== null && !known.has(kindOf(row));
    const rows = [
      ...own.filter((row) => early.has(row)).slice(-rowCounts.early),
      ...own.filter((row) => isShown(row) && row.atMs >= partedMs && row.atMs <= untilMs),
    ];
    const isTelling = (row: Row): boolean =>
      row.kind === 'log' || row.kind === 'fault' || row.isBlamed === true || isOwn(row);
    const middle = rows.slice(rowCounts.afterParting, -rowCounts.beforeSign).filter(isTelling);
    const kept = new Set([
      ...rows.slice(0, rowCounts.afterParting),
      ...middle.toSorted((one, next) => Number(isOwn(next)) - Number(isOwn(one))).slice(0, rowCounts.between),
      ...rows.slice(-rowCounts.beforeSign),
    ]);
    const places = rows.flatMap((row, place) => (kept.has(row) ? place : []));
    return withFields(
      rows.filter((row) => kept.has(row)),
      partedMs,
    ).map((row, at) => {
      const skipped = (places[at] ?? 0) - (places[at - 1] ?? -1) - 1;
      return { ...plain(row), ...(isOwn(row) && { isOwn: true }), ...(skipped > 0 && { skipped }) };
    });
  };
  // Two builds may have different log lines before they part.
  const logged = new Set(passing.flatMap((row) => (row.kind === 'log' ? logKey(row) : [])));
  const isShared = (row: Row): boolean =>
    !early.has(row) && (knownMs === undefined || row.kind !== 'log' || logged.has(logKey(row)));
  const before = failing.filter((row) => isShown(row) && row.atMs < partedMs && isShared(row)).slice(-rowCounts.shared);
  return {
    version: 1,
    difference,
    partedMs,
    shared: withFields(before, partedMs).map(plain),
    failing: side(failing, passing),
    passing: side(passing, failing),
  };
}

/**
 * The time of the first thing that the nodes or the clients do differently. The words about the faults differ anyway. A row also tells what
 * became of it later: a message may wait for seconds, and then arrive in only one twin. Such a difference counts from the time of that end.
 */
function partingMs(one: readonly Row[], other: readonly Row[], nodes: readonly string[]): number {
  const never = Number.POSITIVE_INFINITY;
  const startOf = (row: Row | undefined): number => row?.leftMs ?? row?.atMs ?? never;
  const [own = [], others = []] = [one, other].map((rows) =>
    rows.filter(({ kind, lane }) => kind !== 'fault' || lane !== null).toSorted((a, b) => startOf(a) - startOf(b)),
  );
  let endMs = never;
  for (const [at, row] of own.entries()) {
    const twin = others[at];
    if (twin === undefined || deedOf(row, nodes) !== deedOf(twin, nodes))
      return Math.min(endMs, startOf(row), startOf(twin));
    if (row.fate !== twin.fate || row.endMs !== twin.endMs)
      endMs = Math.min(endMs, row.endMs ?? never, twin.endMs ?? never);
  }
  return Math.min(endMs, startOf(others[own.length]));
}

/** The rows of both twins from before `partedMs` that the other lacks, or that end differently there. It is enough if one twin shows them. */
function earlyDifferences(
  { failing, passing }: Timelines,
  partedMs: number,
  nodes: readonly string[],
): ReadonlySet<Row> {
  const byDeed = (rows: readonly Row[]): ReadonlyMap<string, readonly Row[]> =>
    Map.groupBy(
      rows.filter(({ atMs }) => atMs < partedMs),
      (row) => deedOf(row, nodes),
    );
  const [own, others] = [byDeed(failing), byDeed(passing)];
  const different = [...new Set([...own.keys(), ...others.keys()])].flatMap((deed) => {
    const [one = [], other = []] = [own.get(deed), others.get(deed)];
    const isSame = one.length === other.length && one.every(({ fate }, at) => fate === other[at]?.fate);
    return isSame || ![...one, ...other].some(isShown) ? [] : [...one, ...other];
  });
  return new Set(different);
}

/**
 * What a row says without the knowledge of later events. Those tell which client has sent a message, which node has answered it, and of
 * which request it is a part. The number of an operation also counts the lines about faults.
 */
function deedOf({ atMs, kind, lane, to, text, data }: Row, nodes: readonly string[]): string {
  const content = to !== undefined && data !== undefined ? data.toString('latin1') : text;
  return `${atMs} ${nodes.indexOf(lane ?? '')} ${kind === 'operation' ? '' : content}`;
}

function isShown({ kind }: Row): boolean {
  return kind !== 'heartbeat' && kind !== 'routine';
}

function logKey({ lane, text }: Row): string {
  return `${lane} ${text.replace(/^log:\d+/, '')}`;
}

function plain({ atMs, kind, lane, to, text, fate, isBlamed }: Row): TwinRow {
  return {
    atMs,
    kind,
    lane,
    text,
    ...(to !== undefined && { to }),
    ...(fate !== undefined && { fate }),
    ...(isBlamed && { isBlamed }),
  };
}
