import { expect, test } from 'vitest';
import type { HistoryVerdict, Op } from '#checker';
import { invariant, isObject, seededRng } from '#foundation';
import { kafka } from './kafka.ts';
import { log } from './log.ts';
import type { Workload } from './workload.ts';

/** The offsets that a node returns; null: it fails. */
type Replicas = Readonly<Record<string, readonly number[] | null>>;

/** Three messages are sent. Then the log is read to its end through each node, two messages at a time, for at most 30 s. */
function verdictOf({ ending, check }: Workload, replicas: Replicas): Promise<HistoryVerdict> {
  invariant(ending !== undefined && typeof check === 'function', 'it is a workload of logs');
  const ops: Op[] = [];
  let nowNs = 0;
  const context = (): Parameters<typeof ending.next>[0] => ({ nowNs, free: [0], rng: seededRng(1) });
  let generator = ending;
  const perform = (op: Pick<Op, 'f' | 'value' | 'node' | 'final'>, result: unknown): void => {
    for (const type of ['invoke', result === null ? 'fail' : 'ok'] as const) {
      const value = type === 'ok' ? result : op.value;
      const event = { ...op, key: 'log0', process: 0, type, value, index: ops.length, timeNs: nowNs };
      ops.push(event);
      generator = generator.update(event, context()).update(event, context());
    }
  };
  const page = (offsets: readonly number[] | null, from: number): unknown =>
    offsets
      ?.filter((offset) => offset >= from)
      .slice(0, 2)
      .map((offset) => [offset, 10 * offset]) ?? null;
  for (const offset of [1, 2, 3]) perform({ f: 'send', value: 10 * offset, node: 'n1' }, offset);
  for (const [node, offsets] of Object.entries(replicas))
    perform({ f: 'poll', value: { from: 0 }, node, final: true }, page(offsets ?? [1], 0));
  for (let next = generator.next(context()); next.kind !== 'done' && nowNs < 30e9; next = generator.next(context())) {
    if (next.kind === 'pending') nowNs = next.untilNs ?? Infinity;
    else {
      const { f, value, node = '' } = next.op;
      perform({ f, value, node }, page(replicas[node] ?? null, Number(isObject(value) && value['from'])));
    }
  }
  return check(ops, { timeLimitMs: 60_000, signal: new AbortController().signal });
}

const all = [1, 2, 3];

test.each<readonly [string, Replicas, string, string]>([
  ['every node has all', { n1: all, n2: all }, 'valid', 'valid'],
  ['a node stays behind', { n1: all, n2: [1, 2] }, 'lost', 'valid'],
  ['a node lacks the start', { n1: all, n2: [2, 3] }, 'skipped', 'valid'],
  ['a node lacks the middle', { n1: all, n2: [1, 3] }, 'skipped', 'skipped'],
  ['a node stops answering', { n1: all, n2: null }, 'unknown', 'valid'],
  ['no node has the last message', { n1: [1, 2], n2: [1, 2] }, 'unseen', 'unseen'],
  ['all nodes stop answering', { n1: null, n2: null }, 'unknown', 'unknown'],
])('final polls when %s', async (_what, replicas, ...expected) => {
  const verdicts = [await verdictOf(log, replicas), await verdictOf(kafka, replicas)];
  expect(verdicts.map(({ kind, code }) => code ?? kind)).toEqual(expected);
});
