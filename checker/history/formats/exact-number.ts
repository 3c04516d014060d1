/**
 * Parses a decimal such as `-12.5e3` if a double holds it exactly: integers up to 2^53 - 1, and fractions that print
 * back with the same digits. Larger integers become bigint. Returns null if the number would be rounded.
 */
export function exactNumber(text: string): number | bigint | null {
  const value = Number(text);
  if (Number.isSafeInteger(value)) return isWhole(text) || digitsOf(text) === digitsOf(String(value)) ? value : null;
  if (/^[+-]?\d+$/.test(text)) return BigInt(text.replace(/^\+/, ''));
  if (!Number.isFinite(value) || Number.isInteger(value)) return null;
  return digitsOf(text) === digitsOf(String(value)) ? value : null;
}

function isWhole(text: string): boolean {
  return /^[+-]?\d+$/.test(text);
}

/** The significant digits: the mantissa without leading and trailing zeros. */
function digitsOf(text: string): string {
  const [mantissa = ''] = text.split(/[eE]/);
  return mantissa.replaceAll(/[^\d]/g, '').replaceAll(/^0+|0+$/g, '');
}
