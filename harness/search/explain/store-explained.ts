import { renameSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';
import { errorLine } from '#foundation';
import {
  type Capture,
  type Explained,
  type Row,
  readResults,
  readTimeline,
  rewriteReport,
  twinsOf,
  writeIndex,
} from '#harness/report';
import { type RunFiles, runFiles, storeJson } from '#harness/stored';
import { writeFoundPlan } from '../lab/found-plan.ts';
import type { LaboratoryContext } from '../lab/laboratory.ts';
import type { RepeatableRun } from '../lab/repeatable-run.ts';
import { writeExplained } from '../lab/short-plan.ts';
import { captureIn, rawCapture } from '../replay/replay-messages.ts';
import { afterGrace } from './after-grace.ts';

/** `difference`: the sentence about the passing twin; null: there is none. `isOwnPage`: whether the explained run gets it too. */
type Stored = Readonly<{
  explained: Explained;
  difference: string | null;
  isOwnPage: boolean;
  /** Further experiments that are kept, and so need their pages (default: none). */
  others?: readonly (string | null)[];
  /** Whether a later command goes on, and needs the captures (default: false). */
  isCutShort?: boolean;
}>;

/**
 * Puts an explanation into the failing runs that it names, and then writes their reports again. The failing twin also gets its messages.
 * False: the time was over before those were read.
 */
export async function storeExplained(
  { files: original, plan, open }: Pick<RepeatableRun, 'files' | 'plan' | 'open'>,
  { explained, difference, isOwnPage, others = [], isCutShort = false }: Stored,
  context: Pick<LaboratoryContext, 'runner' | 'deadline'>,
): Promise<boolean> {
  const { failingTwin, passingTwin, result } = explained.directories;
  const [failing, passing] = [failingTwin, passingTwin].map((directory) =>
    directory === null ? null : runFiles(directory),
  );
  const explaining = [failingTwin, result, isOwnPage ? original.directory : null].filter((one) => one !== null);
  for (const files of [...new Set(explaining)].map(runFiles)) {
    writeExplained(files, explained);
    writeFoundPlan(files, { files: original, plan });
  }
  const signal = afterGrace(context);
  if (failing && passing && difference !== null)
    await writeTwins({ failing, passing }, { explained, difference, nodes: plan.nodes, signal }).catch(
      (error: unknown) =>
        context.runner.say(
          `the control run is not compared: ${signal.aborted ? 'the time is over' : errorLine(error)}`,
        ),
    );
  if (failing) renameSync(captureIn(failing), failing.messages.capture);
  for (const directory of new Set([passingTwin, ...others, ...explaining])) {
    if (directory === null) continue;
    const files = runFiles(directory);
    await rewriteReport({ files, profile: (await open(readResults(files).plan)).profile, signal });
    // An index lists only the runs that have a page.
    if (directory !== original.directory) writeIndex(dirname(dirname(directory)));
  }
  const hasRead = failing === null || !signal.aborted;
  for (const directory of hasRead && !isCutShort ? [passingTwin, ...others, result] : [])
    if (directory !== null && directory !== original.directory)
      rmSync(rawCapture(runFiles(directory)), { force: true });
  return hasRead;
}

type TwinParts = Readonly<{ explained: Explained; difference: string; nodes: readonly string[]; signal: AbortSignal }>;

async function writeTwins(
  { failing, passing }: Readonly<Record<'failing' | 'passing', RunFiles>>,
  { explained: { trigger, kind }, difference, nodes, signal }: TwinParts,
): Promise<void> {
  const read = async (files: RunFiles) => {
    const { rows, capture } = await readTimeline(files, captureIn(files), { aroundMs: trigger?.atMs, signal });
    return { rows, span: capture.span };
  };
  const both = [await read(failing), await read(passing)];
  const spans = both.flatMap(({ span }) => span ?? []);
  const [own = [], all = []] = both.map(({ rows }) => withinSpans(rows, spans));
  const other = trigger?.window === 0 ? withoutSharedHold(all, own, trigger.atMs) : all;
  const signMs = readResults(failing).symptoms?.find((one) => one.kind === kind)?.atMs ?? own.at(-1)?.atMs ?? 0;
  storeJson(failing.twins, twinsOf({ failing: own, passing: other }, { difference, signMs, nodes }));
}

/** Of large captures only parts are read. A row that lies outside the part of one twin would look like a difference. Pure. */
export function withinSpans(rows: readonly Row[], spans: readonly NonNullable<Capture['span']>[]): readonly Row[] {
  const isCaptured = ({ kind, lane }: Row): boolean =>
    kind === 'fault' ? lane !== null : kind !== 'operation' && kind !== 'log';
  const isInside = ({ atMs, leftMs = atMs }: Row): boolean =>
    spans.every(({ fromMs, toMs }) => fromMs < atMs && leftMs < toMs);
  return rows.filter((row) => !isCaptured(row) || isInside(row));
}

/** Each twin of a race notes only its last hold. That of the passing one is in both runs, so it is no difference. `triggerMs` is rounded. */
export function withoutSharedHold(passing: readonly Row[], failing: readonly Row[], triggerMs: number): readonly Row[] {
  const isNote = ({ kind, lane, atMs }: Row): boolean => kind === 'fault' && lane !== null && atMs <= triggerMs + 0.5;
  const shared = new Set(failing.filter(isNote).map(({ atMs }) => atMs));
  return passing.filter((row) => !isNote(row) || shared.has(row.atMs));
}
