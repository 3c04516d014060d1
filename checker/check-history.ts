import { defaultMemoryBytes } from './adapters/machine-memory.ts';
import { monotonicMs } from './adapters/monotonic-ms.ts';
import { checkRegisterLevel } from './check-register-level.ts';
import { explainPlainly } from './explain/explain-plainly.ts';
import {
  culpritOf,
  explainedEvidence,
  explainJudgement,
  explainViolations,
  explanationLimits,
} from './explain/explain-verdict.ts';
import type { Explanation } from './explain/explanation.ts';
import { faultyParts } from './explain/faulty-parts.ts';
import { transactionsHeadline } from './explain/transactions-headline.ts';
import { failedWriteHint } from './failed-write-hint.ts';
import type { Doubt } from './history/doubt.ts';
import type { Mapping } from './history/fields/mapping.ts';
import { endings, type OperationTable } from './history/operation-table.ts';
import { type GivenHistory, tableOfRecords } from './history/table-of-records.ts';
import { opsOfTable, tableOfOps } from './history/table-rows.ts';
import { initialStateHint, initialValueHint } from './initial-state-hint.ts';
import { initialState, registerGroups, withInitialAsNull } from './initial-values.ts';
import { refuseKeylessFailure } from './keyless-writes.ts';
import { knownModel } from './known-models.ts';
import { type CheckOptions, checkLinearizability } from './linearizability/check-linearizability.ts';
import { registerRules, startingAt } from './linearizability/register/register-rules.ts';
import { checkLog, type Delivery } from './log/check-log.ts';
import { mixedTypeHint } from './mixed-type-hint.ts';
import { modelFor, modelOrNull } from './model-for.ts';
import { guardedModel } from './models/guarded-model.ts';
import { type AnyModel, ModelError } from './models/model.ts';
import { type MultiRegisterState, multiRegisterModel } from './models/multi-register.ts';
import { modelNamed } from './models/named-models.ts';
import { tableAnomaly } from './naming/table-anomaly.ts';
import { type NilReads, nilReadHint, withoutNilAnswers } from './nil-reads.ts';
import { observation } from './observation.ts';
import { refuseLostResults } from './own-reads.ts';
import { plainCheckerNamed } from './plain/named-plain-checkers.ts';
import type { PlainChecker } from './plain/plain-checker.ts';
import { plainVerdict } from './plain/plain-verdict.ts';
import { relevantDoubts } from './relevant-doubts.ts';
import { hasRival, refuseRivalModel } from './rival-model.ts';
import { settleDoubts } from './settle-doubts.ts';
import { deferredWritesHint, deferredWritesNote, withWritesLast } from './transactions/deferred-writes.ts';
import { judgeTransactions } from './transactions/judge-transactions.ts';
import type { UnwrittenReads } from './transactions/register-anomalies.ts';
import { assumptionNames, type KeyAssumptions, type TransactionQuestion } from './transactions/transaction-question.ts';
import { uncheckedResult } from './unchecked-result.ts';
import { withUsualFunctions } from './usual-functions.ts';
import type { Verdict } from './verdict.ts';

/** How to check a history. */
export type HistoryQuestion = Readonly<{
  /** One of `historyModels`, or an alias of it. Default: inferred from the operations. */
  model?: string | undefined;
  /** The consistency model for transactions or registers. Default: `strict-serializable`; for transactions without real time `serializable`. */
  consistency?: string | undefined;
  /** What a `log` promises. Default: `exactly-once`; `at-least-once` allows duplicates. */
  delivery?: Delivery | undefined;
  /** How to treat rw-register reads of values that were never written. Default: `initial-state`. */
  unwrittenReads?: UnwrittenReads | undefined;
  /**
   * The initial value of all registers, or a map with that of each key (default: null). For a `bank`, a map with the initial balances
   * (default: those of its first read).
   */
  initial?: unknown;
  /** The meaning of a null read, for all models except transactions. Default: `value` (the object was empty). */
  nilReads?: NilReads | undefined;
  /** Whether a history may be valid although the model does not check some results, such as those of writes. Default: false; it is refused. */
  ignoreResults?: boolean | undefined;
  /** Whether the writes of a transaction take effect only at its commit, so that its own reads miss them. Default: false. */
  deferredWrites?: boolean | undefined;
  /** Whether to explain a violation, which takes a few seconds at most. Default: false. */
  explain?: boolean | undefined;
  /** False: the order of events is only known within each process. Then only transactions can be checked, and registers with a `consistency`. Default: true. */
  hasRealTime?: boolean | undefined;
}> &
  KeyAssumptions;

