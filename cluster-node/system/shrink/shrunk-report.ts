import {
  diagramRows,
  diagramSvg,
  diagramText,
  eventsAround,
  recordRun,
  type SimScenario,
} from '#cluster-node/simulator';
import { counted, shellQuoted, toCopy, wholeAnswer } from '#foundation';
import { systemJson } from '#quorums';
import { headLines, outcomeLines } from '../replay/scenario-lines.ts';
import { type ShrunkRun } from './shrink-run.ts';

/** Maximum number of diagram rows. */
const rowsMax = 150;

/** The result of `shrink` as plain data. */
export function shrunkReport({ shrunk, file, tookMs }: ShrunkRun): object {
  const { scenario, outcome, violation, runs, isMinimal } = shrunk;
  const asInFile = { ...scenario, system: systemJson(scenario.system) };
  return { version: 1, file, runs, isMinimal, durationMs: tookMs, scenario: asInFile, outcome, violation };
}

/** The diagram of the small scenario as SVG. */
export function shrunkSvg({ shrunk: { scenario } }: ShrunkRun): string {
  const { names, events } = recordRun(scenario);
  return diagramSvg(diagramRows(eventsAround(events, null, false), names), names, scenario.because);
}

/** The small scenario as text, with its diagram. `svg`: the file that has the diagram instead (default: none). */
export function shrunkText({ before, shrunk, file, tookMs }: ShrunkRun, svg?: string): string {
  const { scenario, outcome, violation, runs, isMinimal } = shrunk;
  const { names, events } = recordRun(scenario);
  const rows = svg === undefined ? diagramRows(eventsAround(events, null, false), names) : [];
  const left = Math.max(0, rows.length - rowsMax);
  const head = [
    ...headLines(scenario),
    ...(left === 0 ? [] : [`${left} earlier rows are hidden; "replay" shows them.`]),
  ];
  const outcomes = [
    ...outcomeLines(outcome),
    ...(violation.fingerprint === outcome.violation?.fingerprint
      ? []
      : [`Preserved violation, which real nodes can show: ${violation.judge}: ${violation.message}`]),
    `From ${sizeText(before)} to ${sizeText(scenario)} in ${runs} runs and ${(tookMs / 1000).toFixed(1)} s; ` +
      (isMinimal ? 'nothing more can be removed.' : 'stopped early: more may be removable.'),
  ];
  return wholeAnswer([
    [
      { items: head },
      { items: svg === undefined ? diagramText(rows.slice(left), names) : [], isToCopy: true },
      { items: outcomes },
      toCopy('Diagram', svg),
      toCopy('Reproduce', `npx ballotproof replay ${shellQuoted(file)}`),
    ],
  ]);
}

/** The size of a scenario in words. */
export function sizeText({ operations, faults, messages }: SimScenario): string {
  return `${counted(operations.length, 'operation')}, ${counted(faults.length, 'fault')} and ${counted(messages.length, 'message rule')}`;
}
