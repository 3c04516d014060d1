import type { Entry, Value } from './value.ts';

/** The least room of a field, and of one of several messages. */
const roomMin = { field: 28, message: 70 } as const;
/** A shorter part of a map or list says nothing. */
const partMin = 36;
const moreLength = ' … 99 more'.length;
const lineLength = 140;
/** Each level of a value asks for the text of all below it. */
const flatTexts = new WeakMap<object, string>();

/** The values in one line of about `room` characters. It shortens the longest fields first, so that the short ones stay. */
export function valuesLine(values: readonly Value[], room: number): string {
  const entries = values.map((value): Entry => [null, value]);
  return fitted(entries, room, roomMin.message);
}

/** The values in indented lines. Neighbours share a line if they fit. */
export function valuesLines(values: readonly Value[]): Generator<string> {
  return entryLines(
    values.map((value): Entry => [null, value]),
    '',
  );
}

function* entryLines(entries: readonly Entry[], indent: string): Generator<string> {
  let line = '';
  for (const entry of entries) {
    const [name, value] = entry;
    const flat = flatEntry(entry);
    if (line !== '' && line.length + flat.length >= lineLength) {
      yield line;
      line = '';
    }
    if (typeof value === 'string' || indent.length + flat.length <= lineLength) {
      line += `${line === '' ? indent : ' '}${flat}`;
      continue;
    }
    yield `${indent}${named(name, value.isList ? '[' : '{')}`;
    yield* entryLines(value.entries, `${indent}  `);
    line = `${indent}${value.isList ? ']' : '}'}`;
  }
  if (line !== '') yield line;
}

function fitted(entries: readonly Entry[], room: number, shareMin: number): string {
  const lengths = entries.slice(0, room).map((entry) => flatEntry(entry).length);
  const fits = (most: number): boolean => lengths.reduce((sum, one) => sum + Math.min(one, most) + 1, -1) <= room;
  let share = room;
  while (share > shareMin && !fits(share)) share -= 2;
  const isCut = !fits(share);
  let line = '';
  for (const [place, entry] of entries.entries()) {
    const text = shortEntry(entry, share);
    const reserved = isCut && place < entries.length - 1 ? moreLength : 0;
    if (place > 0 && line.length + text.length + reserved >= room) return `${line} … ${entries.length - place} more`;
    line += place === 0 ? text : ` ${text}`;
  }
  return line;
}

function shortEntry(entry: Entry, room: number): string {
  const [name, value] = entry;
  const flat = flatEntry(entry);
  if (flat.length <= room) return flat;
  const left = room - named(name, '').length - 2;
  if (typeof value === 'string' || left < 0) return `${flat.slice(0, Math.max(0, room - 1))}…`;
  const count = value.isList ? `${value.entries.length} item${value.entries.length === 1 ? '' : 's'}` : '…';
  const inner = left < partMin ? count : fitted(value.entries, left, value.isList ? left - moreLength : roomMin.field);
  return named(name, bracketed(value.isList, inner));
}

function flatEntry([name, value]: Entry): string {
  if (typeof value === 'string') return named(name, value);
  const flat = flatTexts.get(value) ?? bracketed(value.isList, value.entries.map(flatEntry).join(' '));
  flatTexts.set(value, flat);
  return named(name, flat);
}

function named(name: string | null, text: string): string {
  return name === null ? text : `${name}:${text}`;
}

function bracketed(isList: boolean, text: string): string {
  return isList ? `[${text}]` : `{${text}}`;
}
