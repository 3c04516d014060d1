/** The place of a message in its log: a whole number, or digits with hyphens such as the `1700000000000-3` of a Redis stream. */
export type Offset = number | string;

const digits = /^\d+(?:-\d+)*$/;

/** The one spelling of an offset: `"12"` is 12. Null: the value is no offset. */
export function offsetOf(value: unknown): Offset | null {
  if (typeof value === 'number') return Number.isSafeInteger(value) ? value : null;
  if (typeof value !== 'string' || !digits.test(value)) return null;
  return Number.isSafeInteger(Number(value)) ? Number(value) : value.replaceAll(/\b0+(?=\d)/g, '');
}

/** Negative if `one` comes first. Parts between hyphens are compared as numbers, from the left. */
export function compareOffsets(one: Offset, other: Offset): number {
  if (typeof one === 'number' && typeof other === 'number') return one - other;
  if (typeof one === 'number' && one < 0) return -1;
  if (typeof other === 'number' && other < 0) return 1;
  const [parts, others] = [String(one).split('-'), String(other).split('-')];
  for (const [place, part] of parts.entries()) {
    const against = others[place] ?? '';
    if (part !== against) return part.length - against.length || (part < against ? -1 : 1);
  }
  return parts.length - others.length;
}

/** The smallest offset of the same form that is greater. */
export function nextOffset(offset: Offset): Offset {
  return typeof offset === 'number' ? offset + 1 : offset.replace(/\d+$/, (last) => String(BigInt(last) + 1n));
}

/** The greater of two offsets; null stands for none. */
export function laterOffset(one: Offset | null, other: Offset): Offset {
  return one !== null && compareOffsets(one, other) > 0 ? one : other;
}
