import type { Op } from '#checker';
import type { CommandOutcome } from '#cluster-node';
import { numberOfPadded } from '#foundation';
import type { Call } from './calls.ts';

/** Operations whose completion repeats the request. */
const echoed: readonly string[] = ['write', 'cas', 'add', 'enqueue', 'release'];

/** Whether an operation that succeeded is recorded with the answer that the node gave. */
export function isAnswerOf({ invoke, end, declared }: Call, outcome: CommandOutcome): boolean {
  if (outcome.kind !== 'ok') return false;
  const told = end?.value ?? null;
  if (declared !== undefined) {
    const results = Array.isArray(outcome.value) ? outcome.value.map(([, , result]) => result) : [];
    const attempt = { ...invoke, key: String(invoke.key), client: '', sequence: 0, acknowledged: 0 };
    return isSame(told, declared.answer?.(results, attempt) ?? null) || isSame(told, invoke.value);
  }
  if (echoed.includes(invoke.f)) return isSame(told, invoke.value);
  if (isSame(told, numberOfPadded(outcome.value))) return true;
  return Array.isArray(outcome.value) && invoke.f !== 'txn' && isResult(told, invoke, outcome.value.map(resultOf));
}

/** The node performs other data types as transactions, whose last result is the answer. */
function isResult(told: unknown, { f, key }: Op, results: readonly unknown[]): boolean {
  if (f === 'transfer') return told === null;
  // A single set or queue is spread over several lists. A drain reads them before it empties them.
  if (key === undefined && Array.isArray(told))
    return isSame(
      told,
      results.flatMap((result) => result ?? []),
    );
  const last = results.at(-1) ?? null;
  if (typeof told !== 'object' || told === null || Array.isArray(told)) {
    const isEmpty = last === null && (told === 0 || (Array.isArray(told) && told.length === 0));
    return isEmpty || isSame(told, last);
  }
  // The node stores each account's difference from the opening balance, which is the same for all accounts.
  const openings = Object.values(told).map((balance, place) => Number(balance) - Number(results[place] ?? 0));
  return openings.length === results.length && new Set(openings).size <= 1;
}

function resultOf(micro: unknown): unknown {
  return Array.isArray(micro) ? micro[2] : undefined;
}

function isSame(one: unknown, other: unknown): boolean {
  return JSON.stringify(one) === JSON.stringify(other);
}
