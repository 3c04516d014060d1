import { type Call, callOf } from './calls.ts';
import { type Asked, type NodeTraffic, type SeenTraffic, slotMs } from './seen-traffic.ts';

/** The traffic of one process, and how far its clock is ahead of the run's time. */
export type TimedLife = Readonly<{ node: string; life: SeenTraffic; aheadMs: number }>;

const commandsMin = 5;

/**
 * Adds the difference between the clocks. For a process it follows from the commands: none arrives before its operation
 * begins, and the fastest one needs less than a millisecond. Incarnations with too few commands are left out.
 */
export function timedLives(nodes: readonly NodeTraffic[], calls: ReadonlyMap<string, Call>): readonly TimedLife[] {
  return nodes.flatMap(({ node, clock, lives }) =>
    lives.flatMap((life): readonly TimedLife[] => {
      if (clock === 'run') return [{ node, life, aheadMs: 0 }];
      const differences = [...life.asked].flatMap(({ atMs, value }) => {
        const call = callOf(value, calls);
        return call === undefined ? [] : [atMs - call.invoke.timeNs / 1e6];
      });
      if (differences.length < commandsMin) return [];
      return [{ node, life, aheadMs: differences.reduce((least, difference) => Math.min(least, difference)) }];
    }),
  );
}

/**
 * The same traffic with commands and answers in the time of the run. If the difference between the clocks is unknown, their times cannot
 * contradict the history.
 */
export function inRunTime(nodes: readonly NodeTraffic[], timed: readonly TimedLife[]): readonly NodeTraffic[] {
  return nodes.map((node) => ({
    ...node,
    lives: node.lives.map((life) => {
      const aheadMs = timed.find((each) => each.life === life)?.aheadMs;
      if (aheadMs === 0) return life;
      const moved = <Seen extends Asked>(seen: Seen, unknownMs: number): Seen => ({
        ...seen,
        atMs: aheadMs === undefined ? unknownMs : seen.atMs - aheadMs,
      });
      return {
        ...life,
        asked: Array.from(life.asked, (asked) => moved(asked, Number.POSITIVE_INFINITY)),
        answered: life.answered && Array.from(life.answered, (answer) => moved(answer, Number.NEGATIVE_INFINITY)),
      };
    }),
  }));
}

/** The number of `slots` that lie between two times of the run. */
export function slotsBetween(
  slots: readonly number[],
  aheadMs: number,
  { fromMs, toMs }: Readonly<{ fromMs: number; toMs: number }>,
): number {
  return slots.filter((slot) => slot * slotMs >= fromMs + aheadMs && (slot + 1) * slotMs <= toMs + aheadMs).length;
}
