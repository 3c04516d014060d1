import { type Op, pairOps } from '#checker';
import { isObject } from '#foundation';

/** A history that contradicts what the system has done. `name` is that of its files, and `words` describe it. */
export type SabotagedHistory = Readonly<{ name: string; words: string; ops: readonly Op[] }>;

type Pair = readonly [invocation: Op, completion: Op];

/**
 * Wrong copies of a history, with which a check should fail. The system stays untouched: for a check, a store that has forgotten most of
 * its writes looks like a history with many more. Pure.
 */
export function sabotagedHistories(ops: readonly Op[], isWrite: (op: Op) => boolean): readonly SabotagedHistory[] {
  const writes = pairOps(ops.map((op, index) => ({ ...op, index }))).flatMap(({ invokeIndex, completeIndex }) => {
    const [invocation, completion] = [ops[invokeIndex], ops[completeIndex ?? -1]];
    return invocation && completion?.type === 'ok' && isWrite(invocation) ? [[invocation, completion] as const] : [];
  });
  // Most writes stay, because even a blind check may refuse a history with too few.
  const acknowledged = new Set(writes.slice(-Math.ceil(writes.length / 4)).flat());
  // The operations of a run draw no larger number than their count.
  const offset = 10 ** String(ops.length).length;
  const renumbered = (op: Op): Op => ({
    ...op,
    value: shifted(op.value, offset),
    ...(op.key !== undefined && { key: typeof op.key === 'number' ? op.key + offset : shiftedText(op.key, offset) }),
  });
  const invented = writes.map(([invocation, completion]): Pair => [renumbered(invocation), renumbered(completion)]);
  const lastOfEachKind = [...new Map(invented.map((pair) => [pair[0].f, pair])).values()];
  const disowned = (op: Op): Op =>
    acknowledged.has(op) && op.type === 'ok' ? { ...op, type: 'fail', error: 'refused' } : op;
  return [
    { name: 'invented', words: 'an invented operation', ops: withMore(ops, lastOfEachKind) },
    { name: 'disowned', words: 'acknowledged operations that were marked as failed', ops: ops.map(disowned) },
    { name: 'hidden', words: 'hidden operations', ops: ops.filter((op) => !acknowledged.has(op)) },
    { name: 'lost', words: 'lost data', ops: withMore(ops, [...writes, ...invented]) },
  ];
}

/** A new client performs them one after another at the end. */
function withMore(ops: readonly Op[], more: readonly Pair[]): readonly Op[] {
  const { index = 0, timeNs = 0 } = ops.at(-1) ?? {};
  const process = ops.reduce((most, op) => Math.max(most, Number(op.process)), 0) + 1;
  const added = more
    .flat()
    .map((op, at) => ({ ...op, process, index: index + at + 1, timeNs: timeNs + (at + 1) * 1e6 }));
  return [...ops, ...added];
}

function shifted(value: unknown, offset: number): unknown {
  if (typeof value === 'number') return value + offset;
  if (typeof value === 'string') return shiftedText(value, offset);
  if (Array.isArray(value)) return value.map((item) => shifted(item, offset));
  if (!isObject(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([name, item]) => [name, shifted(item, offset)]));
}

function shiftedText(text: string, offset: number): string {
  return text.replaceAll(/\d+/g, (digits) => String(BigInt(digits) + BigInt(offset)));
}
