import type { BrokenInstance } from '#interfaces';
import { clientsColumn, type DiagramRow } from './diagram-row.ts';
import { diagramSvg } from './diagram-svg.ts';
import { foldedRows } from './folded-rows.ts';
import { type ChoosesValue, instanceEvents } from './instance-events.ts';
import type { RecordedEvent } from './recorded-event.ts';

/** A complete SVG document. `hiddenRows`: the number of rows that did not fit. */
export type InstanceDiagram = Readonly<{ svg: string; hiddenRows: number }>;

/** The messages and votes of an instance up to its violation; null: the events do not contain it. */
export function instanceDiagram(
  events: readonly RecordedEvent[],
  names: readonly string[],
  {
    rowsMax,
    choosesValue,
    ...broken
  }: Pick<BrokenInstance, 'instance' | 'sentence'> & Readonly<{ rowsMax: number; choosesValue: ChoosesValue }>,
): InstanceDiagram | null {
  const rows = foldedRows(instanceEvents(events, broken, choosesValue), names);
  if (rows.length === 0) return null;
  const shown = shortenedRows(rows, rowsMax);
  const title = `The messages of instance ${broken.instance}`;
  return { svg: diagramSvg(shown, names, title, { isInPage: true }), hiddenRows: Math.max(0, rows.length - rowsMax) };
}

/** At most `rowsMax` rows, plus one for each gap. Keeps the client rows and the last of the other rows. */
export function shortenedRows(rows: readonly DiagramRow[], rowsMax: number): readonly DiagramRow[] {
  if (rows.length <= rowsMax) return rows;
  const lastFirst = [...rows.entries()].reverse();
  const byNeed = [
    ...lastFirst.filter(([, row]) => isOfClients(row)),
    ...lastFirst.filter(([, row]) => !isOfClients(row)),
  ];
  const kept = byNeed.slice(0, rowsMax).toSorted(([one], [other]) => one - other);
  let next = 0;
  return kept.flatMap(([place, row]) => {
    const hidden = place - next;
    next = place + 1;
    const { atMs, event } = row;
    const words = `… ${hidden} ${hidden === 1 ? 'row is' : 'rows are'} left out`;
    return hidden === 0 ? [row] : [{ atMs, event, words, kind: 'marks', at: [], mark: 'does' } as const, row];
  });
}

/** Whether a row involves clients. The violation, which is the last row, counts too. */
function isOfClients(row: DiagramRow): boolean {
  return row.kind === 'arrow' ? row.from === clientsColumn || row.to.includes(clientsColumn) : row.mark === 'violation';
}
