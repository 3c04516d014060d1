import { resolve } from 'node:path';
import {
  type AnswerPart,
  counted,
  fileTextOrNull,
  isObject,
  jsonOrNull,
  labelWidth,
  orElse,
  withShortNames,
} from '#foundation';
import type { RunFiles } from '#harness/stored';
import type { Scene } from '#nemesis';
import { upgradeExplanation } from '#upgrade';
import { type ClockMargin, clockMarginLines } from './clock-margin.ts';
import type { FailedScene } from './scene/failed-scene.ts';
import { sceneLines } from './scene/scene-story.ts';
import { type StepWords, stepInstruction } from './step-instruction.ts';

/**
 * What experiments have shown about one violation of a simulated run. It is the content of `explanation.json`, in the run itself and in
 * the runs that it names. Each claim rests on a run, and what no run has shown is null.
 */
export type Explained = Readonly<{
  version: 1;
  /** The `kind` of the violation that was explained. */
  kind: string;
  /** Whether it also fails with all faults muted. */
  needsNoFault: boolean;
  /** Whether it is so rare that the runs without faults may have passed by chance (default: false). */
  mayNeedNoFault?: boolean;
  /** Whether it passes with kills in place of its power failures (default: false). */
  needsDataLoss?: boolean;
  /** The `triggerSorts` of the steps that are enough, or else of the last step that it needs. Absent: they are not known. */
  needs?: readonly string[];
  /** The `fails` of its entry of `known`: the rate of `enough`, and what its steps were shown to need. Absent: that is not known. */
  fails?: string;
  /** Only for a race: the functions in which threads have to wait. */
  racing?: readonly string[];
  trigger: Trigger | null;
  enough: Enough | null;
  /** Null: its steps change no clock, or no search was made. */
  clockMargin: ClockMargin | null;
  /** Only if it failed in a scene. `script`: the reduced scene, and `shown`: a play of it. Without `enough`, both are as the run played it. */
  scene?: Readonly<{ title: string; script: Scene; shown: FailedScene }>;
  /** The names of the episodes that have a step of `enough`, or else the trigger. */
  episodes: readonly string[];
  /** The number of runs in a fresh cluster, if none of them failed; otherwise null. */
  freshRunsInVain: number | null;
  /** In words. */
  notNeeded: readonly string[];
  /** Why it is incomplete, as a sentence; null: every question was asked. */
  gap: string | null;
  /** The experiments with their answers, if they were stopped before they had shown both `trigger` and `enough`. */
  soFar?: readonly string[];
  runs: number;
  /** The directories of the runs that show it. In the file they are relative to its own. */
  directories: Readonly<{
    /** The original up to the trigger, with its messages and the comparison of the twins. */
    failingTwin: string | null;
    passingTwin: string | null;
    /** The shortest run that fails. */
    result: string | null;
  }>;
}>;

/** The last step that a failure needs. `twins`: how runs ended that are the same until that step, and differ in it, as sentences. */
export type Trigger = Readonly<{
  /** 0: it is a hold of a thread. */
  window: number;
  text: string;
  atMs: number;
  twins: readonly string[];
  /** The first so many `twins` tell the cause: the rivals of a thread, or the loss of data. The others only prove it (default: 0). */
  causeLines?: number;
  /** The step is one of the run in a fresh cluster, because the explained run is long, or its last step has only shifted the timing. */
  isOfShortRun?: true;
}>;

/** Steps that bring the failure about in a fresh cluster, if they are done `rounds` times in a row. The `seeds` played no part in choosing them. */
export type Enough = Readonly<{
  steps: readonly string[];
  /** The same steps as orders. A scene has none. */
  orders: readonly StepWords[];
  rounds: number;
  seeds: readonly number[];
  failedSeeds: readonly number[];
  /** The number of runs with these steps muted. None of them failed. */
  passedWithoutFault: number;
  /** The same for the holds of a race. */
  passedWithoutHolds?: number;
}>;

/** A label, such as `Trigger`, and its sentences. A screen may leave out those beyond `linesMin` (default: all stay). */
export type ExplainedPart = Readonly<{ label: string; lines: readonly string[]; linesMin?: number }>;

export const dataLossSentence = 'So the failure needs the loss of data that was written but not synced.';

/** An explanation for a screen: the steps, the trigger and what is not known, with short names. The page has the experiments. */
export function explanationParts(explained: Explained): readonly AnswerPart[] {
  return [...provokingParts(explained), ...storyParts(explained), ...gapParts(explained)].map(
    ({ label, lines, linesMin = lines.length }) => ({ label, items: lines.map(withShortNames), itemsMin: linesMin }),
  );
}

/** The whole explanation for a page, which draws the story of a scene itself. */
export function explainedParts(explained: Explained): readonly ExplainedPart[] {
  const { notNeeded, soFar = [], scene } = explained;
  const experiments = [
    { label: 'Not needed', lines: notNeeded.length === 0 ? [] : [`${notNeeded.join(', and ')}.`] },
    { label: 'So far', lines: soFar.map((line) => `${line}.`) },
  ];
  const parts = [...provokingParts(explained), ...(scene === undefined ? experiments : []), ...gapParts(explained)];
  return parts.filter(({ lines }) => lines.length > 0);
}

