import { checkHistory, type HistoryQuestion } from '../check-history.ts';
import type { Op, OpType } from '../history/op.ts';
import { pairOps } from '../history/pair-ops.ts';
import { anomalySentence } from '../naming/anomaly-sentence.ts';

const outcomes: Readonly<Record<string, OpType>> = { ok: 'ok', final: 'ok', fail: 'fail', info: 'info' };

/**
 * The sentence that names the anomaly of a history on the key `x`. Operations are `PROCESS OUTCOME F VALUE`; the outcome `final` is a
 * final read. `;` separates successive operations, and `&` concurrent ones. Events are 100 ms apart. A fifth word is the
 * request, if it does not follow from the value.
 */
export function sentenceOf(history: string, question: HistoryQuestion): string | null {
  const ops = history
    .split(';')
    .flatMap((group) => {
      const pairs = group.split('&').map(eventsOf);
      return [...pairs.map(([invocation]) => invocation), ...pairs.map(([, completion]) => completion)];
    })
    .map((event, index) => ({ ...event, index, timeNs: index * 1e8 }));
  return anomalySentence(pairOps(ops), checkHistory(ops, { ...question, explain: true }));
}

type Event = Omit<Op, 'index' | 'timeNs'>;

function eventsOf(text: string): readonly [invocation: Event, completion: Event] {
  const [process = '', outcome = '', f = '', json = 'null', request] = text.trim().split(' ');
  const type = outcomes[outcome];
  if (type === undefined) throw new Error(`"${outcome}" is not an outcome`);
  const value: unknown = JSON.parse(json);
  const event = {
    process: Number(process),
    f,
    node: `n${process}`,
    ...(f !== 'txn' && { key: 'x' }),
    ...(outcome === 'final' && { final: true }),
  };
  return [
    { ...event, type: 'invoke', value: request === undefined ? requestOf(f, value) : JSON.parse(request) },
    { ...event, type, value },
  ];
}

function requestOf(f: string, value: unknown): unknown {
  if (f === 'txn' && Array.isArray(value))
    return value.map((micro: unknown[]) => (micro[0] === 'r' ? micro.with(2, null) : micro));
  return ['write', 'cas', 'add', 'enqueue', 'push'].includes(f) ? value : null;
}
