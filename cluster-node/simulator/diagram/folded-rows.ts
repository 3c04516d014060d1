import { clientsColumn, type DiagramRow, diagramRow, timeText } from './diagram-row.ts';
import { messageWords, recordsWords } from './message-words.ts';
import { isMessage, lossOf, type RecordedEvent } from './recorded-event.ts';

/**
 * The rows for events, with one row for all copies of a message, and one for all nodes that write the same records to disk.
 * An event joins an earlier row only if nothing happened at its node in between, which preserves the order of events at
 * each node. After a node has crashed or started, a copy counts as a new message.
 */
export function foldedRows(events: readonly RecordedEvent[], names: readonly string[]): readonly DiagramRow[] {
  const folding = new Folding(names);
  for (const event of events) folding.add(event);
  return folding.rows;
}

/** A row that others may join. `nodes`: the receivers of a message, or the nodes that wrote. */
type OpenRow = {
  readonly place: number;
  readonly row: DiagramRow;
  nodes: readonly number[];
  copies: number;
  lastMs: number;
};

class Folding {
  readonly #names: readonly string[];
  readonly #rows: (DiagramRow | OpenRow)[] = [];
  readonly #open = new Map<string, OpenRow>();
  /** The last row in which something happened at a node. */
  readonly #last = new Map<number, number>();

  constructor(names: readonly string[]) {
    this.#names = names;
  }

  get rows(): readonly DiagramRow[] {
    return this.#rows.map((row) => ('copies' in row ? closed(row, this.#names) : row));
  }

  add(event: RecordedEvent): void {
    const row = diagramRow(event, this.#names);
    if (row === null) return;
    const key = this.#keyOf(event, row);
    if (key === null) {
      if (event.kind === 'crashed' || event.kind === 'started') this.#forget(event.node);
      if (row.kind === 'marks') this.#touch(row.at);
      this.#rows.push(row);
      return;
    }
    const [node = clientsColumn] = row.kind === 'arrow' ? row.to : row.at;
    const isLost = row.kind === 'arrow' && row.isLost;
    const known = this.#open.get(key);
    if (known?.nodes.includes(node) === true) {
      known.copies += 1;
      known.lastMs = row.atMs;
    } else if (known !== undefined && (isLost || (this.#last.get(node) ?? -1) <= known.place)) {
      known.nodes = [...known.nodes, node];
      known.copies += 1;
      if (!isLost) this.#last.set(node, known.place);
    } else {
      this.#touch([...(isLost ? [] : [node]), ...(row.kind === 'arrow' ? [row.from] : [])]);
      const begun: OpenRow = { place: this.#rows.length, row, nodes: [node], copies: 1, lastMs: row.atMs };
      this.#open.set(key, begun);
      this.#rows.push(begun);
    }
  }

  /** A key that is equal for events that may share a row; null: this event needs a separate row. */
  #keyOf(event: RecordedEvent, row: DiagramRow): string | null {
    if (event.kind === 'durable') return `disk ${recordsWords(event.records, this.#names)}`;
    if (row.kind === 'marks') return null;
    const what = isMessage(event) ? `${lossOf(event)} ${messageWords(event.message, this.#names)}` : row.words;
    return `${event.kind} ${row.from} ${what}`;
  }

  /** Records that the next row involves these nodes. */
  #touch(nodes: readonly number[]): void {
    for (const node of nodes) this.#last.set(node, this.#rows.length);
  }

  #forget(node: number): void {
    for (const [key, { row, nodes }] of this.#open)
      if (nodes.includes(node) || (row.kind === 'arrow' && row.from === node)) this.#open.delete(key);
  }
}

function closed({ row, nodes, copies, lastMs }: OpenRow, names: readonly string[]): DiagramRow {
  const [first = clientsColumn] = nodes;
  if (row.kind === 'marks') {
    const words = row.words.slice((names[first] ?? '').length);
    return { ...row, at: nodes, words: `${nodes.map((node) => names[node]).join(', ')}${words}` };
  }
  const repeated = copies > nodes.length ? ` (${copies} times, until ${timeText(lastMs)})` : '';
  return { ...row, to: nodes, words: `${row.words}${repeated}` };
}
