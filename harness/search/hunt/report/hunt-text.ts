import { existsSync } from 'node:fs';
import { counted, spanText, untestedLabel, visibleText } from '#foundation';
import { changeLines, coverageLines } from '#harness/coverage';
import { knownEntryLine } from '#harness/judge';
import { traitsOf } from '#harness/plan';
import { type Explained, explainedLines, labelled } from '#harness/report';
import { runFiles } from '#harness/stored';
import { exactLines } from '../../lab/exact-parts.ts';
import { differenceLines } from '../../lab/run-difference.ts';
import { sideFailureLines } from '../../lab/side-failures.ts';
import { promiseLines } from '../../lab/verdict-text.ts';
import { listSentence } from '../draws/case-list.ts';
import { memoryLines } from '../memory/memory-report.ts';
import { propertyLines } from '../runs/hunted-properties.ts';
import { stopLines, triedLines } from '../runs/tried.ts';
import { changeAnswer } from './change-answer.ts';
import { type HuntedSystem, type ReportedFailure, standingOf, type WorkerCounts } from './hunt-report.ts';
import type { WatchedHunt } from './page/hunt-watch.ts';

const lostShownMax = 10;
export const whyRunsDiffer =
  'A program or a client depends on something that is not simulated, such as rdrand or a file that a client changes.';

/** The whole report of a hunt, for its summary file. */
export function huntSummary(hunted: HuntedSystem & Partial<WatchedHunt>): string {
  const { verdict, sentence, failures, unknown, coverage, outlook, page = null } = hunted;
  const lines = [
    `${verdict.toUpperCase()}: ${sentence}`,
    ...standingLines(hunted),
    ...failures.flatMap((failure) => buildsLines(failure, failures)),
    '',
    runsLine(hunted),
    ...killedLines(hunted),
    ...(hunted.baseline === undefined ? [] : [`Baseline: ${hunted.baseline}`]),
    ...comparedLines(hunted),
    ...changedLines(hunted, Number.POSITIVE_INFINITY),
    reachedLine(hunted),
    ...promiseLines(hunted.promises),
    ...triedCases(hunted),
    ...untestedLines(hunted),
    ...assertionLines(hunted),
    ...stopLines(hunted.tried),
    ...(hunted.properties === undefined ? [] : propertyLines(hunted.properties)),
    ...(coverage === undefined ? [] : coverageLines(coverage)),
    ...(typeof coverage?.lcov === 'string' ? [`All lines: ${coverage.lcov}`] : []),
    ...repeatLines(hunted),
    ...workerLines(hunted.workers),
    ...unknown.flatMap(({ run, count, sentence: why, directory }) => [
      `Run ${run}${count === 1 ? '' : `, and ${count - 1} more like it,`} ended unknown: ${why}`,
      ...(directory === null ? [] : [`  ${directory}`]),
    ]),
    ...sideFailureLines(hunted.otherFailures),
    ...(outlook !== undefined && outlook.answer !== 'too early' ? [outlook.sentence] : []),
    ...(page === null ? [] : [`Page: ${page}`]),
    ...(failures.length === 0 ? [] : ['', `${counted(failures.length, 'finding')}:`]),
    ...failures.flatMap(findingLines),
  ];
  return visibleText(`${lines.join('\n')}\n`);
}

function findingLines(failure: ReportedFailure, index: number): readonly string[] {
  const { count, sentence, directory, reproduce, replay, shrink, later } = failure;
  return [
    '',
    `${index + 1}. ${sentence}   (${counted(count, 'run')})`,
    ...[...explanationLines(failure), ...exactLines(failure.exact), failure.onRealNodes ?? []]
      .flat()
      .map((line) => `   ${line}`),
    `Files: ${directory}`,
    `Reproduce: ${reproduce ?? replay}`,
    `Shrink: ${shrink}`,
    ...(failure.test === undefined ? [] : [`Test: ${failure.test}`]),
    ...(failure.test && failure.whyWholeTest ? [`It has the whole plan: ${failure.whyWholeTest}`] : []),
    ...(failure.whyNoTest === undefined ? [] : [`No regression test: ${failure.whyNoTest}`]),
    ...knownEntries(failure).map((entry) => `Entry for "known": ${entry}`),
    // The files of these runs are gone, so only their commands repeat them.
    ...later.flatMap((one) => (one.reproduce === undefined ? [] : `Run ${one.run} has it too: ${one.reproduce}`)),
  ];
}

