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
  const whole = all.map(withoutRepeats);
  const ops = withWorstReadLast(whole);
  const verdict = await checkInWorker(ops, { model: 'set-full', nilReads: 'value', ignoreResults: true, ...limits });
  if (verdict.kind !== 'invalid' || limits.explain !== true) return verdict;
  const named = withAnomaly(pairOps(ops), verdict);
  const anomaly = unsharedElement(whole);
  return anomaly === null ? named : { ...named, anomaly };
}

/** Names the acknowledged element that most final reads have, among those that some lack. Null: no read has it. */
function unsharedElement(ops: readonly Op[]): string | null {
  const finals = ops.filter(isFinalRead).map(({ node = '', value }) => ({ node, elements: new Set(itemsOf(value)) }));
  const nodesWhere = (element: unknown, isThere: boolean): readonly string[] =>
    finals.flatMap(({ node, elements }) => (elements.has(element) === isThere ? [node] : [])).toSorted();
  const missing = [...addedIn(ops)]
    .map((element) => ({ element, lacking: nodesWhere(element, false), having: nodesWhere(element, true) }))
    .filter(({ lacking }) => lacking.length > 0);
  const [first] = missing.toSorted((one, other) => other.having.length - one.having.length);
  if (first === undefined || first.having.length === 0) return null;
  const all = missing.length === 1 ? '' : ` (${missing.length} elements did not reach every node)`;
  return `Lost write on ${first.lacking.join(', ')}: the set lacked ${JSON.stringify(first.element)} in the final read, although ${first.having.join(', ')} returned it${all}.`;
}

function addedIn(ops: readonly Op[]): ReadonlySet<unknown> {
  return new Set(ops.flatMap(({ f, type, value }) => (f === 'add' && type === 'ok' ? [value] : [])));
}

function isFinalRead({ type, final }: Op): boolean {
  return type === 'ok' && final === true;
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
  const added = addedIn(ops);
  const finals = ops.filter(isFinalRead);
  const counts = finals.map(({ value }) => new Set(itemsOf(value).filter((element) => added.has(element))).size);
  const least = Math.min(...counts);
  if (least >= added.size) return ops;
  const others = new Set(finals.toSpliced(counts.indexOf(least), 1));
  return ops.map((op) => (others.has(op) ? { ...op, type: 'fail', value: null } : op));
}
