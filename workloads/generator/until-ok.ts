import type { Op } from '#checker';
import type { Generator } from '#interfaces';
import type { Intent } from './intent.ts';

/**
 * Repeats each intent until it ends in `ok`, at most `attemptsMax` times. Failed ones go to the end of the queue.
 * `isLast` decides whether an `ok` finishes the intent (default: the first `ok` does). `pauseMs`: the time after a failure before
 * the next attempt.
 */
export function untilOk(
  attemptsMax: number,
  intents: readonly Intent[],
  isLast: (event: Op) => boolean = () => true,
  pauseMs = 0,
): Generator {
  return untilOkWith({
    isLast,
    pauseMs,
    waiting: intents.map((intent) => ({ intent, attemptsLeft: attemptsMax, dueNs: 0 })),
    running: new Map(),
  });
}

type Task = Readonly<{ intent: Intent; attemptsLeft: number; dueNs: number }>;
type Progress = Readonly<{
  isLast: (event: Op) => boolean;
  pauseMs: number;
  waiting: readonly Task[];
  running: ReadonlyMap<number, Task>;
}>;

function untilOkWith(progress: Progress): Generator {
  const { isLast, pauseMs, waiting, running } = progress;
  const generator: Generator = {
    next(context) {
      const [task, ...rest] = waiting;
      if (task === undefined)
        return running.size === 0 ? { kind: 'done' } : { kind: 'pending', untilNs: null, generator };
      if (context.free.length === 0) return { kind: 'pending', untilNs: null, generator };
      if (task.dueNs > context.nowNs) return { kind: 'pending', untilNs: task.dueNs, generator };
      const op = { ...task.intent, process: context.rng.pick(context.free), atNs: context.nowNs };
      const begun = { ...task, attemptsLeft: task.attemptsLeft - 1 };
      return {
        kind: 'op',
        op,
        generator: untilOkWith({ ...progress, waiting: rest, running: new Map(running).set(op.process, begun) }),
      };
    },
    update(event) {
      if (event.process === 'nemesis' || event.type === 'invoke') return generator;
      const task = running.get(event.process);
      if (task === undefined) return generator;
      const stillRunning = new Map(running);
      stillRunning.delete(event.process);
      const again = !(event.type === 'ok' && isLast(event)) && task.attemptsLeft > 0;
      const dueNs = event.type === 'ok' || pauseMs === 0 ? 0 : event.timeNs + pauseMs * 1e6;
      return untilOkWith({
        ...progress,
        waiting: again ? [...waiting, { ...task, dueNs }] : waiting,
        running: stillRunning,
      });
    },
  };
  return generator;
}
