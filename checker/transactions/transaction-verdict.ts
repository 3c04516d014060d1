import type { Verdict } from '../verdict.ts';
import type { TransactionsResult } from './check-transactions.ts';
import type { Asked } from './transaction-question.ts';

/** The anomalies of a history, and what the search for an order of commits has shown. */
export type JudgedTransactions = TransactionsResult &
  Readonly<{
    /** The levels for which a replay has verified an order of commits, the strongest last. */
    proved: readonly string[];
    /** If the history is valid: the rows of the transactions that committed, in such an order. */
    commitOrder?: readonly number[];
    /** The values that several transactions wrote to one key, and the reads of them, which were left out. */
    duplicateWrites: number;
    untracedReads: number;
    /** The reads of values that nobody wrote, if they were left out. */
    ignoredReads: number;
  }>;

/** The code of a verdict that found no violation, and has no method to prove that there is none. */
export const noCompleteMethod = 'no-complete-method';

const namesShownMax = 8;
/** The number of sentences shown from the start and from the end of an explanation. */
const sentencesShownMax = 12;
/** Length of an example in characters. */
const exampleMax = 2_000;

/** The result of a check as a verdict: the anomalies in sentences, an example of each, and the models ruled out. */
export function transactionVerdict(result: JudgedTransactions, asked: Asked): Verdict {
  const { kind, anomalyTypes, not, alsoNot, notRuledOut, transactionCount, stopped, duplicateWrites } = result;
  if (kind === 'valid') return validVerdict(result, asked);
  const shown = anomalySentences(anomalyTypes, result);
  const reported = stopped === null ? shown : [...shown, stoppedAt(stopped, transactionCount)];
  if (kind === 'invalid') {
    const ruledOut = `Ruled out: ${[...not, ...alsoNot].join(', ')}.`;
    return {
      kind,
      evidence: [
        ...reported.toSpliced(1, 0, ...meaningOf(asked)),
        ...strongestProved(result),
        ruledOut,
        standing(notRuledOut),
      ],
    };
  }
  if (stopped !== null)
    return {
      kind,
      reasonId: 'checkLimit',
      reasons: [...reported, strongestProved(result)[0] ?? 'No level was proved.'],
    };
  return duplicateWrites > 0
    ? { kind, code: noCompleteMethod, reasons: [repeatedValues] }
    : { kind, reasons: reported };
}

function validVerdict(result: JudgedTransactions, asked: Asked): Verdict {
  const { transactionCount, allowedAnomalyTypes: allowed, ignoredReads } = result;
  const { model, level } = asked;
  const clean = `${transactionCount} transactions show no anomaly that ${model} forbids`;
  const notes = [
    ...meaningOf(asked),
    ...(allowed.length === 0 ? [] : [`Seen but allowed: ${allowed.join(', ')}.`]),
    ...independent(result),
  ];
  // The forms of read uncommitted forbid only cycles of writes, and the search for cycles finds all of those.
  if (level === undefined) return { kind: 'valid', evidence: [`${clean}.`, ...notes] };
  if (result.proved.includes(model))
    return {
      kind: 'valid',
      evidence: [`${clean}.`, 'An order of commits explains all their reads, and a replay has verified it.', ...notes],
    };
  const gap =
    ignoredReads > 0
      ? `the reads of values that nobody wrote were left out (${ignoredReads})`
      : 'there is no complete method for this model';
  const evidence = [
    `${clean}, but that is no proof: ${gap}.`,
    ...strongestProved(result),
    ...notes,
    ...(level.name === model ? [] : unorderedKeys(result)),
  ];
  return { kind: 'valid', code: noCompleteMethod, evidence };
}

const repeatedValues =
  'Several transactions wrote the same value to one key, and there is no complete method for repeated values. Write each value once.';

/** Databases and papers mean different things by these names. */
const meanings: Readonly<Record<string, string>> = {
  'repeatable-read':
    "Here repeatable-read is Adya's level, which forbids write skew. For PostgreSQL's level of that name, ask for snapshot-isolation.",
  'read-committed':
    "Here read-committed is Adya's level, in which a view may go backwards. To forbid that, ask for monotonic-atomic-view.",
  'causal-cerone': 'Here causal consistency includes the order of each process.',
};

function meaningOf({ model, level, hasRealTime }: Asked): readonly string[] {
  const meaning = meanings[model] ?? [];
  if (hasRealTime || level === undefined || model === 'causal-cerone') return [meaning].flat();
  const sessions = `Without times, ${model} includes the order of each session`;
  return model === 'read-committed'
    ? [`${sessions}, and forbids a view to go backwards.`]
    : [meaning, `${sessions}.`].flat();
}

function strongestProved({ proved }: JudgedTransactions): readonly string[] {
  return proved.slice(-1).map((level) => `The strongest level that was proved is ${level}.`);
}

function independent({ dependencyCount }: TransactionsResult): readonly string[] {
  if (dependencyCount > 0) return [];
  return ['No transaction read or overwrote a write of another one, so this shows little about the system.'];
}

function unorderedKeys({ unorderedKeyCount: count }: TransactionsResult): readonly string[] {
  if (count === 0) return [];
  const unknown = `The version order of ${count} ${count === 1 ? 'key' : 'keys'} is not fully known, so cycles may be missed.`;
  const options =
    '--linearizable-keys, --sequential-keys or --wfr-keys (linearizableKeys, sequentialKeys, writesFollowReads)';
  return [`${unknown} Real time was not used to order them. If the system promises it, add ${options}.`];
}

const nothingDepends = 'no transaction could be shown to depend on another, so nothing is known.';

/** The anomalies in sentences: the number of cases, and an example of each. */
export function anomalySentences(
  types: readonly string[],
  { counts, anomalies }: Pick<TransactionsResult, 'counts' | 'anomalies'>,
): readonly string[] {
  return types.flatMap((type) => {
    if (type === 'empty-transaction-graph') return [`${type}: ${nothingDepends}`];
    const count = counts[type] ?? 0;
    const explanation = explanationOf(anomalies[type]?.[0]);
    return [`${type}: ${count} ${count === 1 ? 'case' : 'cases'}.`, ...explanation];
  });
}

function stoppedAt({ limit, stage }: NonNullable<TransactionsResult['stopped']>, transactionCount: number): string {
  const reached = `The ${limit} limit was reached while checking the ${stage} of ${transactionCount} transactions, so anomalies may be missing.`;
  return `${reached} Raise the ${limit} limit, check fewer transactions at a time, or choose a weaker consistency model.`;
}

function standing(notRuledOut: readonly string[]): string {
  const shown = notRuledOut.slice(0, namesShownMax).join(', ');
  return `Not ruled out: ${shown || 'none'}${notRuledOut.length > namesShownMax ? ', …' : ''}.`;
}

/** Cycles have an explanation in sentences. Other cases are shown as JSON. */
function explanationOf(anomaly: Readonly<Record<string, unknown>> | undefined): readonly string[] {
  if (anomaly === undefined) return [];
  const { explanation } = anomaly;
  if (Array.isArray(explanation)) {
    const sentences = explanation.map(String);
    if (sentences.length <= 2 * sentencesShownMax) return sentences;
    const left = `… (${sentences.length - 2 * sentencesShownMax} sentences left out)`;
    return [...sentences.slice(0, sentencesShownMax), left, ...sentences.slice(-sentencesShownMax)];
  }
  const text = JSON.stringify(anomaly);
  return [
    text.length <= exampleMax ? `For example: ${text}` : 'Its transactions are too long to show here; --json has them.',
  ];
}