function provokingParts(explained: Explained): readonly ExplainedPart[] {
  const { scene, trigger, enough, clockMargin } = explained;
  if (scene !== undefined)
    return [{ label: 'Schedule', lines: [scene.title, ...(enough === null ? [] : [sceneRateSentence(enough)])] }];
  const steps = { label: 'Steps', lines: stepLines(explained) };
  const clocks = { label: 'Clocks', lines: clockMargin === null ? [] : clockMarginLines(clockMargin) };
  const cause = trigger === null ? [] : [triggerPart(trigger)];
  // Without steps to follow, the trigger says more.
  return (enough === null ? [...cause, steps, clocks] : [steps, clocks, ...cause]).filter(
    ({ lines }) => lines.length > 0,
  );
}

function stepLines(explained: Explained): readonly string[] {
  const { kind, needsNoFault, enough, freshRunsInVain } = explained;
  if (needsNoFault) return ['Run the workload. It needs no fault: a run without any fails in the same way.'];
  if (enough !== null)
    return [
      ...enough.orders.map(
        (step, at, all) => `${at + 1}. ${stepInstruction(step, { isLast: at === all.length - 1, kind })}`,
      ),
      [repetitionSentence(enough), rateSentence(enough), ...controlLines(explained, enough)].join(' '),
    ];
  if (freshRunsInVain === null) return [];
  return [
    `Repeat the whole run. Its last faults alone did not fail in a fresh cluster (${counted(freshRunsInVain, 'run')}), so the failure needs state from earlier in the run, or rare timing.`,
  ];
}

function triggerPart({ text, atMs, isOfShortRun, twins, causeLines = 0 }: Trigger): ExplainedPart {
  const lines = [`${text}, at ${(atMs / 1000).toFixed(2)} s${isOfShortRun ? ' of a short run' : ''}.`, ...twins];
  return { label: 'Trigger', lines, linesMin: 1 + causeLines };
}

function storyParts({ scene }: Explained): readonly ExplainedPart[] {
  if (scene === undefined) return [];
  return [
    { label: 'Steps', lines: sceneLines(scene.shown) },
    { label: 'Result', lines: [scene.shown.sentence] },
  ];
}

function gapParts({ gap, mayNeedNoFault = false }: Explained): readonly ExplainedPart[] {
  const ofChance = mayNeedNoFault
    ? 'It may need no fault: it is so rare that the runs without one may have passed by chance.'
    : null;
  const line = gap ?? ofChance;
  return line === null ? [] : [{ label: 'Not known', lines: [line] }];
}

/** What the steps that are enough were compared with, if the other lines leave a doubt. */
function controlLines(
  { needsDataLoss, trigger }: Explained,
  { seeds, failedSeeds, passedWithoutFault, passedWithoutHolds = 0 }: Enough,
): readonly string[] {
  const isRare = failedSeeds.length <= seeds.length / 2;
  const isLossUntold = needsDataLoss === true && (!trigger?.causeLines || trigger.window === 0);
  return [
    ...(isRare && passedWithoutFault > 0
      ? [`Without any fault, ${counted(passedWithoutFault, 'such run')} passed.`]
      : []),
    ...(passedWithoutHolds > 0 ? [`Without any thread delay, ${counted(passedWithoutHolds, 'such run')} passed.`] : []),
    ...(isLossUntold ? ['With kills in place of the power failures, the run passes.', dataLossSentence] : []),
  ];
}

/** The steps name only faults, so a reader has to be told about the clients. */
function repetitionSentence({ rounds }: Enough): string {
  return `Keep the clients busy${rounds === 1 ? ' meanwhile' : `, and repeat the steps up to ${rounds} times`}.`;
}

function rateSentence({ seeds, failedSeeds }: Enough): string {
  if (seeds.length === 0) return 'A fresh cluster then failed once. There was no time to measure how often it does.';
  if (failedSeeds.length === 0)
    return `A fresh cluster then failed once, but in none of ${counted(seeds.length, 'further run')}.`;
  return `A fresh cluster then fails ${failedSeeds.length} of ${counted(seeds.length, 'run')}.`;
}

/** A scene has its own requests. */
function sceneRateSentence(enough: Enough): string {
  return `Play it ${enough.rounds === 1 ? 'once' : `up to ${enough.rounds} times`}. ${rateSentence(enough)}`;
}

/** The whole explanation for a text file, with the labels in a column. */
export function explainedLines(explained: Explained): readonly string[] {
  return [...explainedParts(explained), ...storyParts(explained)].flatMap(labelled);
}

export function labelled({ label, lines }: ExplainedPart): readonly string[] {
  return lines.map((line, place) => `${(place === 0 ? `${label}: ` : '').padEnd(labelWidth)}${line}`);
}

/** Null: the run has no explanation that this version can read. */
export function readExplained({ directory, explanation }: RunFiles): Explained | null {
  const stored = jsonOrNull(fileTextOrNull(explanation) ?? '');
  if (!isObject(stored) || stored['version'] !== 1 || !isObject(stored['directories'])) return null;
  return orElse(() => {
    const explained = withDirectories(upgradeExplanation(stored), (other) => resolve(directory, other));
    explainedLines(explained); // it throws if a field is damaged
    return explained;
  }, null);
}

export function withDirectories(explained: Explained, pathOf: (directory: string) => string | null): Explained {
  const moved = (directory: string | null): string | null => (directory === null ? null : pathOf(directory));
  const { failingTwin, passingTwin, result } = explained.directories;
  return {
    ...explained,
    directories: { failingTwin: moved(failingTwin), passingTwin: moved(passingTwin), result: moved(result) },
  };
}
