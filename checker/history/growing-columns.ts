import type { ColumnMemory } from './column-memory.ts';

type Column = Int32Array | Uint8Array | Float64Array;

/** The room of a column that is full. Doubling keeps the cost per entry constant, and the system provides no memory for unused room. */
export function moreRoom(room: number): number {
  return Math.max(2 * room, 1024);
}

/** A copy of a column with room for more entries, which are 0. @throws HistoryError HISTORY_TOO_LARGE */
export function grown<Kind extends Column>(
  full: Kind,
  kind: new (room: number) => Kind,
  room: number,
  memory: ColumnMemory,
): Kind {
  memory.take(room * full.BYTES_PER_ELEMENT);
  const entries = new kind(room);
  entries.set(full);
  memory.release(full.byteLength);
  return entries;
}
