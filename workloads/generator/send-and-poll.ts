import { highestOffset, laterOffset, type Offset, type Op, offsetAfter, pollAnswer } from '#checker';
import type { Generator, PlannedOp } from '#interfaces';
import { type ObjectOptions, onObjects } from './on-objects.ts';

/** `positions`: the offset from which each process continues. `received`: the highest one that a poll has returned. */
type Consumers = Readonly<{ positions: ReadonlyMap<number, Offset>; received: Offset | null }>;

const kinds = ['send', 'send', 'send', 'send', 'poll', 'poll', 'poll', 'poll', 'commit', 'committed'];

/**
 * Sends unique values to a few logs at a time. Each process polls a log from where it left off, and a new process from the start. Commits
 * name the highest offset that any client has received, so they only grow. Never ends.
 */
export function sendAndPoll(options: Omit<ObjectOptions, 'type'> & Readonly<{ hasCommits: boolean }>): Generator {
  const drawn = options.hasCommits ? kinds : kinds.filter((f) => !f.startsWith('commit'));
  const ops = onObjects({ ...options, type: 'log' }, (number, rng) => {
    const f = number === 0 ? 'send' : rng.pick(drawn);
    return { f, value: f === 'send' ? number + 1 : null };
  });
  return withOffsets(ops, new Map(), 4 * options.inUse);
}

/** `logs`: at most `logsMax`, the one that was polled longest ago first. */
function withOffsets(ops: Generator, logs: ReadonlyMap<Op['key'], Consumers>, logsMax: number): Generator {
  return {
    next(context) {
      const next = ops.next(context);
      if (next.kind === 'done') return next;
      const generator = withOffsets(next.generator, logs, logsMax);
      return next.kind === 'op'
        ? { kind: 'op', op: completed(next.op, logs.get(next.op.key)), generator }
        : { ...next, generator };
    },
    update(event, context) {
      const { key } = event;
      const consumers = consumersAfter(event, logs.get(key));
      const others = consumers === null ? [] : [...logs].filter(([each]) => each !== key).slice(1 - logsMax);
      return withOffsets(
        ops.update(event, context),
        consumers === null ? logs : new Map(others).set(key, consumers),
        logsMax,
      );
    },
  };
}

/** A commit becomes a poll until something was received. */
function completed(op: PlannedOp, consumers: Consumers | undefined): PlannedOp {
  const received = consumers?.received ?? null;
  if (op.f === 'commit' && received !== null) return { ...op, value: received };
  if (op.f !== 'commit' && op.f !== 'poll') return op;
  return { ...op, f: 'poll', value: { from: consumers?.positions.get(op.process) ?? 0 } };
}

/** Null: the event changes nothing. */
function consumersAfter({ f, type, process, value }: Op, before: Consumers | undefined): Consumers | null {
  const answer = f === 'poll' && type === 'ok' ? pollAnswer(value) : null;
  const from = answer === null ? null : offsetAfter(answer);
  if (answer === null || from === null || process === 'nemesis') return null;
  const { positions, received = null } = before ?? {};
  const highest = highestOffset(answer.messages);
  return {
    positions: new Map(positions).set(process, laterOffset(positions?.get(process) ?? null, from)),
    received: highest === null ? received : laterOffset(received, highest),
  };
}
