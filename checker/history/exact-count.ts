/** A whole number from 0. From 2^53 on it is its digits, because a double would round it. */
export type ExactCount = number | string;

/** The whole number from 0 that a value is, or that its digits spell; null: there is none, or it may have been rounded. */
export function exactCount(value: unknown): ExactCount | null {
  if (typeof value === 'number') return Number.isSafeInteger(value) && value >= 0 ? value : null;
  if ((typeof value !== 'string' && typeof value !== 'bigint') || !/^\d+$/.test(String(value))) return null;
  return Number.isSafeInteger(Number(value)) ? Number(value) : String(BigInt(value));
}

/** Like `exactCount`, but a text stays that text: `"007"`. Only `compareCounts` can compare such counts. */
export function countAsGiven(value: unknown): ExactCount | null {
  const count = exactCount(value);
  return count !== null && typeof value === 'string' ? value : count;
}

/** Negative if `one` is lower, 0 if both are equal. */
export function compareCounts(one: ExactCount, other: ExactCount): number {
  return typeof one === 'number' && typeof other === 'number' ? one - other : Number(BigInt(one) - BigInt(other));
}
