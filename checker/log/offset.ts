/**
 * The place of a message in its log: a whole number, or a text of digits and hyphens such as `000042` or the `1700000000000-3` of a Redis
 * stream. A text keeps its spelling, because it goes back to the server. So compare offsets with `compareOffsets`, never with `===`.
 */
export type Offset = number | string;

const digits = /^\d+(?:-\d+)*$/;

/** Null: the value is no offset. */
export function offsetOf(value: unknown): Offset | null {
  if (typeof value === 'number') return Number.isSafeInteger(value) ? value : null;
  return typeof value === 'string' && digits.test(value) ? value : null;
}

/** A key for maps that is the same for all spellings of an offset: `"012"` is 12. */
export function offsetKey(offset: Offset): Offset {
  if (typeof offset === 'number') return offset;
  return Number.isSafeInteger(Number(offset)) ? Number(offset) : offset.replaceAll(/\b0+(?=\d)/g, '');
}

/** Negative if `one` comes first. Parts between hyphens are compared as numbers, from the left. */
export function compareOffsets(one: Offset, other: Offset): number {
  if (typeof one === 'number' && typeof other === 'number') return one - other;
  if (typeof one === 'number' && one < 0) return -1;
  if (typeof other === 'number' && other < 0) return 1;
  const [parts, others] = [String(offsetKey(one)).split('-'), String(offsetKey(other)).split('-')];
  for (const [place, part] of parts.entries()) {
    const against = others[place] ?? '';
    if (part !== against) return part.length - against.length || (part < against ? -1 : 1);
  }
  return parts.length - others.length;
}

/** The smallest offset of the same form that is greater: `"0010"` follows `"0009"`. */
export function nextOffset(offset: Offset): Offset {
  if (typeof offset === 'number') return offset + 1;
  return offset.replace(/\d+$/, (last) => String(BigInt(last) + 1n).padStart(last.length, '0'));
}

/** The greater of two offsets; null stands for none. */
export function laterOffset(one: Offset | null, other: Offset): Offset {
  return one !== null && compareOffsets(one, other) > 0 ? one : other;
}
