import { writeFileSync } from 'node:fs';
import { diagramRows, diagramSvg, diagramText, eventsAround, type RecordedEvent } from '#cluster-node/simulator';
import type { DiagramRequest } from './diagram-options.ts';

/** Returns the requested part of a run as a text diagram, and writes it as SVG if a file is given. */
export function drawDiagram(
  events: readonly RecordedEvent[],
  { around, rows: rowsMax, isWhole, svg }: DiagramRequest,
  { names, title }: Readonly<{ names: readonly string[]; title: string }>,
): readonly string[] {
  const rows = diagramRows(eventsAround(events, around, isWhole), names);
  const shown = rows.slice(-rowsMax);
  if (svg !== undefined) writeFileSync(svg, diagramSvg(shown, names, title));
  const left = rows.length - shown.length;
  return [
    ...(left > 0 ? [`${left} earlier rows are hidden; use --rows to show more, or --around to select others.`] : []),
    ...diagramText(shown, names),
  ];
}
