import { isObject } from '#foundation';
import type { Operation } from '../history/operation.ts';
import type { Verdict } from '../verdict.ts';
import { containerAnomaly } from './container-anomaly.ts';
import { counterAnomaly } from './counter-anomaly.ts';
import { lockAnomaly } from './lock-anomaly.ts';
import { bankAnomaly, idsAnomaly, sessionsAnomaly, watchAnomaly } from './plain-anomalies.ts';
import { fifoAnomaly, totalQueueAnomaly } from './queue-anomaly.ts';
import { registerAnomaly } from './register-anomaly.ts';
import { setAnomaly } from './set-anomaly.ts';
import { transactionAnomaly } from './transaction-anomaly.ts';
import { type Anomaly, type NamedHistory, named, objectName, type Suspect } from './words.ts';

/** A verdict of `checkHistory`, `checkLinearizability` or `checkTransactions`. */
export type VerdictToName = Verdict &
  Readonly<{
    model: string;
    /** The first value of the register with the first violation. Default: null. */
    initial?: unknown;
    violations?: readonly Readonly<{ key: Operation['key']; operations: readonly Operation[] }>[];
    explanations?: readonly Readonly<{ kind: string; operations?: readonly Suspect[]; culprit?: number }>[];
  }>;

/** `functions`: the operations whose meaning `name` knows. It could be wrong about a history with others. */
type Namer = Readonly<{ functions: readonly string[]; name: (history: NamedHistory) => Anomaly | null }>;

const namedObjectsMax = 50;

const set: Namer = { functions: ['add', 'read'], name: setAnomaly };

const namers: ReadonlyMap<string, Namer> = new Map<string, Namer>([
  ['register', { functions: ['read', 'write', 'cas'], name: registerAnomaly }],
  ['counter', { functions: ['add', 'read'], name: counterAnomaly }],
  ['set-full', set],
  ['set-linearizable', set],
  ['fifo-queue', { functions: ['enqueue', 'dequeue'], name: fifoAnomaly }],
  ['total-queue', { functions: ['enqueue', 'dequeue', 'drain'], name: totalQueueAnomaly }],
  ['mutex', { functions: ['acquire', 'release'], name: (history) => lockAnomaly(history, { hasTokens: false }) }],
  [
    'fenced-lock',
    { functions: ['acquire', 'release', 'write'], name: (history) => lockAnomaly(history, { hasTokens: true }) },
  ],
  ['unique-ids', { functions: ['generate'], name: idsAnomaly }],
  ['bank', { functions: ['transfer', 'read'], name: bankAnomaly }],
  ['sessions', { functions: ['increment', 'read'], name: sessionsAnomaly }],
  ['watch', { functions: ['publish', 'watch'], name: watchAnomaly }],
]);

/**
 * One sentence that names the anomaly of an invalid history, such as "Stale read on n1: …". It has a name only if the history
 * proves it, and otherwise begins with "Not linearizable". Null: the verdict is not `invalid`, or its own evidence says more.
 * `operations`: the whole history that was checked, in invocation order. Pure.
 */
export function anomalySentence(operations: readonly Operation[], verdict: VerdictToName): string | null {
  return anomalyOf(operations, verdict)?.sentence ?? null;
}

/** `verdict` with the sentence of its anomaly, and the name as its `code`. */
export function withAnomaly<Given extends VerdictToName>(operations: readonly Operation[], verdict: Given): Given {
  const anomaly = anomalyOf(operations, verdict);
  return anomaly === null ? verdict : { ...verdict, code: anomaly.name, anomaly: anomaly.sentence };
}

/** The first anomaly of each name that the first violation does not have. Objects are independent, so none follows from that one. */
export function otherAnomalies(
  operations: readonly Operation[],
  verdict: VerdictToName,
): readonly Readonly<{ code: string; anomaly: string; spanMs: readonly [number, number] }>[] {
  const names = new Set([verdict.code]);
  return (verdict.violations ?? []).slice(1, namedObjectsMax).flatMap((violation) => {
    const found = anomalyOf(operations, { ...verdict, violations: [violation], explanations: [] });
    if (found === null || names.has(found.name) || violation.operations.length === 0) return [];
    names.add(found.name);
    const timesMs = violation.operations.map(
      ({ type, invokeNs, completeNs }) => ((type === 'ok' && completeNs) || invokeNs) / 1e6,
    );
    return { code: found.name, anomaly: found.sentence, spanMs: [Math.min(...timesMs), Math.max(...timesMs)] as const };
  });
}

function anomalyOf(operations: readonly Operation[], verdict: VerdictToName): Anomaly | null {
  if (verdict.kind !== 'invalid') return null;
  const { model, violations: [violation] = [] } = verdict;
  if (model === 'list-append' || model === 'rw-register') return transactionAnomaly(operations, verdict.details, model);
  const { key, details } = violation === undefined ? firstFailure(verdict.details) : { ...violation, details: {} };
  const ofKey = operations.filter((operation) => String(operation.key) === String(key));
  const namer = namers.get(model);
  const history = { key, operations: ofKey, suspects: suspectsOf(verdict), details, initial: verdict.initial };
  const known = namer !== undefined && ofKey.every(({ f }) => namer.functions.includes(f)) ? namer.name(history) : null;
  if (known !== null || violation === undefined) return known;
  return (
    containerAnomaly(history, model) ??
    named('Not linearizable', `: no order of the operations on ${objectName(key, 'object')} explains their results.`)
  );
}

/** The first key that a plain checker rejects, and its result. */
function firstFailure(details: unknown): Pick<NamedHistory, 'key' | 'details'> {
  if (!isObject(details)) return { key: null, details: {} };
  const { failures, results } = details;
  if (!Array.isArray(failures) || !isObject(results)) return { key: null, details };
  const key = String(failures[0]);
  const result = results[key];
  return { key, details: isObject(result) ? result : {} };
}

/** The invocations of the operations that the evidence shows, the culprit first. */
function suspectsOf({ explanations: [first] = [], violations: [violation] = [] }: VerdictToName): readonly number[] {
  const shown: readonly Suspect[] = first?.operations ?? violation?.operations ?? [];
  return [shown[first?.culprit ?? 0] ?? [], shown.filter(({ role }) => role !== 'origin')]
    .flat()
    .map(({ invokeIndex }) => invokeIndex);
}