/** `model` may also be a model made by `defineModel`. */
export type HistoryCheckOptions = Omit<HistoryQuestion, 'model'> &
  Readonly<{ model?: AnyModel | string | undefined }> &
  Mapping &
  CheckOptions;

/** A verdict, and the model that the history was checked against. */
export type HistoryVerdict = Verdict &
  Readonly<{
    model: string;
    /** Why the history is invalid. Present only if `explain` was set and an explanation was found. */
    explanations?: readonly Explanation[];
    /** One sentence that names the violation, such as `Stale read …`. Present only if `explain` was set and a name was found. */
    anomaly?: string;
    /** When the violation came about, if there are no `explanations` to tell. */
    spanMs?: readonly [number, number];
    /** Only for lost marks: how long they were waited for, after the last fault and their own writes. */
    waitedMs?: number;
    /** Only in a run: the first anomaly of each other name than that of `anomaly`. */
    otherAnomalies?: readonly Readonly<{ code: string; anomaly: string; spanMs: readonly [number, number] }>[];
  }>;

/**
 * Checks a history against a model: an object such as a register, or transactions. The history is a table from `readTable`,
 * or a list of events or whole operations, read like those of a file. If no operation ended in `ok`, or none of
 * its reads did, the verdict is `unknown`.
 *
 * ```ts
 * import { checkHistory } from 'ballotproof/checker';
 *
 * const verdict = checkHistory(
 *   [
 *     { process: 0, type: 'invoke', f: 'write', value: 1 },
 *     { process: 0, type: 'ok', f: 'write', value: 1 },
 *     { process: 1, type: 'invoke', f: 'read', value: null },
 *     { process: 1, type: 'ok', f: 'read', value: null }, // a stale read
 *   ],
 *   { model: 'register' },
 * );
 * console.log(verdict.kind); // → invalid
 * ```
 * @throws ModelError if the model is unknown, or does not fit the history or the other options
 * @throws HistoryError if a process invokes an operation before its previous one has completed, or if the verdict depends on
 *   a field or a word whose meaning is not known
 */
export function checkHistory(
  history: GivenHistory,
  { fields, outcomes, ignoreFields, order, ...options }: HistoryCheckOptions = {},
): HistoryVerdict {
  const isOwn = typeof options.model === 'object';
  const {
    doubts = [],
    contradictions = [],
    unreadResult = null,
    ...table
  } = tableOfRecords(history, { fields, outcomes, ignoreFields, order }, isOwn);
  const leftMs = countdown(options);
  const onInvalid = (found: HistoryVerdict): void => {
    if (options.model !== undefined || !hasRival(table, found)) options.onInvalid?.(found);
  };
  const verdict = checkDespiteDoubts(table, doubts, { ...options, onInvalid });
  if (options.model === undefined)
    refuseRivalModel(table, verdict, (model, rival) => {
      // What is linearizable has every level, and only single registers have levels.
      const consistency = model === 'multi-register' ? undefined : options.consistency;
      return checkTable(rival, {
        ...options,
        model,
        consistency,
        explain: false,
        onInvalid: undefined,
        timeLimitMs: leftMs(),
      }).kind;
    });
  const { model } = verdict;
  if (verdict.kind === 'invalid') return verdict;
  if (contradictions.length > 0) return { kind: 'invalid', model, evidence: contradictions };
  const unchecked = unreadResult ?? (isOwn ? null : uncheckedResult(withUsualFunctions(table), model));
  if (unchecked === null) return verdict;
  const sentence = `${model} model does not check the result of ${unchecked}`;
  if (options.ignoreResults === true) {
    const said = `The ${sentence}, or others like it.`;
    return verdict.kind === 'unknown' ? verdict : { ...verdict, evidence: [...verdict.evidence, said] };
  }
  const advice = isOwn
    ? 'Pass it to the model (--fields output=NAME, or keepsResults of readTable)'
    : 'Write a model that does (defineModel, --model ./my-model.mjs)';
  throw new ModelError(
    `the ${sentence}, and the verdict could depend on it. ${advice}, or add --ignore-results (ignoreResults).`,
  );
}

