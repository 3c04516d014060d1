import type { ChangedPlace } from './changed-lines.ts';

/** A place in a changed function that a node has reached, at a time of the history. `hasLines`: the changed lines of that function are known. */
export type ChangeHit = Omit<ChangedPlace, 'address'> & Readonly<{ name: string; atNs: number; hasLines: boolean }>;

/**
 * The changed code that a node has run last before `beforeNs`. Code that ran since its last input comes first. Among that, a changed line
 * comes before a changed function of which only other lines have run. Null: there is none.
 */
export function lastChange(
  hits: readonly ChangeHit[],
  { inputNs, beforeNs }: Readonly<{ inputNs: number; beforeNs: number }>,
): ChangeHit | null {
  const earlier = hits.filter(({ atNs }) => atNs < beforeNs);
  const recent = earlier.filter(({ atNs }) => atNs >= inputNs);
  const among = recent.length > 0 ? recent : earlier;
  return among.findLast(({ is, hasLines }) => is !== 'function' || !hasLines) ?? among.at(-1) ?? null;
}
