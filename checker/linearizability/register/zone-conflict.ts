import { assertNever } from '#foundation';
import { neverReturned } from '../../history/operation-table.ts';
import type { Calls, Decision } from '../decider.ts';
import { registerKind } from './register-calls.ts';
import type { ValueUses } from './value-uses.ts';

/** Why calls on a register with unique values have no legal order. Calls and values are given by number. */
export type ZoneViolation =
  | Readonly<{ kind: 'unmade value'; user: number }>
  | Readonly<{ kind: 'taken twice'; first: number; second: number }>
  | Readonly<{ kind: 'circle of cas'; value: number }>
  /** A read of `value`, or the cas that replaces it, returned before a call that must precede it was invoked. */
  | Readonly<{ kind: 'misplaced'; value: number; level: 'reads' | 'cas' }>
  /** Two blocks, named by the values with which they begin. */
  | Readonly<{ kind: 'crossed'; around: number; beginning: number }>;

/** `needed` is the relevant subset of `calls`; `uses` refers to `needed`. */
export type ZoneContext = Readonly<{ calls: Calls; needed: Calls; uses: ValueUses }>;

/**
 * The few calls that conflict, by their numbers in `calls`; a history of only these calls is illegal. It includes the
 * writes and cas calls that produce their values, so the evidence is self-contained. The first call is the one whose
 * return completes the conflict; the others follow in invocation order. O(n).
 */
export function zoneConflict(violation: ZoneViolation, context: ZoneContext): Decision {
  const { calls, needed } = context;
  const { why, conflict, misfit } = explained(violation, context);
  const numberOf = (i: number): number => calls.row.indexOf(needed.row[i] ?? -1);
  const inOrder = withWitnesses(needed, conflict)
    .map(numberOf)
    .toSorted((one, other) => one - other);
  // A crashed call is known to have taken effect only after its witnesses have returned.
  const isPlain = misfit !== undefined && conflict.every((i) => needed.ret[i] !== neverReturned);
  const first = isPlain ? numberOf(misfit) : lastToReturn(calls, inOrder);
  return { kind: 'not-linearizable', why, conflict: [first, ...inOrder.filter((i) => i !== first)] };
}

function lastToReturn({ ret }: Calls, conflict: readonly number[]): number {
  const returned = conflict.filter((i) => ret[i] !== neverReturned);
  return returned.reduce((last, i) => ((ret[i] ?? 0) > (ret[last] ?? 0) ? i : last), returned[0] ?? -1);
}

/** `misfit` is the call whose return completes the conflict. */
type Explained = Readonly<{ why: string; conflict: readonly number[]; misfit?: number }>;

function explained(violation: ZoneViolation, { needed, uses }: ZoneContext): Explained {
  switch (violation.kind) {
    case 'unmade value':
      return { why: 'a value was read but never written', conflict: [violation.user], misfit: violation.user };
    case 'taken twice': {
      const takers = [violation.first, violation.second];
      return {
        why: 'two cas succeeded from a value that was written once',
        conflict: [...makersOf(needed, uses, needed.a[violation.first] ?? 0), ...takers],
        misfit: lastToReturn(needed, takers),
      };
    }
    case 'circle of cas':
      return {
        why: 'these values form a cycle of cas operations, so none of them can come first',
        conflict: makersOf(needed, uses, violation.value),
      };
    case 'misplaced':
      return misplaced(violation, needed, uses);
    case 'crossed':
      return crossed(violation, needed, uses);
    default:
      return assertNever(violation);
  }
}

/** The call that returned too early, the last-invoked call that must precede it, and the producers of their values. */
function misplaced(
  { value, level }: Readonly<{ value: number; level: 'reads' | 'cas' }>,
  calls: Calls,
  uses: ValueUses,
): Explained {
  const makers = makersOf(calls, uses, value);
  const early = level === 'cas' ? (uses.taker[value] ?? -1) : readThatReturnsFirst(calls, value);
  const valuesBefore = new Set(makers.flatMap((maker) => valuesAround(calls, maker)));
  if (level === 'cas') valuesBefore.add(value);
  else valuesBefore.delete(value);
  let late = -1;
  for (let i = 0; i < calls.size; i++) {
    const comesBefore =
      makers.includes(i) || (calls.kind[i] === registerKind.read && valuesBefore.has(calls.a[i] ?? -1));
    if (comesBefore && (late === -1 || (calls.call[i] ?? -1) > (calls.call[late] ?? -1))) late = i;
  }
  return {
    why: 'a value was seen before it could have been written',
    conflict: [...new Set([...makers, late, early])].filter((i) => i !== -1),
    misfit: makers.includes(late) ? early : late, // the value was not yet written, or already gone
  };
}

