import type { StatusReport } from '#interfaces';

/** The first and the last time at which a leader was seen, in milliseconds since the run began. */
export type LeaderSpan = Readonly<{ node: string; text: string; startMs: number; endMs: number }>;

/** Tracks the leaders over time, from the nodes' reports. */
export class LeaderSpans {
  readonly #spans: LeaderSpan[] = [];
  #last: string | null = null;

  get all(): readonly LeaderSpan[] {
    return this.#spans;
  }

  take(reports: readonly StatusReport[], atMs: number): void {
    const text = leaderText(reports);
    const node = leaderIn(reports)?.node;
    if (text !== null && node !== undefined) {
      const continued = text === this.#last ? this.#spans.pop() : undefined;
      this.#spans.push({ node, text, startMs: continued?.startMs ?? atMs, endMs: atMs });
    }
    this.#last = text;
  }
}

/** For example `n2 in fast round 3`; null: there is no leader. Leaders of lower rounds are stale and are ignored. */
function leaderText(reports: readonly StatusReport[]): string | null {
  const first = leaderIn(reports);
  if (first === undefined) return null;
  return first.roundText === undefined ? first.node : `${first.node} in ${first.roundText}`;
}

/** The leader in the highest round; undefined: there is none. */
export function leaderIn(reports: readonly StatusReport[]): StatusReport | undefined {
  return reports
    .filter(({ leads }) => leads)
    .toSorted((one, other) => (other.round?.number ?? 0) - (one.round?.number ?? 0))[0];
}
