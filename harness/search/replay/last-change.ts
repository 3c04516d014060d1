import type { ChangeHit } from '#harness/coverage';

/** The last of `hits` in this time. A changed line comes before a changed function of which only other lines have run. Null: there is none. */
export function lastChange(
  hits: readonly ChangeHit[],
  { fromNs, beforeNs }: Readonly<{ fromNs: number; beforeNs: number }>,
): ChangeHit | null {
  const among = hits.filter(({ atNs }) => atNs >= fromNs && atNs < beforeNs);
  return among.findLast(({ is, hasLines }) => is !== 'function' || !hasLines) ?? among.at(-1) ?? null;
}
