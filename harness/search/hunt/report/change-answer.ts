/** What the answer of a hunt with a baseline says about the change. Nothing of it alters the verdict. */

import { basename } from 'node:path';
import { counted, withShortNames } from '#foundation';
import { changeLines, lineRanges, type ProgramChange, type ReportedLine } from '#harness/coverage';
import { faultSubject, limit, type WantedProof } from '#harness/judge';
import type { DifferenceReport } from '../draws/difference-draws.ts';
import { unlisted } from '../draws/undrawn.ts';
import type { HuntedSystem } from './hunt-report.ts';
import { sentenceOfClauses } from './hunt-sentence.ts';
import { listed } from './listed.ts';

/** Something that the runs have not shown. `head` continues "but" in the first line; null: it does not belong there. */
type Gap = Readonly<{ head: string | null; items: readonly string[] }>;

export type ChangeAnswer = Readonly<Record<'neverRan' | 'tested', readonly string[]>>;

type Compared = Exclude<ProgramChange, { obstacle: string }>;

/** The names in the first line leave room for its other facts. */
const headColumns = 45;

/** Adds what the runs have not shown of the change to the sentence of a valid hunt. */
export function withChangeInSentence(hunted: HuntedSystem): HuntedSystem {
  if (hunted.baseline === undefined || hunted.clauses === undefined) return hunted;
  const [result, ...limits] = hunted.clauses;
  const gaps = [...weakerDefinition(hunted), ...neverRan(hunted), ...spoiledRuns(hunted), ...doubts(hunted)];
  const heads = [...new Set(gaps.flatMap(({ head }) => head ?? []))];
  if (heads.length === 0) return hunted;
  return { ...hunted, ...sentenceOfClauses([`${result}, but ${heads.join(', and ')}`, ...limits]) };
}

export function changeAnswer(hunted: HuntedSystem): ChangeAnswer {
  if (hunted.baseline === undefined) return { neverRan: [], tested: [] };
  return { neverRan: neverRan(hunted).flatMap(({ items }) => items), tested: tested(hunted) };
}

/** The entries of the account for what has changed, and may not have been tested. */
export function changeLimits(hunted: HuntedSystem): readonly WantedProof[] {
  const gaps = hunted.baseline === undefined ? [] : [...weakerDefinition(hunted), ...doubts(hunted)];
  return gaps.flatMap(({ items }) => items.map((item) => limit(item.replace(/\.$/, ''))));
}

/** The lines, functions and files of the change that may have run. */
export function wholeChange(hunted: HuntedSystem): readonly string[] {
  return [
    ...lineRanges(linesOf(hunted).filter(({ state }) => state !== 'untested')),
    ...functionsWithoutLines(hunted).flatMap(({ name, state }) => (state === 'untested' ? [] : name)),
    ...(hunted.changedFiles ?? []),
  ].map(withShortNames);
}

function tested(hunted: HuntedSystem): readonly string[] {
  const { aimedFaults, differences, baselineData, costs } = hunted;
  const lines = linesOf(hunted);
  const ran = lines.filter(({ state }) => state === 'ran');
  const removed = ran.filter(({ isRemoved }) => isRemoved).length;
  const onBaseline = removed === 0 ? '' : ` (${counted(removed, 'removed line')} on the baseline)`;
  const sentences = [
    ...(lines.length > 0
      ? [`${ran.length} of ${counted(lines.length, 'changed line')} ran${onBaseline}.`]
      : programsOf(hunted).flatMap((change) => changeLines(change, 0).slice(0, 1))),
    ...(aimedFaults === undefined || wholeChange(hunted).length === (hunted.changedFiles ?? []).length
      ? []
      : [`The hunt aimed ${counted(aimedFaults, 'fault')} at the change.`]),
    ...(differences?.runs ? [differencesText(differences)] : []),
    ...(baselineData?.state === 'kept' ? ["The change starts on the baseline's data."] : []),
    ...(costs?.compared.length ? [`Costs were compared under ${listed(costs.compared)}.`] : []),
  ];
  return sentences.length === 0 ? [] : [sentences.join(' ')];
}

function differencesText({ runs, differed, struck, isWithoutFaults }: DifferenceReport): string {
  const all = counted(runs, 'short run');
  if (differed === 0) return `The builds never differed in ${all}, apart from logs.`;
  const when = isWithoutFaults ? 'even without faults' : `in ${differed} of ${all}`;
  return `The builds differed ${when}, and ${counted(struck, 'fault')} hit there.`;
}

