import { remedyPart } from '#foundation';
import { evidenceOfVerdict, verdictOf } from '#harness/judge';
import type { ReportedRun } from '#harness/run';

const sentence = 'the run was cancelled before its time limit. No violation was found until then.';

/** The answer of a command whose run had passed when it was cancelled. The stored run keeps the verdict on the part that it covers. */
export function cancelledRun({ results, answer }: ReportedRun): Pick<ReportedRun, 'results' | 'answer'> {
  const { verdict } = verdictOf({ wanted: [], evidence: evidenceOfVerdict(results), findings: [], doubts: [sentence] });
  return {
    results: { ...results, verdict, sentence, reasonId: 'cancelled' },
    answer: () =>
      answer().with(0, [{ items: [`${verdict.toUpperCase()}: ${sentence}`] }, remedyPart(verdict, 'cancelled')]),
  };
}
