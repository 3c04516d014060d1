import type { Clock, StatusReport } from '#interfaces';
import { waitOnClock } from './wait-on-clock.ts';

const leaderTimeoutMs = 3_000;

/** The node that leads. Null: none does in time, or the system does not report it. */
export async function leaderAmong<Node extends Readonly<{ status(): Promise<StatusReport | null> }>>(
  nodes: readonly Node[],
  clock: Clock,
  signal: AbortSignal,
): Promise<Node | null> {
  let reports: readonly (StatusReport | null)[] = [];
  const isSettled = async (): Promise<boolean> => {
    reports = await Promise.all(nodes.map((node) => node.status()));
    return reports.every((report) => report === null) || reports.some((report) => report?.leads);
  };
  await waitOnClock(clock, isSettled, { timeoutMs: leaderTimeoutMs, everyMs: 100, signal });
  return nodes.find((_, place) => reports[place]?.leads) ?? null;
}
