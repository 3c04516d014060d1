import type { Verdict } from '../verdict.ts';
import type { TransactionsResult } from './check-transactions.ts';
import type { JudgedTransactions } from './judge-by-sessions.ts';
import { ordersVersionsInRealTime } from './versions-in-real-time.ts';

const namesShownMax = 8;
/** The number of sentences shown from the start and from the end of an explanation. */
const sentencesShownMax = 12;
/** Length of an example in characters. */
const exampleMax = 2_000;

/** The result of a check as a verdict: the anomalies in sentences, an example of each, and the models ruled out. */
export function transactionVerdict(result: JudgedTransactions): Verdict {
  const { kind, anomalyTypes, counts, anomalies, consistency, not, alsoNot, notRuledOut, transactionCount, stopped } =
    result;
  const allowed = result.allowedAnomalyTypes;
  const models = consistency.join(' and ');
  if (kind === 'valid') {
    return {
      kind,
      evidence: [
        `${transactionCount} transactions show no anomaly that ${models} forbids.`,
        ...(allowed.length === 0 ? [] : [`Seen but allowed: ${allowed.join(', ')}.`]),
        ...independent(result),
        ...unorderedKeys(result),
        ...sessionsLookedAt(result),
        standing(notRuledOut),
      ],
      details: result,
    };
  }
  const shown = anomalySentences(anomalyTypes, { counts, anomalies });
  const reported = stopped === null ? shown : [...shown, stoppedAt(stopped, transactionCount)];
  if (kind === 'unknown') return { kind, reasons: reported, details: result };
  const ruledOut = `Ruled out: ${[...not, ...alsoNot].join(', ')}.`;
  return { kind, evidence: [...reported, ruledOut, standing(notRuledOut)], details: result };
}

function independent({ dependencyCount }: TransactionsResult): readonly string[] {
  if (dependencyCount > 0) return [];
  return ['No transaction read or overwrote a write of another one, so this shows little about the system.'];
}

function unorderedKeys({ unorderedKeyCount: count, consistency }: TransactionsResult): readonly string[] {
  if (count === 0) return [];
  const unknown = `The version order of ${count} ${count === 1 ? 'key' : 'keys'} is not fully known, so cycles may be missed.`;
  if (consistency.some(ordersVersionsInRealTime)) return [unknown];
  const options =
    '--linearizable-keys, --sequential-keys or --wfr-keys (linearizableKeys, sequentialKeys, writesFollowReads)';
  return [`${unknown} Real time was not used to order them. If the system promises it, add ${options}.`];
}

/** Why the order of commits was not fully checked. Empty if it was. */
function sessionsLookedAt({ sessions }: JudgedTransactions): readonly string[] {
  if (sessions === undefined || (sessions !== null && sessions.stopped === null)) return [];
  const why =
    sessions === null
      ? 'the product of transactions and sessions is too large. Check fewer transactions at a time'
      : `the ${sessions.stopped} limit was reached. Raise it`;
  return [`The order of commits was not fully checked, because ${why}.`];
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
  return [`For example: ${text.length <= exampleMax ? text : `${text.slice(0, exampleMax)}…`}`];
}