/** Starts a time limit that several checks share. The result gives the limit of the next one. */
function countdown({ now = monotonicMs, timeLimitMs = 60_000 }: CheckOptions): () => number {
  const deadlineMs = now() + timeLimitMs;
  return () => Math.max(1, Math.ceil(deadlineMs - now()));
}

function checkDespiteDoubts(
  table: OperationTable,
  doubts: readonly Doubt[],
  options: HistoryCheckOptions,
): HistoryVerdict {
  if (doubts.length === 0) return checkReading(table, options);
  const model = modelOf(table, options);
  const leftMs = countdown(options);
  const relevant = relevantDoubts(table, doubts, model, options.consistency);
  const isViolationCertain = relevant.every(({ ifInvalid }) => ifInvalid.length === 0);
  const verdict = settleDoubts(
    table,
    relevant,
    (reading, isFinal) =>
      checkReading(reading, {
        ...options,
        ...(!isFinal && { model }),
        explain: isFinal && options.explain,
        onInvalid: isFinal && isViolationCertain ? options.onInvalid : undefined,
        timeLimitMs: leftMs(),
      }),
    () => leftMs() === 1,
  );
  return { model: typeof model === 'string' ? model : model.name, ...verdict };
}

function checkReading(table: OperationTable, options: HistoryCheckOptions): HistoryVerdict {
  const verdict = checkTable(table, options);
  if (verdict.kind === 'invalid') {
    // The hint takes longer than the check of a log, where a value of another type shows as a conflict.
    const hint = verdict.model === 'log' && verdict.code !== 'offset-conflict' ? null : mixedTypeHint(table);
    return hint === null ? verdict : { ...verdict, evidence: [...verdict.evidence, hint] };
  }
  if (table.type.includes(endings.indexOf('ok'))) {
    const { model } = verdict;
    const own = typeof options.model === 'object' ? guardedModel(options.model) : null;
    if (verdict.kind === 'unknown' || (own === null && (model === 'log' || plainCheckerNamed(model)))) return verdict;
    if (own !== null) refuseLostResults(table, own);
    const found = observation(own === null ? withUsualFunctions(table) : table, own ?? model);
    if (found === 'answered') return verdict;
    const weak = 'and writes alone are legal in any order.';
    return found === 'none'
      ? { ...verdict, evidence: [...verdict.evidence, `This is weak evidence: the history has no read, ${weak}`] }
      : { kind: 'unknown', reasonId: 'emptyHistory', reasons: [`No read succeeded, ${weak}`], model };
  }
  const reason =
    table.size === 0
      ? 'No operation was read, so there is nothing to check.'
      : 'No operation ended in ok, so nothing was observed that could be checked.';
  return { kind: 'unknown', reasonId: 'emptyHistory', reasons: [reason], model: verdict.model };
}

