import type { Op } from '../history/op.ts';
import { pairOps } from '../history/pair-ops.ts';
import { type Change, pollOf } from '../watch/poll.ts';
import type { Planting } from './plant-violation.ts';
import { type Choice, shuffled } from './shuffled.ts';

// Each function returns a copy of a history in which one `watch` returns other changes. A checker that accepts it is broken.

/** A subscriber receives a change twice. */
export function plantRepeatedEvent(ops: readonly Op[], choose: Choice): Planting {
  return plantChanges(ops, choose, 'twice', (first, rest) => [first, first, ...rest]);
}

/** A subscriber receives a value that nobody published. */
export function plantForeignEvent(ops: readonly Op[], choose: Choice): Planting {
  return plantChanges(ops, choose, 'with a value that nobody published', ([revision], rest) => [
    [revision, 'planted'],
    ...rest,
  ]);
}

/** A subscriber receives the next acknowledged change in the place of an acknowledged one. */
export function plantMissedEvent(ops: readonly Op[], choose: Choice): Planting {
  const acknowledged = pairOps(ops)
    .filter(({ f, type }) => f === 'publish' && type === 'ok')
    .map(({ input, output }): Change => [Number(output), input])
    .toSorted(([one], [other]) => one - other);
  const following = new Map(acknowledged.map(([revision], place) => [revision, acknowledged[place + 1]]));
  return plantChanges(ops, choose, 'no longer, but a later one', ([revision], rest) => {
    const next = following.get(revision);
    if (next === undefined) return null;
    return rest.length > 0 ? rest : [next];
  });
}

function plantChanges(
  ops: readonly Op[],
  choose: Choice,
  how: string,
  wrongFor: (first: Change, rest: readonly Change[]) => readonly Change[] | null,
): Planting {
  const watches = pairOps(ops).filter(({ f, type }) => f === 'watch' && type === 'ok');
  for (const { input, output, key, completeIndex } of shuffled(watches, choose)) {
    const [first, ...rest] = pollOf(input, output)?.changes ?? [];
    const value = first === undefined ? null : wrongFor(first, rest);
    if (first === undefined || value === null || completeIndex === null) continue;
    return {
      kind: 'planted',
      ops: ops.map((op) => (op.index === completeIndex ? { ...op, value } : op)),
      sentence: `The watch at ${completeIndex} returns revision ${first[0]} ${how}.`,
      key,
      changedIndices: [completeIndex],
    };
  }
  return { kind: 'no-place', reason: 'the subscribers received too few changes' };
}
