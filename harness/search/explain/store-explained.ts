import { renameSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';
import { writeJson } from '#foundation';
import {
  type Explained,
  type Row,
  readResults,
  readTimeline,
  rewriteReport,
  twinsOf,
  writeIndex,
} from '#harness/report';
import { runFiles } from '#harness/stored';
import { writeFoundPlan } from '../lab/found-plan.ts';
import type { RepeatableRun } from '../lab/repeatable-run.ts';
import { writeExplained } from '../lab/short-plan.ts';
import { rawCapture } from '../replay/replay-messages.ts';

/** `difference`: the sentence about the passing twin; null: there is none. `isOwnPage`: whether the explained run gets it too. */
type Stored = Readonly<{
  explained: Explained;
  difference: string | null;
  isOwnPage: boolean;
  /** Further experiments that are kept, and so need their pages (default: none). */
  others?: readonly (string | null)[];
}>;

/** Puts an explanation into the failing runs that it names, and writes their reports again. The failing twin also gets its messages. */
export async function storeExplained(
  { files: original, plan, open }: Pick<RepeatableRun, 'files' | 'plan' | 'open'>,
  { explained, difference, isOwnPage, others = [] }: Stored,
): Promise<void> {
  const { failingTwin, passingTwin, result } = explained.directories;
  const [failing, passing] = [failingTwin, passingTwin].map((directory) =>
    directory === null ? null : runFiles(directory),
  );
  if (failing && passing && difference !== null) {
    const { rows: own } = await readTimeline(failing, rawCapture(failing));
    const { rows: all } = await readTimeline(passing, rawCapture(passing));
    const other = explained.trigger?.window === 0 ? withoutSharedHold(all, own, explained.trigger.atMs) : all;
    const { symptoms } = readResults(failing);
    const signMs = symptoms?.find(({ kind }) => kind === explained.kind)?.atMs ?? own.at(-1)?.atMs ?? 0;
    writeJson(failing.twins, twinsOf({ failing: own, passing: other }, { difference, signMs, nodes: plan.nodes }));
  }
  if (failing) renameSync(rawCapture(failing), failing.messages.capture);
  const explaining = [failingTwin, result, isOwnPage ? original.directory : null];
  for (const directory of new Set([passingTwin, ...others, ...explaining])) {
    if (directory === null) continue;
    const files = runFiles(directory);
    if (directory !== original.directory) rmSync(rawCapture(files), { force: true });
    if (explaining.includes(directory)) {
      writeExplained(files, explained);
      writeFoundPlan(files, { files: original, plan });
    }
    await rewriteReport({ files, profile: (await open(readResults(files).plan)).profile });
    // An index lists only the runs that have a page.
    if (directory !== original.directory) writeIndex(dirname(dirname(directory)));
  }
}

/** Each twin of a race notes only its last hold. That of the passing one is in both runs, so it is no difference. `triggerMs` is rounded. */
export function withoutSharedHold(passing: readonly Row[], failing: readonly Row[], triggerMs: number): readonly Row[] {
  const isNote = ({ kind, lane, atMs }: Row): boolean => kind === 'fault' && lane !== null && atMs <= triggerMs + 0.5;
  const shared = new Set(failing.filter(isNote).map(({ atMs }) => atMs));
  return passing.filter((row) => !isNote(row) || shared.has(row.atMs));
}