function checkTable(given: OperationTable, options: HistoryCheckOptions): HistoryVerdict {
  const {
    consistency,
    unwrittenReads,
    initial = null,
    hasRealTime = true,
    explain = false,
    model: asked,
    ...rest
  } = options;
  const {
    nilReads = 'value',
    ignoreResults: _,
    delivery,
    deferredWrites,
    linearizableKeys,
    sequentialKeys,
    writesFollowReads,
    ...asLimits
  } = rest;
  const limits = { ...asLimits, memoryLimitBytes: asLimits.memoryLimitBytes ?? defaultMemoryBytes() };
  const assumptions = { linearizableKeys, sequentialKeys, writesFollowReads };
  const model = modelOf(given, options);
  const isNamed = typeof model === 'string';
  const usual = isNamed ? withUsualFunctions(given, model) : given;
  const table = nilReads === 'unknown' ? withoutNilAnswers(usual) : usual;
  const isNilKnown = options.nilReads !== undefined;
  const isInitialKnown = options.initial !== undefined;
  const check: Check = { table, explain, limits, isNilKnown, isInitialKnown, startMs: (limits.now ?? monotonicMs)() };
  const name = isNamed ? model : model.name;
  if (initial !== null && !isNamed)
    throw new ModelError(`the ${name} model has its own \`initial\` state; set the values there`);
  if (initial !== null && model === 'rw-register') {
    const fromNull = { ...options, model, initial: null, unwrittenReads: unwrittenReads ?? 'garbage-read' };
    const verdict = checkTable(withInitialAsNull(given, initial), fromNull);
    const note = 'A read of the initial value is shown as a read of null.';
    return verdict.kind === 'invalid' ? { ...verdict, evidence: [...verdict.evidence, note] } : verdict;
  }
  const isRegister = model === 'register' || model === 'etcd-cas';
  if (model === 'etcd-cas') refuseKeylessFailure(table);
  if (isRegister && consistency !== undefined) {
    const leftMs = countdown(options);
    return checkRegisterLevel(table, { ...options, model, consistency }, (part, question) =>
      checkTable(part, { ...question, timeLimitMs: leftMs() }),
    );
  }
  const state = initial === null || isRegister ? undefined : initialState(table, name, initial);
  if (delivery !== undefined && model !== 'log')
    throw new ModelError(`delivery applies to logs only, and the model is ${name}`);
  const isTransactional = model === 'list-append' || model === 'rw-register';
  if (isTransactional && nilReads !== 'value')
    throw new ModelError(
      `in transactions a read of null is a read of the initial state; nil-reads does not apply to ${name}`,
    );
  if (isTransactional) {
    const question: TransactionQuestion = { workload: model, consistency, unwrittenReads, hasRealTime, ...assumptions };
    const read = deferredWrites ? { ...check, table: withWritesLast(table) } : check;
    const verdict = named(read, checkAsTransactions(read, question));
    if (verdict.kind === 'unknown') return verdict;
    const notes = [
      ...(deferredWrites ? [deferredWritesNote] : []),
      ...(deferredWrites === undefined && verdict.kind === 'invalid' ? deferredWritesHint(table) : []),
      ...(table.commit === undefined
        ? []
        : ['The transactions were held to the order of commits that the history states.']),
    ];
    return { ...verdict, evidence: verdict.evidence.toSpliced(1, 0, ...notes) };
  }
  if (deferredWrites || table.commit !== undefined)
    throw new ModelError(
      `${deferredWrites ? 'deferred-writes' : 'an order of commits'} applies to list-append and rw-register only, and the model is ${name}`,
    );
  if (consistency !== undefined)
    throw new ModelError(`a consistency model applies to transactions and registers only, and the model is ${name}`);
  if (Object.values(assumptions).includes(true))
    throw new ModelError(`${assumptionNames} apply to transactions over registers only, and the model is ${name}`);
  if (!hasRealTime)
    throw new ModelError(`this history has no real-time order, and ${name} cannot be checked without it`);
  if (model === 'log') return checkLog(table, { delivery, explain });
  const plainChecker = isNamed ? plainCheckerNamed(model) : undefined;
  if (isNamed && plainChecker)
    return named(check, checkPlainly(check, { model, plainChecker, initial: state, isAsked: asked !== undefined }));
  if (isRegister && initial !== null) return checkAsRegisters(check, model, initial);
  const isAdapted = model === 'multi-register' && (state !== undefined || nilReads === 'unknown');
  const verdict = checkAsObject(check, isAdapted ? multiRegisterModel(state, nilReads) : model);
  // A custom model may have the name of a bundled one, and another meaning.
  return isNamed ? named(check, verdict) : verdict;
}

function named({ table, explain, limits }: Check, verdict: HistoryVerdict, initial?: unknown): HistoryVerdict {
  if (!explain || verdict.kind !== 'invalid') return verdict;
  const anomaly = tableAnomaly(table, { ...verdict, initial }, limits.memoryLimitBytes ?? defaultMemoryBytes());
  return anomaly === null ? verdict : { ...verdict, anomaly };
}

type Check = Readonly<{
  table: OperationTable;
  explain: boolean;
  limits: CheckOptions;
  startMs: number;
  /** False if the caller did not specify the meaning of a null read. It is then assumed to mean an empty object. */
  isNilKnown: boolean;
  isInitialKnown: boolean;
}>;

function modelOf(table: OperationTable, { model: asked, ...clues }: HistoryCheckOptions): AnyModel | string {
  if (asked === undefined) return modelFor(table, clues);
  return typeof asked === 'string' ? knownModel(asked) : guardedModel(asked);
}

