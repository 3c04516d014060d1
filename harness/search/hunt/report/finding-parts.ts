/** The parts of a hunt's screen that are about its findings. */

import { basename } from 'node:path';
import { type AnswerPart, oneLine, toCopy, withShortNames } from '#foundation';
import { knownEntryLine } from '#harness/judge';
import {
  briefFailure,
  codePart,
  explanationParts,
  failureWords,
  isTooLongToPrint,
  type ShownDifference,
  watchedMs,
} from '#harness/report';
import { explanationLine } from '../../explain/explanation-words.ts';
import { briefColumns } from '../../lab/answer-parts.ts';
import { exactParts } from '../../lab/exact-parts.ts';
import { wholeChange } from './change-answer.ts';
import { type HuntedSystem, type ReportedFailure, standingOf, storeCommand } from './hunt-report.ts';
import { listed } from './listed.ts';

const othersMin = 4;

/** Whether the finding is new, or may be. */
export function needsAttention(failure: ReportedFailure): boolean {
  return ['new', 'undecided'].includes(standingOf(failure));
}

/** What has failed, and what the change has to do with it. `label` null: the first line of the screen has its sentence. */
export function failureParts(
  failure: ReportedFailure,
  label: string | null,
  hunted: HuntedSystem,
): readonly AnswerPart[] {
  const evidence = standingSentence(failure);
  const items = [
    ...(label === null ? [] : [failureWords(failure).what]),
    ...(evidence === undefined ? [] : [withShortNames(evidence)]),
  ];
  return [
    { label: label ?? 'New', items },
    { label: 'Changed', items: changedItems(failure.difference, wholeChange(hunted)).map(withShortNames) },
  ];
}

/** Why it counts as new or as old. Undefined: nothing was compared. */
export function standingSentence({ violations: [{ evidence }] }: ReportedFailure): string | undefined {
  return evidence
    ?.replace(/^(?=fails )/, 'It ')
    .replace(/^the /, 'The ')
    .concat('.');
}

/** How to provoke it, and where it happens. `isCrowded`: other findings need the room of the experiments. */
export function stepsParts(failure: ReportedFailure, isCrowded: boolean): readonly AnswerPart[] {
  const { explanations } = failure;
  const explained = explanations.find(({ enough }) => enough !== null) ?? explanations[0];
  const told = explained === undefined ? [] : explanationParts(explained);
  const hasSteps = told.some(({ label }) => label !== 'Not known');
  const parts = hasSteps ? told : [unexplainedPart(failure), ...told];
  return [
    ...parts.map((part) => (isCrowded ? { ...part, items: part.items.slice(0, part.itemsMin) } : part)),
    codePart(failureWords(failure)),
    { label: 'Real nodes', items: [failure.onRealNodes ?? []].flat() },
    ...exactParts(failure.exact),
  ];
}

/** One line for each of the `others`. None repeats the sentence of `lead`, or another line. */
export function othersPart(lead: ReportedFailure, others: readonly ReportedFailure[]): AnswerPart {
  const lines = Map.groupBy(others, (other) => otherLine(lead, other));
  const items = [...lines].map(([line, { length }]) => (length === 1 ? line : `${line} (${length} findings)`));
  return { label: 'Also new', items, itemsMin: othersMin };
}

/** The paths and commands of a finding, in the order in which a user needs them. */
export function commandParts(failure: ReportedFailure, { store }: HuntedSystem, retests = true): readonly AnswerPart[] {
  const { directory, reproduce, replay, shrink, test, explanations, violations } = failure;
  const isExplained = explanations.some(({ gap }) => gap === null);
  // A file with the whole plan has no rate, and only its run leads to the old program.
  const retested =
    ((failure.exact ?? failure.whyWholeTest) ? directory : test) ?? (standingOf(failure) === 'new' ? directory : null);
  return [
    toCopy('Files', directory),
    toCopy('Reproduce', reproduce === undefined || isTooLongToPrint(reproduce) ? replay : reproduce),
    toCopy('Shrink', isExplained ? null : shrink),
    toCopy('After a fix', retests ? retested && storeCommand('retest', retested, store) : null),
    toCopy('Entry for "known"', knownEntryLine(violations[0])),
  ];
}

/** `whole`: as `wholeChange`. It is listed unless the first difference leads to one function. */
function changedItems(difference: ShownDifference | undefined, whole: readonly string[]): readonly string[] {
  const all = whole.length === 0 ? [] : [listed(whole, briefColumns)];
  if (difference === undefined) return all;
  const items = differenceItems(difference);
  if (typeof difference.code !== 'object') return [...all, ...items];
  // A new log line is enough to shift the timing.
  if (difference.shifted === null || whole.length < 2) return items;
  return [...items, `The timing shifts first, so the cause may be any of ${all.join()}.`];
}

function differenceItems({ kind, code, shifted, node: host, tested, baseline }: ShownDifference): readonly string[] {
  const node = kind === 'request' ? 'a client' : host;
  const inBaseline = `On the baseline, it ${baseline}.`;
  if (code === 'unknown') return [`With your change, ${node} ${tested}.`, inBaseline];
  if (code === 'none')
    return [
      `No changed function ran in the ${watchedMs / 1000} s before the builds differ.`,
      `With your change, ${node} ${tested}.`,
      inBaseline,
    ];
  const place = code.file === null || code.line === null ? '' : ` (${basename(code.file)}:${code.line})`;
  const when = shifted === null && code.isSinceInput ? 'After it' : 'Later';
  return [`${code.function}${place}`, `${when}, ${node} ${tested}.`, inBaseline];
}

function unexplainedPart({ run, workload, faults }: ReportedFailure): AnswerPart {
  const steps =
    faults.length === 0
      ? `Run the workload ${workload}. Run ${run} failed without any fault.`
      : `Run the workload ${workload} with the faults of run ${run}: ${faults.join(', ')}. "shrink" finds those that it needs.`;
  return { label: 'Steps', items: [steps] };
}

function otherLine(lead: ReportedFailure, other: ReportedFailure): string {
  const [first, own] = [lead, other].map(failureWords);
  if (first?.what !== own?.what) return briefFailure(other, briefColumns);
  if (own?.code && own.code !== first?.code) return oneLine(`The same failure in ${own.code}`, briefColumns);
  const [explained] = other.explanations;
  const cause = explained === undefined ? ', perhaps with another cause' : `; ${explanationLine(explained).trim()}`;
  return oneLine(`The same failure${cause}`, briefColumns);
}
