import { checkInWorker, type HistoryVerdict, type Op, pairOps, plantLostElement, withAnomaly } from '#checker';
import { itemsOf } from '#foundation';
import { drawn } from './generator/drawn.ts';
import { read, update } from './operation-rules.ts';
import type { HistoryLimits, Workload } from './workload.ts';

/** One set whose reads may lag until the end. Half of the ops add the next number. */
export function eventualSet(name: string): Workload {
  return {
    name,
    description: 'one set that has all added elements on every node at the end',
    operations: { add: update, read },
    generator: () =>
      drawn(0, {
        draw: (next, rng) =>
          next === 0 || rng.fraction() < 0.5
            ? [{ f: 'add', value: next }, next + 1]
            : [{ f: 'read', value: null }, next],
      }),
    hasReads: true,
    hasIndependentOps: true,
    finalReads: () => [{ f: 'read', value: null }],
    check,
    checker: 'set',
    plantings: { 'lost element': plantLostElement },
  };
}

async function check(all: readonly Op[], limits: HistoryLimits): Promise<HistoryVerdict> {
  const ops = withWorstReadLast(all.map(withoutRepeats));
  const verdict = await checkInWorker(ops, { model: 'set-full', nilReads: 'value', ignoreResults: true, ...limits });
  return verdict.kind === 'invalid' && limits.explain === true ? withAnomaly(pairOps(ops), verdict) : verdict;
}

/** Maelstrom accepts a read that has an element twice. */
function withoutRepeats(op: Op): Op {
  return Array.isArray(op.value) ? { ...op, value: [...new Set(op.value)] } : op;
}

/**
 * For `set-full` an element is only stale if a later read has it, so the order of the nodes would decide. If a final read lacks acknowledged
 * elements, the final reads of the other nodes count as failed.
 */
function withWorstReadLast(ops: readonly Op[]): readonly Op[] {
  const added = new Set(ops.flatMap(({ f, type, value }) => (f === 'add' && type === 'ok' ? [value] : [])));
  const finals = ops.filter(({ type, final }) => type === 'ok' && final === true);
  const counts = finals.map(({ value }) => new Set(itemsOf(value).filter((element) => added.has(element))).size);
  const least = Math.min(...counts);
  if (least >= added.size) return ops;
  const others = new Set(finals.toSpliced(counts.indexOf(least), 1));
  return ops.map((op) => (others.has(op) ? { ...op, type: 'fail', value: null } : op));
}
