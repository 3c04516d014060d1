/// <reference lib="dom" />
import { element } from './page-element.ts';
import { data, keyOf, outcomeNames, startOf } from './shown-data.ts';

const rowsMax = 200;
/** So many rows on each side of the one at which the list opens are printed. */
const printedAround = 8;

/** Lists the operations in view as text, for users who cannot see or click the points. `failureMs`: null if no failure is in view. */
export function listOperations(inView: readonly number[], failureMs: number | null): void {
  const { operations, functions, nodes } = data;
  const isAtFailure = failureMs !== null;
  const chosen = listed(inView, isAtFailure ? placeOf(inView, failureMs) : 0);
  const opened = isAtFailure ? placeOf(chosen, failureMs) : 0;
  const rows = chosen.map((at, place) => {
    const row = document.createElement('tr');
    row.classList.toggle('blamed', operations.isBlamed[at] === 1);
    row.classList.toggle('screen-only', Math.abs(place - opened) > printedAround);
    const took = operations.tookMs[at] ?? -1;
    for (const cell of [
      (startOf(at) / 1000).toFixed(3),
      String(operations.process[at] ?? ''),
      nodes[operations.node[at] ?? -1] ?? '',
      functions[operations.f[at] ?? -1] ?? '',
      keyOf(at),
      operations.text[at] ?? '',
      outcomeNames[operations.outcome[at] ?? 2] ?? '',
      took < 0 ? 'never returned' : String(took),
    ])
      row.appendChild(document.createElement('td')).textContent = cell;
    return row;
  });
  const list = element('list');
  list.querySelector('tbody')?.replaceChildren(...rows);
  const rowPx = rows[opened]?.getBoundingClientRect().top ?? 0;
  list.scrollTop += rowPx - list.getBoundingClientRect().top - list.clientHeight / 2;
  const which = isAtFailure ? `${rows.length} around the failure` : `the first ${rowsMax}`;
  const more = inView.length > rows.length ? `, ${which} are listed` : '';
  element('count').textContent = `${inView.length} of ${operations.startMs.length} operations in view${more}`;
}

/** The place of the operation that began at this time, or else of the last one before it. The times of operations are rounded. */
function placeOf(some: readonly number[], atMs: number): number {
  const own = some.findLastIndex((at) => data.operations.isBlamed[at] === 1 && Math.abs(startOf(at) - atMs) < 0.1);
  return Math.max(0, own >= 0 ? own : some.findLastIndex((at) => startOf(at) <= atMs));
}

/** The operations around one place, and the first of those that the verdict is based on. */
function listed(inView: readonly number[], around: number): readonly number[] {
  const first = Math.max(0, Math.min(around - rowsMax / 2, inView.length - rowsMax));
  const blamed = new Set(inView.filter((at) => data.operations.isBlamed[at] === 1).slice(0, rowsMax));
  return inView.filter((at, place) => blamed.has(at) || (place >= first && place < first + rowsMax));
}