function checkAsTransactions(
  { table, explain, limits, startMs }: Check,
  question: TransactionQuestion,
): HistoryVerdict {
  const verdict = { ...judgeTransactions(table, question, limits), model: question.workload };
  if (!explain || verdict.kind !== 'invalid') return verdict;
  limits.onInvalid?.(verdict);
  const explanations = explainJudgement(table, verdict, question, explanationLimits(limits, startMs));
  const headlines = explanations.flatMap((each) => (each.kind === 'transactions' ? [transactionsHeadline(each)] : []));
  return { ...verdict, evidence: [...headlines, ...verdict.evidence], ...explained(explanations) };
}

type PlainQuestion = Readonly<{
  model: string;
  plainChecker: PlainChecker;
  initial: MultiRegisterState | undefined;
  /** False: the model was inferred. */
  isAsked: boolean;
}>;

function checkPlainly(
  { table, explain, limits, startMs }: Check,
  { model, plainChecker, initial, isAsked }: PlainQuestion,
): HistoryVerdict {
  const plainly = plainVerdict(table, plainChecker, initial);
  if (plainly.kind !== 'invalid') return { ...plainly, model };
  limits.onInvalid?.({ ...plainly, model });
  const hint = hasElements(model) ? failedWriteHint(table, undefined) : null;
  const verdict = hint === null ? plainly : { ...plainly, evidence: [...plainly.evidence, hint] };
  if (!explain) return { ...verdict, model };
  // If the model was inferred, the sub-history must infer the same model. Rebuilding the table drops the functions that
  // the sub-history does not use.
  const isMeant = (part: OperationTable): boolean =>
    isAsked || modelOrNull(tableOfOps([...opsOfTable(part)])) === model;
  const plain = { model, checker: plainChecker, initial, isMeant };
  const explanation = explainPlainly(table, plain, explanationLimits(limits, startMs));
  return { ...verdict, model, ...explained(explanation === null ? [] : [explanation]) };
}

/** Checks the registers of each initial value together, up to the first violation. */
function checkAsRegisters(check: Check, model: string, initials: unknown): HistoryVerdict {
  const leftMs = countdown(check.limits);
  const verdicts: HistoryVerdict[] = [];
  for (const { table, initial } of registerGroups(check.table, initials)) {
    const group = { ...check, table, limits: { ...check.limits, timeLimitMs: leftMs() } };
    const verdict = checkAsObject(group, startingAt(modelNamed(model), initial));
    if (verdict.kind === 'invalid') return named(group, verdict, initial);
    verdicts.push(verdict);
  }
  const evidence = [`${check.table.size} operations have a legal order (model ${model}).`];
  return verdicts.find(({ kind }) => kind === 'unknown' || verdicts.length === 1) ?? { kind: 'valid', model, evidence };
}

function checkAsObject(
  { table, explain, limits, startMs, isNilKnown, isInitialKnown }: Check,
  model: AnyModel | string,
): HistoryVerdict {
  const checked = checkLinearizability(table, model, limits);
  if (checked.kind !== 'invalid') return checked;
  const faulty = faultyParts(table, typeof model === 'string' ? modelNamed(model) : model, checked.violations);
  const budget = explanationLimits(limits, startMs);
  const { violations, explanations } = explain
    ? explainViolations(faulty.table, model, faulty.violations, budget)
    : { violations: faulty.violations, explanations: [] };
  const verdict = { ...checked, violations: violations.map(faulty.inWhole) };
  const evidence = explainedEvidence(verdict, explanations);
  const culprit = culpritOf(explanations) ?? verdict.violations[0]?.operations[0];
  const hints = [
    hasElements(model) ? failedWriteHint(faulty.table, culprit) : null,
    model === 'multi-register' ? initialStateHint(table) : null,
    !isInitialKnown && (model === 'register' || model === 'etcd-cas')
      ? initialValueHint(faulty.table, violations)
      : null,
    isNilKnown ? null : nilReadHint(culprit),
  ];
  return {
    ...verdict,
    evidence: [...evidence, ...hints.filter((hint) => hint !== null)],
    ...explained(explanations),
  };
}

/** Whether reads return the values that were written, and not sums of them. */
function hasElements(model: AnyModel | string): boolean {
  if (typeof model !== 'string') return registerRules(model) !== undefined;
  return !/counter|bank|monotonic|sessions|watch|echo/.test(model);
}

function explained(explanations: readonly Explanation[]): Pick<HistoryVerdict, 'explanations'> {
  return explanations.length === 0 ? {} : { explanations };
}