function neverRan(hunted: HuntedSystem): readonly Gap[] {
  const [lines, functions] = [linesOf(hunted), functionsWithoutLines(hunted)];
  const missed = lines.filter(({ state }) => state === 'untested');
  const partly = lines.filter(({ state }) => state === 'partly');
  const uncalled = functions.filter(({ state }) => state === 'untested').map(({ name }) => withShortNames(name));
  const allFunctions = programsOf(hunted).flatMap((one) => one.functions);
  const advice = (some: readonly ReportedLine[]): string => {
    const needsError = some.some(({ mayHandleError }) => mayHandleError) && !('error' in hunted.tried.faults);
    if (needsError && hunted.untried.faults.includes('error'))
      return 'To reach code after a failed call, hunt until "error" is tried.';
    return needsError &&
      hunted.shown.wanted.some(({ subject, why }) => subject === faultSubject('error') && why === unlisted)
      ? 'To reach code after a failed call, add "error" to hunt.faults.'
      : 'To reach that code, add an action, a setting or a fault that leads there, or hunt longer.';
  };
  const oldRuns = Math.max(0, ...programsOf(hunted).map(({ baselineRuns }) => baselineRuns));
  const asked =
    oldRuns > 0 && missed.some(({ isRemoved }) => isRemoved)
      ? ` Removed lines were watched in ${counted(oldRuns, 'run')} of the baseline.`
      : '';
  const gaps = [
    ...gapOf(missed, `${share(missed, lines)} never ran`, `${places(missed)}.${asked}`),
    ...gapOf(
      uncalled,
      `${uncalled.length} of ${counted(allFunctions.length, 'changed function')} never ran`,
      `${listed(uncalled)}.`,
    ),
    ...gapOf(partly, `${share(partly, lines)} ran only in part`, `a part of ${places(partly)}.`),
  ];
  if (gaps.length === 0) return [];
  const items = [...gaps.flatMap((gap) => gap.items), advice([...missed, ...partly]), ...nearest(missed)];
  const isAll = lines.length !== 1 && missed.length === lines.length && uncalled.length === functions.length;
  const head =
    isAll && doubts(hunted).every((gap) => gap.head === null)
      ? 'no changed code ran'
      : gaps.map((gap) => gap.head).join(', and ');
  return [{ head, items }];
}

/** Several conditions would not tell which line each of them guards. */
function nearest(missed: readonly ReportedLine[]): readonly string[] {
  const all = missed.flatMap(({ guards = [] }) => guards.map(({ file, line }) => `${basename(file)}:${line}`));
  const isOne = new Set(all).size === 1 && missed.every(({ guards = [] }) => guards.length > 0);
  return isOne ? [`Runs came as far as the condition at ${all[0]}.`] : [];
}

/** What has changed, and may or may not have been tested. */
function doubts(hunted: HuntedSystem): readonly Gap[] {
  const { coverage, changedFiles = [], definitionChange, baselineData, costs } = hunted;
  const lines = linesOf(hunted);
  const {
    values = [],
    removed = [],
    moved = [],
  } = Object.groupBy(
    lines.filter(({ state }) => state === 'unknown'),
    (one) => (one.function === null ? 'values' : one.isRemoved ? 'removed' : 'moved'),
  );
  const unsure = `${share([...values, ...removed, ...moved], lines)} may be untested`;
  const entered = functionsWithoutLines(hunted).flatMap(({ name, state }) =>
    state === 'untested' ? [] : withShortNames(name),
  );
  const keys = definitionChange?.keys ?? [];
  const unseen = 'the hunt cannot see which changed lines ran';
  return [
    ...gapOf(
      moved,
      unsure,
      `perhaps ${places(moved)}. The compiler has moved or merged that code; a build without optimization shows more.`,
    ),
    ...gapOf(removed, unsure, `perhaps ${places(removed)}. No run has shown whether the baseline runs that code.`),
    ...gapOf(values, unsure, `perhaps ${places(values)}. The hunt cannot see whether a run has used a changed value.`),
    ...gapOf(
      changedFiles,
      `no run showed an effect of the change to ${listed(changedFiles, headColumns)}`,
      `the change to ${listed(changedFiles)}. Runs read that, but the hunt cannot see which of its lines took effect.`,
    ),
    ...gapOf(
      entered,
      lines.length === 0 ? unseen : null,
      `perhaps the change in ${listed(entered)}. The machine code differs, but no edited line is known: a macro, a type or a flag has changed, or a build lacks -g or its sources.`,
    ),
    ...(coverage?.changes?.flatMap((change) =>
      'obstacle' in change
        ? { head: `${unseen} in ${change.name}`, items: changeLines(change, 0) }
        : gapOf(change.leftOut, null, `changes of ${change.name} that were not compared: ${listed(change.leftOut)}.`),
    ) ?? [{ head: unseen, items: ['The changed lines are not known: that takes a finished run in the simulator.'] }]),
    ...(costs?.suspected === undefined
      ? []
      : [
          {
            head: 'faults may cost more',
            items: [`whether faults cost more ${costs.suspected}. The time ended before that was confirmed.`],
          },
        ]),
    ...(costs?.compared.length === 0
      ? [{ head: null, items: ['what faults cost: no such run passed on both builds.'] }]
      : []),
    ...(hunted.differences?.runs === 0
      ? [{ head: null, items: ['faults at the moments where the builds differ: no short run passed on both.'] }]
      : []),
    ...gapOf(keys, null, `the definition of the baseline, which differs in ${listed(keys)}.`),
    ...(baselineData?.state === 'untested' && baselineData.reason !== undefined
      ? [{ head: null, items: [`the start on the baseline's data, because ${baselineData.reason}.`] }]
      : []),
  ];
}