/**
 * Each block has a return before an invocation in the other. Both invocations follow both returns, so one call cannot
 * fit.
 */
function crossed(
  { around, beginning }: Readonly<{ around: number; beginning: number }>,
  calls: Calls,
  uses: ValueUses,
): Explained {
  const bounds = [boundsOf(calls, uses, around), boundsOf(calls, uses, beginning)] as const;
  // A write counts from its invocation; other calls count from their return.
  const momentOf = (i: number): number => (calls.kind[i] === registerKind.write ? calls.call[i] : calls.ret[i]) ?? -1;
  const one = bounds[0].late;
  const other = bounds[1].late;
  return {
    why: 'each of two values was seen both before and after the other',
    conflict: [...bounds[0].conflict, ...bounds[1].conflict],
    misfit: momentOf(one) > momentOf(other) ? one : other,
  };
}

/** The calls that bound the zone of the block starting at `root`, plus their producers. `late` is the last one invoked. */
function boundsOf(
  calls: Calls,
  uses: ValueUses,
  root: number,
): Readonly<{ conflict: readonly number[]; late: number }> {
  const values = new Set<number>();
  for (let value = root; !values.has(value); ) {
    values.add(value);
    const cas = uses.taker[value] ?? -1;
    if (cas !== -1) value = calls.b[cas] ?? -1;
  }
  let early = -1;
  let late = -1;
  for (let i = 0; i < calls.size; i++) {
    if (!values.has(madeBy(calls, i))) continue;
    if (early === -1 || (calls.ret[i] ?? neverReturned) < (calls.ret[early] ?? neverReturned)) early = i;
    if (late === -1 || (calls.call[i] ?? -1) > (calls.call[late] ?? -1)) late = i;
  }
  const makers = [early, late].flatMap((i) => (i === -1 ? [] : makersOf(calls, uses, madeBy(calls, i))));
  return { conflict: [...new Set([...makers, early, late])].filter((i) => i !== -1), late };
}

/** The chain of calls that produced `value`, from the start of its block: a write, then cas calls. */
function makersOf(calls: Calls, { maker }: ValueUses, value: number): readonly number[] {
  const makers = new Set<number>();
  for (let made = value; ; ) {
    const call = maker[made] ?? -1;
    if (call < 0 || makers.has(call)) break;
    makers.add(call);
    if (calls.kind[call] !== registerKind.cas) break;
    made = calls.a[call] ?? -1;
  }
  return [...makers].reverse();
}

/** The register's value right after the call. */
function madeBy({ kind, a, b }: Calls, call: number): number {
  return (kind[call] === registerKind.cas ? b[call] : a[call]) ?? -1;
}

/** The value that the write or cas stores, and the value that it found, if relevant. */
function valuesAround({ kind, a, b }: Calls, call: number): readonly number[] {
  return kind[call] === registerKind.cas ? [a[call] ?? -1, b[call] ?? -1] : [a[call] ?? -1];
}

function readThatReturnsFirst({ size, kind, a, ret }: Calls, value: number): number {
  let first = -1;
  for (let i = 0; i < size; i++) {
    if (kind[i] !== registerKind.read || a[i] !== value) continue;
    if (first === -1 || (ret[i] ?? neverReturned) < (ret[first] ?? neverReturned)) first = i;
  }
  return first;
}

/**
 * The conflict plus, for each crashed call in it, a chain of witnesses that ends in a returned call and proves it
 * happened.
 */
function withWitnesses(calls: Calls, conflict: readonly number[]): readonly number[] {
  if (conflict.every((i) => calls.ret[i] !== neverReturned)) return conflict;
  const users = Map.groupBy(
    [...calls.kind.keys()].filter((i) => calls.kind[i] !== registerKind.write),
    (i) => calls.a[i] ?? -1,
  );
  const witnesses = conflict.filter((i) => calls.ret[i] === neverReturned).flatMap((i) => witnessesOf(calls, users, i));
  return [...new Set([...conflict, ...witnesses])];
}

/** A path from a crashed call to a returned one, where each call uses the value that the previous one produced. */
function witnessesOf(calls: Calls, users: ReadonlyMap<number, readonly number[]>, crashed: number): readonly number[] {
  const cameFrom = new Map<number, number>([[crashed, -1]]);
  // The map grows during iteration, which makes this a breadth-first search.
  for (const call of cameFrom.keys()) {
    if (calls.ret[call] !== neverReturned) {
      const way: number[] = [];
      for (let on = call; on !== crashed; on = cameFrom.get(on) ?? crashed) way.push(on);
      return way;
    }
    for (const user of users.get(madeBy(calls, call)) ?? []) if (!cameFrom.has(user)) cameFrom.set(user, call);
  }
  return [];
}
