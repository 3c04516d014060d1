import type { Op } from '#checker';
import type { Generator } from '#interfaces';
import type { Intent } from './intent.ts';

/**
 * `pauseMs`: the time after a failure before the next attempt. `backsOff`: a node that only fails gets fewer and fewer of them.
 * `isFree`: whether an answer uses up no attempt.
 */
export type Retries = Readonly<{ pauseMs?: number; backsOff?: boolean; isFree?: ((event: Op) => boolean) | undefined }>;

/** The time between two repeated attempts at a node, as a share of the time for which it has failed. */
const backOff = { share: 1 / 4, maxMs: 500 } as const;

/**
 * Repeats each intent until it ends in `ok`, at most `attemptsMax` times. Failed ones go to the end of the queue.
 * `isLast` decides whether an `ok` finishes the intent (default: the first `ok` does).
 */
export function untilOk(
  attemptsMax: number,
  intents: readonly Intent[],
  isLast: (event: Op) => boolean = () => true,
  { pauseMs = 0, backsOff = false, isFree }: Retries = {},
): Generator {
  return untilOkWith({
    isLast,
    pauseMs,
    backsOff,
    isFree,
    waiting: intents.map((intent) => ({ intent, attemptsLeft: attemptsMax, dueNs: 0 })),
    running: new Map(),
    streaks: new Map(),
  });
}

/** `dueNs` 0: it does not follow a failure. */
type Task = Readonly<{ intent: Intent; attemptsLeft: number; dueNs: number }>;
/** The failures of a node since its last success. */
type Streak = Readonly<{ sinceNs: number; dueNs: number }>;
type Progress = Required<Retries> &
  Readonly<{
    isLast: (event: Op) => boolean;
    waiting: readonly Task[];
    running: ReadonlyMap<number, Task>;
    streaks: ReadonlyMap<string | undefined, Streak>;
  }>;

function untilOkWith(progress: Progress): Generator {
  const { isLast, isFree, pauseMs, backsOff, waiting, running, streaks } = progress;
  const dueNsOf = ({ dueNs, intent }: Task): number => dueNs && Math.max(dueNs, streaks.get(intent.node)?.dueNs ?? 0);
  const generator: Generator = {
    next({ nowNs, free, rng }) {
      if (waiting.length === 0 && running.size === 0) return { kind: 'done' };
      if (waiting.length === 0 || free.length === 0) return { kind: 'pending', untilNs: null, generator };
      const inTurn = backsOff ? waiting : waiting.slice(0, 1);
      const task = inTurn.find((one) => dueNsOf(one) <= nowNs);
      if (task === undefined) return { kind: 'pending', untilNs: Math.min(...inTurn.map(dueNsOf)), generator };
      const op = { ...task.intent, process: rng.pick(free), atNs: nowNs };
      const begun = { ...task, attemptsLeft: task.attemptsLeft - 1 };
      const streak = streaks.get(op.node);
      return {
        kind: 'op',
        op,
        generator: untilOkWith({
          ...progress,
          waiting: waiting.toSpliced(waiting.indexOf(task), 1),
          running: new Map(running).set(op.process, begun),
          streaks: streak === undefined ? streaks : new Map(streaks).set(op.node, afterAttempt(streak, nowNs)),
        }),
      };
    },
    update(event) {
      if (event.process === 'nemesis' || event.type === 'invoke') return generator;
      const task = running.get(event.process);
      if (task === undefined) return generator;
      const stillRunning = new Map(running);
      stillRunning.delete(event.process);
      const { node } = task.intent;
      const nextStreaks = new Map(streaks);
      if (event.type === 'ok') nextStreaks.delete(node);
      else if (backsOff && !streaks.has(node)) nextStreaks.set(node, { sinceNs: event.timeNs, dueNs: 0 });
      const attemptsLeft = task.attemptsLeft + (isFree?.(event) === true ? 1 : 0);
      const again = !(event.type === 'ok' && isLast(event)) && attemptsLeft > 0;
      const dueNs = event.type === 'ok' || pauseMs === 0 ? 0 : event.timeNs + pauseMs * 1e6;
      return untilOkWith({
        ...progress,
        waiting: again ? [...waiting, { ...task, attemptsLeft, dueNs }] : waiting,
        running: stillRunning,
        streaks: nextStreaks,
      });
    },
  };
  return generator;
}

function afterAttempt({ sinceNs }: Streak, nowNs: number): Streak {
  return { sinceNs, dueNs: nowNs + Math.min(backOff.maxMs * 1e6, (nowNs - sinceNs) * backOff.share) };
}