export const standingLabels = {
  new: 'New:',
  undecided: 'Undecided:',
  baseline: 'Also on the baseline:',
  known: 'Known:',
} as const;

/** Says for each finding whether it is old. Empty: all are new, and there is no baseline. */
function standingLines({ baseline, failures }: HuntedSystem): readonly string[] {
  if (baseline === undefined && failures.every((failure) => standingOf(failure) === 'new')) return [];
  const width = (baseline === undefined ? standingLabels.undecided : standingLabels.baseline).length + 2;
  return failures.flatMap(({ sentence, ticket, violations: [{ standing = 'new', evidence }] }) => [
    `${standingLabels[standing].padEnd(width)}${ticket === undefined ? '' : `${ticket}: `}${sentence}`,
    ...(evidence === undefined ? [] : [`${' '.repeat(width)}${evidence}`]),
  ]);
}

function buildsLines({ sentence, difference }: ReportedFailure, all: readonly ReportedFailure[]): readonly string[] {
  if (difference === undefined) return [];
  const isOnly = all.filter((one) => one.difference !== undefined).length === 1;
  return ['', ...(isOnly ? [] : [sentence]), ...difference.lines, `Side by side: ${difference.page}`];
}

/** The entries that would list the violations of a finding as known. */
export function knownEntries({ violations }: ReportedFailure): readonly string[] {
  return violations
    .filter(({ standing }) => standing !== 'known')
    .map((one, at) => knownEntryLine(one, at === 0 ? undefined : one.sentence));
}

export function comparedLines({ compared, verdict }: HuntedSystem): readonly string[] {
  if (compared === undefined || verdict === 'invalid') return [];
  return [
    `The builds behaved alike in ${compared.alike} of ${counted(compared.runs, 'compared run')}, up to the violation.`,
  ];
}

/** Says what differs from the baseline, and what of that ran. Empty: the hunt had no baseline. */
export function changedLines(hunted: HuntedSystem, namesMax: number): readonly string[] {
  const { baseline, coverage, changedFiles = [], definitionChange } = hunted;
  if (baseline === undefined) return [];
  const { tested, neverRan } = changeAnswer(hunted);
  return [
    ...tested.map((text) => `Tested: ${text}`),
    ...(neverRan.length === 0 ? [] : [`Never ran: ${neverRan.join(' ')}`]),
    ...(coverage?.changes ?? []).flatMap((change) => ('obstacle' in change ? [] : changeLines(change, namesMax))),
    ...(changedFiles.length === 0 ? [] : [`Changed files: ${changedFiles.join(', ')}.`]),
    ...(definitionChange?.weakened ?? []).map((phrase) => `The change ${phrase}.`),
  ];
}

function explanationLines({ explanations, alsoSeen }: ReportedFailure): readonly string[] {
  return [
    ...explanations.flatMap((explained, index) => [
      ...(index === 0 ? [] : ['It also came in another way:']),
      ...explainedLines(explained),
      ...runLines(explained),
    ]),
    ...labelled({ label: 'Also seen', lines: alsoSeen }),
  ];
}

/** The faults and the cases of all runs, whatever their verdicts. */
export function triedCases(hunted: HuntedSystem): readonly string[] {
  const { tried, runsWithHolds = 0, list, memory } = hunted;
  return [
    ...triedLines(tried),
    ...(runsWithHolds === 0 ? [] : [`Races: ${runsWithHolds} of ${runsText(hunted)} delayed threads.`]),
    ...(list === undefined ? [] : [listSentence(list)]),
    ...(memory === undefined ? [] : memoryLines(memory)),
  ];
}

export function runsLine({ runs, environments = [], firstSeed, durationMs, isInterrupted }: HuntedSystem): string {
  const total = counted(runs.valid + runs.unknown + runs.invalid, 'run');
  const each = environments.map(({ environment, runs: count }) => `${count} ${traitsOf(environment).where}`);
  const where = each.length > 1 ? ` (${each.join(', ')})` : '';
  return `${total}${where} in ${spanText(durationMs)}, from seed ${firstSeed}${isInterrupted ? ', interrupted' : ''}: ${verdictCounts(runs)}.`;
}

