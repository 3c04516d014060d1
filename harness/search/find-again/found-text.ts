import { commandOn, oneScreen, shownPath, toCopy, withShortNames } from '#foundation';
import { traitsOf } from '#harness/plan';
import { codePart, explanationParts, failureWords } from '#harness/report';
import { otherFailuresParts, runParts, verdictParts } from '../lab/answer-parts.ts';
import type { RepeatableRun } from '../lab/repeatable-run.ts';
import { comparisonLines, type ReplayedSimulation, replayedSimulationText } from '../replay/replay-simulation.ts';
import { readExactLink } from './exact-run.ts';
import type { Finished } from './finish-explanation.ts';
import type { FoundAgain } from './replay-failure.ts';

/** The answer of `replay` after a search. A retest on real nodes needs the rate of failure, so that has to be measured before the fix. */
export function foundText(result: FoundAgain, stored: RepeatableRun): string {
  const { directory } = stored.files;
  const { verdict, sentence, storedSentence, storedExitWords, found, explanation, obstacles } = result;
  const before = {
    label: 'Stored',
    items: [failureWords({ sentence: storedSentence, exitWords: storedExitWords }).what],
  };
  const head = [...verdictParts(verdict, { head: sentence }), before];
  const optional = (label: string, text: string | undefined) => ({
    label,
    items: text === undefined ? [] : [withShortNames(text)],
  });
  const comparison = { items: found?.repeats === true ? [] : comparisonLines(result).map(withShortNames), itemsMin: 3 };
  const rest = [{ label: 'Not tried', items: obstacles }, ...otherFailuresParts(result.otherFailures)];
  // The stored run may be read-only, and then does not point to the exact one.
  const retest = (run: string) => toCopy('After a fix', commandOn('retest', run));
  if (found === null) {
    const longer = stored.isSupervised ? 'Raise --tries' : 'Search longer with "--environment sim --tries 200"';
    const remedy = `That does not show that the failure is gone. ${longer}, or use "hunt".`;
    return oneScreen([[...head, ...rest, { label: 'To do', items: [remedy] }, retest(directory)], [comparison]]);
  }
  const failure = failureWords(found);
  const isSimulated = traitsOf(found.environment).isVirtual;
  const how = `The local run has ${found.plan}, and seed ${found.seed}. ${repetitionText(found.repeats)}`;
  const isExplained = explanation !== undefined && result.architecture === undefined && found.repeats === true;
  return oneScreen([
    [...head, { label: 'Local', items: [failure.what] }, codePart(failure)],
    [
      ...(isExplained ? explanationParts(explanation) : [{ items: isSimulated ? [how] : [] }]),
      optional('Not known', (found.repeats === null && explanation?.gap) || undefined),
      optional('In common', result.tie),
      optional('Real nodes', result.onRealNodes),
      comparison,
      ...rest,
    ],
    [
      ...runParts(found.directory),
      toCopy('Regression test', result.test && shownPath(result.test)),
      optional('No test', result.whyNoTest),
      toCopy(
        'For a regression test',
        isExplained && (result.test ?? result.whyNoTest) === undefined ? exporting(directory) : null,
      ),
      toCopy(
        'Before a fix',
        isSimulated || stored.isSupervised ? null : `${commandOn('replay', directory)} --tries 10`,
      ),
      retest(isSimulated && readExactLink(stored.files) === null ? found.directory : directory),
    ],
  ]);
}

/** The answer of `replay` for a simulated run that has failed again at once. */
export function finishedText(result: ReplayedSimulation & Finished): string {
  const { explanation, test, whyNoTest, otherFailures } = result;
  const paths = [
    ...(test === undefined ? [] : [`Regression test: ${shownPath(test)}`]),
    ...(whyNoTest === undefined ? [] : [`No test: ${whyNoTest}`]),
  ];
  return replayedSimulationText(result, paths, [
    ...(explanation === undefined ? [] : explanationParts(explanation)),
    ...otherFailuresParts(otherFailures),
  ]);
}

/** Without steps that fail in a fresh cluster, only more runs can give a file with a rate. */
function exporting(directory: string): string {
  return `${commandOn('export', directory)} --test FILE`;
}

function repetitionText(repeats: boolean | null): string {
  if (repeats === null) return 'An interrupt has stopped its second run.';
  return repeats
    ? 'It repeats exactly, so give it to "replay", "shrink" and "retest".'
    : 'It does not repeat: a second run of it differed.';
}
