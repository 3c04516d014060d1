import type { ChangedPlace } from './changed-lines.ts';

/** A place in a changed function that a node has reached, at a time of the history. `hasLines`: the changed lines of that function are known. */
export type ChangeHit = Omit<ChangedPlace, 'address'> & Readonly<{ name: string; atNs: number; hasLines: boolean }>;

/** The last of `hits` in this time. A changed line comes before a changed function of which only other lines have run. Null: there is none. */
export function lastChange(
  hits: readonly ChangeHit[],
  { fromNs, beforeNs }: Readonly<{ fromNs: number; beforeNs: number }>,
): ChangeHit | null {
  const among = hits.filter(({ atNs }) => atNs >= fromNs && atNs < beforeNs);
  return among.findLast(({ is, hasLines }) => is !== 'function' || !hasLines) ?? among.at(-1) ?? null;
}