function weakerDefinition({ definitionChange }: HuntedSystem): readonly Gap[] {
  const { weakened = [] } = definitionChange ?? {};
  return gapOf(
    weakened,
    `the change ${weakened[0]}`,
    `all that the baseline's definition asks for: the change ${listed(weakened)}.`,
  );
}

/** Old bugs may have spoiled most runs, or all runs with most kinds of fault. */
function spoiledRuns({ tried, shown, runs }: HuntedSystem): readonly Gap[] {
  if (runs.invalid + runs.unknown === 0) return [];
  const { passed = [], spoiled = [] } = Object.groupBy(Object.keys(tried.faults), (name) =>
    faultSubject(name) in shown.evidence.shown ? 'passed' : 'spoiled',
  );
  const all = runs.valid + runs.unknown + runs.invalid;
  if (passed.length === 0 || spoiled.length < passed.length)
    return 2 * runs.invalid > all
      ? [{ head: `${runs.invalid} of ${counted(all, 'run')} met an old bug`, items: [] }]
      : [];
  return [{ head: `no fault but ${listed(passed, headColumns)} was in a run that passed`, items: [] }];
}

function gapOf(things: readonly unknown[], head: string | null, item: string): readonly Gap[] {
  return things.length === 0 ? [] : [{ head, items: [item] }];
}

function share(some: readonly ReportedLine[], all: readonly ReportedLine[]): string {
  if (all.length > 1) return `${some.length} of ${all.length} changed lines`;
  return `the only changed line, ${lineRanges(all.map((one) => ({ ...one, function: null }))).join()},`;
}

function places(lines: readonly ReportedLine[]): string {
  return listed(lineRanges(lines).map(withShortNames));
}

function programsOf({ coverage }: HuntedSystem): readonly Compared[] {
  return (coverage?.changes ?? []).flatMap((change) => ('obstacle' in change ? [] : change));
}

/** Edited functions come before those that only one build has, because old callers depend on them. */
function linesOf(hunted: HuntedSystem): readonly ReportedLine[] {
  return programsOf(hunted).flatMap(({ lines, functions }) => {
    const edited = new Set<string | null>(functions.flatMap(({ name, isNew }) => (isNew ? [] : name)));
    return lines.toSorted((one, other) => Number(edited.has(other.function)) - Number(edited.has(one.function)));
  });
}

function functionsWithoutLines(hunted: HuntedSystem): Compared['functions'] {
  // Go numbers the closures of a function, so a new one renames others.
  const outer = (name: string | null): string | undefined => name?.replace(/\.func\d.*/, '');
  return programsOf(hunted).flatMap(({ lines, functions }) => {
    const withLines = new Set(lines.map((one) => outer(one.function)));
    return functions
      .filter(({ name }) => !withLines.has(outer(name)))
      .toSorted((one, other) => Number(one.isNew) - Number(other.isNew));
  });
}
