import type { Op } from '../history/op.ts';
import { type Operation, precedes } from '../history/operation.ts';
import { pairOps } from '../history/pair-ops.ts';
import type { Planting } from './plant-violation.ts';
import { type Choice, shuffled } from './shuffled.ts';

// Each function returns a copy of a history with one operation's response changed. A checker that accepts it is broken.

/** A read of a counter misses an `add` that was acknowledged before the read began. */
export function plantLostAdd(ops: readonly Op[], choose: Choice): Planting {
  return plantAnswer(ops, choose, 'no counter was read after an acknowledged add', (read, others) => {
    if (read.f !== 'read') return null;
    const surely = others.filter((add) => add.f === 'add' && add.type === 'ok' && precedes(add, read)).length;
    return surely === 0 ? null : { answer: surely - 1, why: `after ${surely} acknowledged increments` };
  });
}

/** A read of a counter returns one more than was ever added. */
export function plantRepeatedAdd(ops: readonly Op[], choose: Choice): Planting {
  return plantAnswer(ops, choose, 'no counter was read', (read, others) => {
    if (read.f !== 'read') return null;
    const possibly = others.filter((add) => add.f === 'add' && add.type !== 'fail' && !precedes(read, add)).length;
    return { answer: possibly + 1, why: `after at most ${possibly} increments` };
  });
}

/** A final read of a counter returns one more than all adds could give. */
export function plantWrongSum(ops: readonly Op[], choose: Choice): Planting {
  return plantAnswer(ops, choose, 'no final read succeeded', (read, others) => {
    if (!read.final) return null;
    const adds = others.filter(({ f, type }) => f === 'add' && type !== 'fail');
    const most = adds.reduce(
      (sum, { type, input }) => sum + Math.max(Number(input), type === 'ok' ? Number(input) : 0),
      0,
    );
    return { answer: most + 1, why: `although the adds give at most ${most}` };
  });
}

/** An echo returns another text than it was given. */
export function plantWrongEcho(ops: readonly Op[], choose: Choice): Planting {
  return plantAnswer(ops, choose, 'no echo was answered', ({ input }) => ({
    answer: `${String(input)}!`,
    why: `although it was given ${JSON.stringify(input)}`,
  }));
}

/** A read of a bank returns a total that is one too high. */
export function plantWrongTotal(ops: readonly Op[], choose: Choice): Planting {
  return plantAnswer(ops, choose, 'no bank was read', ({ f, output }) => {
    if (f !== 'read' || typeof output !== 'object' || output === null) return null;
    const [first] = Object.entries(output);
    if (first === undefined) return null;
    const [account, balance] = first;
    return { answer: { ...output, [account]: Number(balance) + 1 }, why: `where account ${account} is one too high` };
  });
}

/** An operation returns the same value as an earlier one: an identifier, the token of a lock, an element of a queue. */
export function plantRepeatedAnswer(ops: readonly Op[], choose: Choice): Planting {
  return plantAnswer(ops, choose, 'no two operations of one kind returned something', (operation, others) => {
    const isValue = ({ output }: Operation): boolean =>
      typeof output === 'number' || (operation.f === 'generate' && typeof output === 'string');
    if (!repeatable.has(operation.f) || !isValue(operation)) return null;
    const earlier = others.find((other) => other.f === operation.f && isValue(other) && precedes(other, operation));
    return earlier === undefined ? null : { answer: earlier.output, why: `as at ${earlier.completeIndex}` };
  });
}

const repeatable: ReadonlySet<string> = new Set(['generate', 'acquire', 'dequeue']);

/** A client reads less than it has read before. */
export function plantForgottenRead(ops: readonly Op[], choose: Choice): Planting {
  return plantAnswer(ops, choose, 'no client read something twice', (read, others) => {
    const before = others.find(({ process, output, completeIndex }) => {
      const isEarlier = completeIndex !== null && completeIndex < read.invokeIndex;
      return process === read.process && isEarlier && typeof output === 'number' && output > 0;
    });
    if (read.f !== 'read' || before === undefined) return null;
    return {
      answer: Number(before.output) - 1,
      why: `although process ${read.process} got ${String(before.output)} at ${before.completeIndex}`,
    };
  });
}

/** A write with the token of a lock is accepted after a write with a newer token. */
export function plantOldToken(ops: readonly Op[], choose: Choice): Planting {
  return plantAnswer(ops, choose, 'no two writes used tokens of the same lock', (write, others) => {
    const earlier = others.find((other) => other.f === 'write' && other.type === 'ok' && precedes(other, write));
    if (write.f !== 'write' || earlier === undefined) return null;
    return { answer: Number(earlier.input) - 1, why: `after a newer token at ${earlier.completeIndex}` };
  });
}

type Wrong = Readonly<{ answer: unknown; why: string }>;

/** Plants the first wrong response that `wrongFor` finds for an operation, given the other operations on its key. */
function plantAnswer(
  ops: readonly Op[],
  choose: Choice,
  otherwise: string,
  wrongFor: (operation: Operation, others: readonly Operation[]) => Wrong | null,
): Planting {
  const byKey = Map.groupBy(pairOps(ops), ({ key }) => key);
  const answered = [...byKey.values()].flatMap((ofKey) => ofKey.filter(({ type }) => type === 'ok'));
  for (const operation of shuffled(answered, choose)) {
    const { f, key, invokeIndex, completeIndex } = operation;
    const wrong = wrongFor(operation, byKey.get(key) ?? []);
    if (wrong === null || completeIndex === null) continue;
    const { answer, why } = wrong;
    // a write's response repeats its request, so the request changes too
    const changedIndices = f === 'write' ? [invokeIndex, completeIndex] : [completeIndex];
    const object = key === null ? '' : `Key ${JSON.stringify(key)}: `;
    return {
      kind: 'planted',
      ops: ops.map((op) => (changedIndices.includes(op.index) ? { ...op, value: answer } : op)),
      sentence: `${object}the ${f} at ${completeIndex} has ${JSON.stringify(answer)}, ${why}.`,
      key,
      changedIndices,
    };
  }
  return { kind: 'no-place', reason: otherwise };
}