/** Says which findings come from killed hunts. */
export function killedLines({ failures }: HuntedSystem): readonly string[] {
  return [...Map.groupBy(failures, ({ killedHunt }) => killedHunt)].flatMap(([folder, { length }]) =>
    folder === undefined
      ? []
      : `${counted(length, 'finding')} came from a hunt that was killed before its verdict: ${folder}`,
  );
}

/** The results so far, for the list of hunts and for the line of progress. */
export function resultTexts(hunted: HuntedSystem): Readonly<Record<'counts' | 'progress', string>> {
  const { runs, failures } = hunted;
  const unknown = runs.unknown === 0 ? '' : ` (${runs.unknown} unknown)`;
  const found = failures.length === 0 ? 'no finding' : counted(failures.length, 'finding');
  const all = runsText(hunted);
  return { counts: `${all}: ${verdictCounts(runs)}; ${found}`, progress: `${all}${unknown}, ${found}` };
}

export function runsText({ runs }: HuntedSystem): string {
  return counted(runs.valid + runs.unknown + runs.invalid, 'run');
}

function verdictCounts({ valid, unknown, invalid }: HuntedSystem['runs']): string {
  return `${valid} valid, ${unknown} unknown, ${invalid} invalid`;
}

export function reachedLine({ reached }: HuntedSystem): string {
  return (
    `Reached: ${counted(reached.leaderChanges, 'kind')} of fault with a change of leader, ` +
    `${counted(reached.clientErrors, 'kind')} of client error, ${counted(reached.logLines, 'kind')} of log line.`
  );
}

/** Empty: all runs were made on this machine. */
export function workerLines(workers: WorkerCounts | undefined): readonly string[] {
  if (workers === undefined) return [];
  const { wanted, started, lost, obstacle } = workers;
  const more = lost.length - lostShownMax;
  return [
    `Workers: ${wanted} wanted, ${started} started, ${lost.length} lost.`,
    ...lost.slice(0, lostShownMax).map((sentence) => `  ${sentence}`),
    ...(more > 0 ? [`  and ${more} more`] : []),
    ...(obstacle === null ? [] : [`  ${obstacle}`]),
  ];
}

function untestedLines({ notTested }: HuntedSystem): readonly string[] {
  return notTested.map((text) => `${untestedLabel}: ${text}.`);
}

function assertionLines({ assertions, properties }: HuntedSystem): readonly string[] {
  if (assertions === undefined || properties !== undefined) return [];
  const { met, neverTrue } = assertions;
  return [
    `${met.length} of ${counted(met.length + neverTrue.length, 'assertion')} came true.`,
    ...neverTrue.map((message) => `  Never true: ${message}`),
  ];
}

export function repeatLines({ repeats }: HuntedSystem): readonly string[] {
  if (repeats === undefined || repeats.twice === 0) return [];
  const { twice, different, first } = repeats;
  if (first === null) return [`${counted(twice, 'seed')} ran twice, with the same run both times.`];
  return [
    `The system does not repeat: ${counted(twice, 'seed')} ran twice, and ${different} gave different runs, first seed ${first.seed}.`,
    ...differenceLines(first.difference, ['one run', 'the other']),
    ...first.directories.map((directory) => `  ${directory}`),
    whyRunsDiffer,
  ];
}

/** Where to look next. */
function runLines({ enough, directories: { failingTwin, result } }: Explained): readonly string[] {
  const { svg = '', test = '' } = result === null ? {} : runFiles(result).scene;
  return [
    ...(failingTwin === null ? [] : labelled({ label: 'Look at', lines: [runFiles(failingTwin).report.html] })),
    ...(enough === null || result === null ? [] : labelled({ label: 'Short run', lines: [result] })),
    ...labelled({ label: 'Diagram', lines: [svg].filter(existsSync) }),
    ...labelled({ label: 'Regression test', lines: [test].filter(existsSync) }),
  ];
}
