import type { Op } from '#checker';
import type { CommandOutcome } from '#cluster-node';
import { numberOfPadded } from '#foundation';
import type { Call } from './calls.ts';

/** Operations whose completion repeats the request. */
const echoed: readonly string[] = ['write', 'cas', 'add', 'enqueue', 'release'];

/** Whether an operation that succeeded is recorded with the answer that the node gave. */
export function isAnswerOf({ invoke, end, declared }: Call, outcome: CommandOutcome): boolean {
  if (outcome.kind !== 'ok') return false;
  const answer = end?.value ?? null;
  if (declared !== undefined) {
    const results = Array.isArray(outcome.value) ? outcome.value.map(([, , result]) => result) : [];
    const attempt = { ...invoke, key: String(invoke.key), client: '', sequence: 0, acknowledged: 0 };
    return isSame(answer, declared.answer?.(results, attempt) ?? null) || isSame(answer, invoke.value);
  }
  if (echoed.includes(invoke.f)) return isSame(answer, invoke.value);
  if (isSame(answer, numberOfPadded(outcome.value))) return true;
  return Array.isArray(outcome.value) && invoke.f !== 'txn' && isResult(answer, invoke, outcome.value.map(resultOf));
}

/** The node performs other data types as transactions, whose last result is the answer. */
function isResult(answer: unknown, { f, key }: Op, results: readonly unknown[]): boolean {
  if (f === 'transfer') return answer === null;
  // A single set or queue is spread over several lists. A drain reads them before it empties them.
  if (key === undefined && Array.isArray(answer))
    return isSame(
      answer,
      results.flatMap((result) => result ?? []),
    );
  const last = results.at(-1) ?? null;
  if (typeof answer !== 'object' || answer === null || Array.isArray(answer)) {
    const isEmpty = last === null && (answer === 0 || (Array.isArray(answer) && answer.length === 0));
    return isEmpty || isSame(answer, last);
  }
  // The node stores each account's difference from the opening balance, which is the same for all accounts.
  const openings = Object.values(answer).map((balance, place) => Number(balance) - Number(results[place] ?? 0));
  return openings.length === results.length && new Set(openings).size <= 1;
}

function resultOf(micro: unknown): unknown {
  return Array.isArray(micro) ? micro[2] : undefined;
}

function isSame(one: unknown, other: unknown): boolean {
  return JSON.stringify(one) === JSON.stringify(other);
}
