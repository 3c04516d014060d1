import type { ExplainedOperation, LinearizabilityExplanation } from './explain-linearizability.ts';
import type { PartialOrder } from './partial-orders.ts';

/** A box in the diagram. Lengths are in columns, with one column between neighbouring events. */
export type Box = Readonly<{
  /** The index of the operation. */
  operation: number;
  row: number;
  from: number;
  /** Null: it never ended. */
  to: number | null;
}>;

/** The positions of all elements, independent of the column width. */
export type TimelineLayout = Readonly<{
  processes: readonly string[];
  boxes: readonly Box[];
  /** The time label of each event, starting at column 0. */
  moments: readonly string[];
}>;

/** The maximum number of operations shown. The last ones are kept, because the violation is there. */
export const boxesMax = 60;

/** One row per process, in order of first appearance. Events are spaced evenly, since only their order matters. */
export function timelineLayout({ operations }: LinearizabilityExplanation): TimelineLayout {
  const places = [...operations.keys()].slice(-boxesMax);
  const shown = places
    .map((place) => ({ place, operation: operations[place] }))
    .flatMap(({ place, operation }) => (operation === undefined ? [] : [{ place, operation }]));
  const positions = shown
    .flatMap(({ operation }) => [
      operation.invokeIndex,
      ...(operation.completeIndex === null ? [] : [operation.completeIndex]),
    ])
    .toSorted((one, other) => one - other);
  const columnOf = new Map(positions.map((position, column) => [position, column]));
  const processes = [...new Set(shown.map(({ operation }) => processName(operation)))];
  const times = new Map(shown.flatMap(({ operation }) => timesOf(operation)));
  const hasTimes = shown.some(({ operation }) => operation.invokeNs !== operation.invokeIndex);
  const startNs = Math.min(...times.values());
  return {
    processes,
    boxes: shown.map(({ place, operation }) => ({
      operation: place,
      row: processes.indexOf(processName(operation)),
      from: columnOf.get(operation.invokeIndex) ?? 0,
      to: operation.completeIndex === null ? null : (columnOf.get(operation.completeIndex) ?? 0),
    })),
    moments: positions.map((position) =>
      hasTimes ? `+${milliseconds((times.get(position) ?? startNs) - startNs)}` : `#${position}`,
    ),
  };
}

/**
 * The column of each step of an order: ascending, and within its operation's box. Steps between the same two events
 * share that column evenly.
 */
export function stepColumns({ steps }: PartialOrder, { boxes }: TimelineLayout): readonly number[] {
  const from = new Map(boxes.map((box) => [box.operation, box.from]));
  let latest = 0;
  const columns = steps.map(({ operation }) => (latest = Math.max(latest, from.get(operation) ?? 0)));
  return columns.map((column, place) => {
    const first = columns.indexOf(column);
    const count = columns.filter((other) => other === column).length;
    return column + (place - first + 1) / (count + 1);
  });
}

/** The label of a row: the process and its home node. */
export function processName({ process, node }: ExplainedOperation): string {
  return `${process < 0 ? `unnamed ${-process}` : `process ${process}`}${node === null ? '' : ` (${node})`}`;
}

function timesOf({ invokeIndex, completeIndex, invokeNs, completeNs }: ExplainedOperation): [number, number][] {
  if (completeIndex === null) return [[invokeIndex, invokeNs]];
  return [
    [invokeIndex, invokeNs],
    [completeIndex, completeNs ?? invokeNs],
  ];
}

function milliseconds(ns: number): string {
  const ms = ns / 1e6;
  return `${ms >= 100 ? Math.round(ms) : ms.toPrecision(3)} ms`;
}
