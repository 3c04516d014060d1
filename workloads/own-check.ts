import type { HistoryVerdict, Op, Operation, Planting } from '#checker';
import { itemsOf } from '#foundation';

/** `code`: the name of the anomaly. `how`: the rest of its sentence. `ops`: the operations that show it. */
export type Violation = Readonly<{ code: string; how: string; ops: readonly Operation[] }>;

export type Findings = Readonly<{
  violations: readonly Violation[];
  /** Why a mistake of the client could explain all violations. Null: the client has been seen to work. */
  unprovenClient: string | null;
  /** Reasons why the history could not have shown a violation. */
  unseen: readonly string[];
  evidence: string;
}>;

const shownMax = 5;
const answerLengthMax = 120;

/** The verdict of a workload that checks its history itself. */
export function ownVerdict(
  model: string,
  { violations: found, unprovenClient, unseen, evidence }: Findings,
): HistoryVerdict {
  if (found.length > 0 && unprovenClient !== null) return refusedAnswers(model, unprovenClient);
  // Later violations often only follow from the first.
  const shownNs = ({ ops }: Violation): number =>
    Math.max(...ops.map(({ invokeNs, completeNs }) => completeNs ?? invokeNs));
  const violations = found.toSorted((one, other) => shownNs(one) - shownNs(other));
  const sentences = violations.slice(0, shownMax).map(({ code, how }) => `${code}: ${how}.`);
  const [first, ...otherAnomalies] = [...Map.groupBy(violations, ({ code }) => code).values()].flatMap((same) =>
    same.slice(0, 1).map(({ code, how, ops }) => {
      const timesMs = ops.flatMap(({ invokeNs, completeNs }) => [invokeNs / 1e6, (completeNs ?? invokeNs) / 1e6]);
      return { code, anomaly: `${code}: ${how}.`, spanMs: [Math.min(...timesMs), Math.max(...timesMs)] as const };
    }),
  );
  if (first !== undefined)
    return {
      kind: 'invalid',
      model,
      ...first,
      evidence: sentences,
      ...(otherAnomalies.length > 0 && { otherAnomalies }),
    };
  if (unseen.length > 0) return { kind: 'unknown', model, code: 'saw-nothing', reasons: unseen };
  return { kind: 'valid', model, evidence: [evidence] };
}

/** The verdict on a history whose answers come from a client that may be wrong. */
export function refusedAnswers(model: string, why: string): HistoryVerdict {
  return {
    kind: 'unknown',
    code: 'refused',
    model,
    reasons: [`The responses of the clients cannot be checked: ${why}`],
  };
}

/** Says that an operation has an answer of a wrong form. `page` describes the right one. */
export function wrongAnswerText(op: Operation, expected: string, page: string): string {
  const answer = JSON.stringify(op.output ?? null);
  const shown = answer.length > answerLengthMax ? `${answer.slice(0, answerLengthMax)}…` : answer;
  return `${operationText(op)} returned ${shown}, but it has to return ${expected} (see ${page}).`;
}

export function areWholeNumbers(value: unknown, count: number): boolean {
  return Array.isArray(value) && value.length === count && value.every(Number.isSafeInteger);
}

/** A sentence for each kind of operation that was tried and never `worked`. */
export function neverWorked(operations: readonly Operation[], worked: (one: Operation) => boolean): readonly string[] {
  return [...Map.groupBy(operations, ({ f }) => f)].flatMap(([f, tries]) =>
    tries.some(worked) ? [] : `no "${f}" succeeded in ${tries.length} tries`,
  );
}

/** Such as `the read on n1 (line 7)`. */
export function operationText({ f, node, invokeIndex, completeIndex }: Operation): string {
  return `the ${f}${node === null ? '' : ` on ${node}`} (line ${(completeIndex ?? invokeIndex) + 1})`;
}

export function numbersOf(value: unknown): readonly number[] {
  return itemsOf(value).map(Number);
}

/** A copy of the history in which an operation has another answer. */
export function withAnswer(
  ops: readonly Op[],
  { completeIndex }: Operation,
  value: unknown,
  sentence: string,
): Planting {
  const changed = ops.map((op) => (op.index === completeIndex ? { ...op, value } : op));
  return { kind: 'planted', ops: changed, sentence, key: null, changedIndices: [completeIndex ?? 0] };
}

/** A copy of the history with more successful operations at its end. */
export function withMore(
  ops: readonly Op[],
  more: readonly (readonly [f: string, input: unknown, output: unknown])[],
  sentence: string,
): Planting {
  const { index = 0, timeNs = 0 } = ops.at(-1) ?? {};
  // In a run of several workloads, the process says whose operations they are.
  const lastLines = [...new Map(ops.map((op) => [op.process, op])).values()];
  const process = lastLines.find(({ type }) => type === 'ok' || type === 'fail')?.process;
  if (process === undefined) return { kind: 'no-place', reason: 'no client was idle at the end' };
  const lines = more.flatMap(([f, input, output], place): readonly Op[] => [
    { index: index + 2 * place + 1, timeNs, process, type: 'invoke', f, value: input },
    { index: index + 2 * place + 2, timeNs, process, type: 'ok', f, value: output },
  ]);
  return { kind: 'planted', ops: [...ops, ...lines], sentence, key: null, changedIndices: [] };
}
