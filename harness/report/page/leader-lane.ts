import type { LeaderSpan } from '#harness/stored';

/** `isGap`: no leader was seen in this time. */
export type LeaderPart = Omit<LeaderSpan, 'node'> & Readonly<{ isGap?: true }>;

/** Covers the run from 0 to `endMs`. The leader is sampled, so the time between two spans says only what was seen before and after. */
export function leaderLane(leaders: readonly LeaderSpan[], endMs: number): readonly LeaderPart[] {
  const last = leaders.at(-1);
  if (last === undefined) return [];
  const gap = (text: string, startMs: number, untilMs: number): readonly LeaderPart[] =>
    untilMs > startMs ? [{ text, startMs, endMs: untilMs, isGap: true }] : [];
  return [
    ...leaders.flatMap((span, at) => {
      const before = leaders[at - 1];
      const text = before === undefined ? 'not known' : `not known (before: ${before.text}, after: ${span.text})`;
      return [...gap(text, before?.endMs ?? 0, span.startMs), span];
    }),
    ...gap(`not known (before: ${last.text})`, last.endMs, endMs),
  ];
}
