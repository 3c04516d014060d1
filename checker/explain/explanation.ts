import { anomalyPage } from './anomaly-page.ts';
import { cycleSvg } from './cycle-svg.ts';
import type { LinearizabilityExplanation } from './explain-linearizability.ts';
import type { PlainExplanation } from './explain-plainly.ts';
import type { TransactionsExplanation } from './explain-transactions.ts';
import { type ExplanationInWords, explanationSentences } from './explanation-sentences.ts';
import { withShortStrings } from './left-out.ts';
import { minimalHistory, minimalSessions } from './minimal-history.ts';
import { plainPage } from './plain-page.ts';
import { timelineSvg } from './timeline-svg.ts';
import { violationPage } from './violation-page.ts';

/** Explains why a history is invalid, for any kind of model. JSON-serializable. */
export type Explanation = LinearizabilityExplanation | TransactionsExplanation | PlainExplanation;

/** An explanation in every output format. The page and the diagram are drawn when they are read. Only `minimal` has long values in full. */
export type ExplanationForms = Readonly<{
  words: ExplanationInWords;
  /** A self-contained page. */
  html: string;
  /** A diagram of the first explanation. Null for plain checkers, which look at each item separately. */
  svg: string | null;
  /** The lines of a history that `check` can read and that is invalid for the same reason. */
  minimal: readonly string[];
}>;

/**
 * Renders the explanations of one history in every format. Returns null if there are none. `anomaly`: the heading of the page,
 * from the verdict.
 *
 * ```ts
 * import { writeFileSync } from 'node:fs';
 * import { checkFile, explanationForms } from 'ballotproof/checker';
 *
 * const { verdict } = await checkFile('history.jsonl', { explain: true });
 * const forms = explanationForms(verdict.explanations ?? []);
 * if (forms) writeFileSync('violation.html', forms.html);
 * ```
 */
export function explanationForms(explanations: readonly Explanation[], anomaly?: string): ExplanationForms | null {
  const [whole] = explanations;
  const shown = withShortStrings(explanations);
  const [first] = shown;
  if (whole === undefined || first === undefined) return null;
  const witness = whole.kind === 'transactions' ? whole.transactions : whole.operations;
  if (first.kind === 'transactions') {
    const { transactions, transactionCount } = first;
    const size = `${transactions.length} of ${transactionCount} transactions are enough to show the anomaly.`;
    return {
      words: { sentences: [size], operations: [] },
      get html() {
        return anomalyPage(first, anomaly);
      },
      get svg() {
        return cycleSvg(first);
      },
      minimal: first.hasRealTime ? minimalHistory(witness) : minimalSessions(witness),
    };
  }
  if (first.kind === 'plain') {
    const { operations, operationCount, isMinimal, sentences } = first;
    const size = `${operations.length} of ${operationCount} operations are enough to show the violation${isMinimal ? '' : '; there was no time to shrink the set'}.`;
    return {
      words: { sentences: [size, ...sentences], operations: [] },
      get html() {
        return plainPage(first, anomaly);
      },
      svg: null,
      minimal: minimalHistory(witness),
    };
  }
  const others = shown.filter((each) => each.kind === 'linearizability');
  return {
    words: explanationSentences(first),
    get html() {
      return violationPage(others, anomaly);
    },
    get svg() {
      return timelineSvg(first);
    },
    minimal: minimalHistory(witness),
  };
}
