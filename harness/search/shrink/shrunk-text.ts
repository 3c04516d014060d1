import { type AnswerPart, counted, oneScreen, toCopy } from '#foundation';
import { clockMarginLines, codePart, explanationParts, failureWords } from '#harness/report';
import { runFiles } from '#harness/stored';
import { listPart, otherFailuresParts, runParts } from '../lab/answer-parts.ts';
import { exactParts } from '../lab/exact-parts.ts';
import { tallyText } from '../lab/tally.ts';
import type { KeptFault, ShrunkPlan } from './shrink-plan.ts';

/** `isExact`: the run was simulated, so it repeats. `test`: the test file of a reduced scene; null: none was written. */
export type ShrunkFacts = Readonly<{ isExact: boolean; test: string | null }>;

/** The answer of `shrink` for a plan. */
export function shrunkPlanText(result: ShrunkPlan, { isExact, test }: ShrunkFacts): string {
  const { fromSentence, anomalies, shrunk, explanation } = result;
  const others = otherFailuresParts(result.otherFailures);
  const explained = [...(explanation === undefined ? [] : explanationParts(explanation)), ...exactParts(result.exact)];
  const isScene = explanation?.scene !== undefined;
  if (shrunk === null)
    return oneScreen([
      isScene
        ? [{ items: ['UNKNOWN: the message schedule was not reduced.'] }, ...explained]
        : lostParts(result, isExact),
      isScene || result.exact === undefined ? others : [...explained, ...others],
    ]);
  const from = { sentence: fromSentence, exitWords: result.fromExitWords };
  const failure = failureWords(isScene ? from : shrunk);
  const change =
    anomalies === undefined
      ? []
      : [`${anomalyChange(anomalies)}; the same check fails. The original run: ${failureWords(from).what}`];
  return oneScreen([
    [{ items: [`INVALID: ${failure.what}`] }, { label: 'Note', items: change }],
    [...explained, codePart(failure), ...(isScene ? [] : planParts(result, shrunk.faults)), ...others],
    [
      toCopy('Page', runFiles(shrunk.directory).report.html),
      toCopy('Regression test', test),
      ...runParts(shrunk.directory, shrunk.command),
    ],
  ]);
}

function lostParts(
  { runs, isComplete, tally, before, after, exact }: ShrunkPlan,
  isExact: boolean,
): readonly AnswerPart[] {
  const remedy = isExact ? '"replay" shows what has changed.' : 'Raise --tries.';
  const stored = isComplete ? ` The stored plan ${tallyText(tally)}.` : '';
  const fresh = !isComplete || tally.tries === 0 ? '' : ` In fresh runs, the smallest one ${tallyText(tally)}.`;
  const sentence =
    before === after && exact === undefined
      ? `the violation did not come back in ${counted(runs, 'run')}.${stored}`
      : `no smaller plan was shown to fail again in ${counted(runs, 'run')}.${fresh}`;
  return [
    { items: [`UNKNOWN: ${sentence}`] },
    { label: 'To do', items: [isComplete ? remedy : 'Raise --time-limit.'] },
  ];
}

function planParts(result: ShrunkPlan, faults: readonly KeptFault[]): readonly AnswerPart[] {
  const { before, after, runs, isComplete, tally, explanation, clockMargin } = result;
  const early = isComplete ? '' : ' It was stopped early, so a smaller plan may fail too.';
  // Steps in words say more than the faults, which the page lists too.
  const faultsMin = explanation?.enough ? 1 : 6;
  return [
    { label: 'Before', items: [before] },
    {
      label: 'After',
      items: [after, `This plan ${tallyText(tally)}. Shrinking took ${counted(runs, 'run')}.${early}`],
    },
    listPart('Faults', faults.length === 0 ? ['no fault is needed.'] : faults.map(faultLine), faultsMin),
    { label: 'Clocks', items: clockMargin === undefined ? [] : clockMarginLines(clockMargin) },
  ];
}

/** One check may fail with several anomalies. */
function anomalyChange([was, is]: readonly [string | null, string | null]): string {
  return was === null || is === null ? 'The anomaly has changed' : `The anomaly has changed from "${was}" to "${is}"`;
}

/** The text of a fault may be cut, so it comes last. */
function faultLine({ text, isNeeded }: KeptFault): string {
  return `${isNeeded ? 'needed' : 'not shown to be needed'}: ${text}`;
}
