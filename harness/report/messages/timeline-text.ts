import { counted } from '#foundation';
import type { Row } from './timeline.ts';

/** The lines of `messages.txt`. Those of the violation begin with `!`. */
export function* timelineLines(rows: readonly Row[]): Generator<string> {
  const width = rows.reduce((most, row) => Math.max(most, placeOf(row).length), 0);
  let folded = 0;
  for (const row of rows) {
    const { atMs, kind, text, endMs = null, fate, isBlamed } = row;
    if (kind === 'heartbeat') folded += 1;
    if (kind === 'heartbeat' || kind === 'routine') continue;
    if (folded > 0) yield `${' '.repeat(width + 14)}(${counted(folded, 'heartbeat')})\n`;
    folded = 0;
    const notes = [
      ...(endMs === null ? [] : [`${(endMs - atMs).toFixed(1)} ms`]),
      ...(fate === undefined ? [] : [fate]),
    ];
    const second = (atMs / 1000).toFixed(4).padStart(9);
    yield `${isBlamed ? '!' : ' '}${second}  ${placeOf(row).padEnd(width)}  ${text}${notes.length === 0 ? '' : `  [${notes.join(', ')}]`}\n`;
  }
}

function placeOf({ lane, to }: Row): string {
  return to === undefined ? (lane ?? '==') : `${lane} → ${to}`;
}
