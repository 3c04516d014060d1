import { endings, type OperationTable } from './history/operation-table.ts';

const ok = endings.indexOf('ok');

/**
 * A hint for a history in which a value was written as a number and read as a string, or vice versa. A checker treats
 * these as different values, but the cause is usually the client, not the system. Returns null if there is no such
 * value. Linear.
 */
export function mixedTypeHint({ size, type, input, output, values }: OperationTable): string | null {
  if (!values.some(hasNumberAsText)) return null;
  const asked = new Set<unknown>();
  for (let row = 0; row < size; row += 1) addScalars(values[input[row] ?? -1], asked);
  for (let row = 0; row < size; row += 1) {
    if (type[row] !== ok) continue;
    const answered = new Set<unknown>();
    addScalars(values[output[row] ?? -1], answered);
    for (const value of answered) {
      const other = otherType(value);
      if (other === null || asked.has(value) || !asked.has(other)) continue;
      const [text, number] = typeof value === 'string' ? [value, other] : [other, value];
      const [written, read] = typeof value === 'string' ? ['number', 'string'] : ['string', 'number'];
      return `Strings and numbers are different values: ${String(number)} was written as a ${written} and read as a ${read} (the string is ${JSON.stringify(text)}). If the client converts values, record them in one type.`;
    }
  }
  return null;
}

function hasNumberAsText(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return typeof value === 'string' && otherType(value) !== null;
  return (Array.isArray(value) ? value : Object.values(value)).some(hasNumberAsText);
}

function addScalars(value: unknown, scalars: Set<unknown>): void {
  if (typeof value === 'object' && value !== null) for (const part of Object.values(value)) addScalars(part, scalars);
  else scalars.add(value);
}

/** Converts a numeric string to a number and a number to a string; null for anything else. */
function otherType(value: unknown): number | string | null {
  if (typeof value === 'number') return String(value);
  if (typeof value !== 'string' || value === '') return null;
  const number = Number(value);
  return String(number) === value ? number : null;
}
