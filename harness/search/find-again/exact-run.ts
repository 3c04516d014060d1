/** A run that cannot be repeated here points to a simulated one with its failure, so that the search is made only once. */
import { existsSync, rmSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { isObject, orElse, readJson } from '#foundation';
import { readResults } from '#harness/report';
import { type RunFiles, readPlan, runFiles, storeJson } from '#harness/stored';
import type { RepeatableRun } from '../lab/repeatable-run.ts';

/** The content of `exact.json`. `tie`: what the failures have in common. `onRealNodes`: how the explained steps ended there. Both are sentences. */
export type ExactLink = Readonly<{
  directory: string;
  tie: string;
  onRealNodes?: string | undefined;
  /** Whether another trigger may have caused the stored failure (default: false). */
  isDoubtful?: boolean;
}>;

/** The simulated runs with the failure of `run`, the oldest first. Each later one was made because the one before did not repeat. */
export function exactRuns(run: RepeatableRun): readonly RepeatableRun[] {
  const runs = [run];
  for (const { files } of runs) {
    const directory = readExactLink(files)?.directory;
    if (directory !== undefined && run.defined && runs.every((one) => one.files.directory !== directory))
      runs.push(run.defined.runAt(directory));
  }
  return runs.filter(({ isSupervised }) => isSupervised);
}

/** Null: there is none, or its run is gone or damaged. */
export function readExactLink(files: RunFiles): ExactLink | null {
  const link = orElse(() => readJson(files.exact), null);
  if (!isObject(link) || link['version'] !== 1 || typeof link['directory'] !== 'string') return null;
  const directory = resolve(files.directory, link['directory']);
  const { tie, onRealNodes, isDoubtful } = link;
  const exact = runFiles(directory);
  const isWhole = (): boolean =>
    readPlan(exact) && existsSync(exact.history) && readResults(exact).verdict === 'invalid';
  if (!orElse(isWhole, false)) return null;
  return {
    directory,
    tie: String(tie),
    ...(typeof onRealNodes === 'string' && { onRealNodes }),
    ...(isDoubtful === true && { isDoubtful }),
  };
}

/** Null removes it. A stored run that is read-only gets none. */
export function writeExactLink(files: RunFiles, link: ExactLink | null): void {
  if (link === null) return orElse(() => rmSync(files.exact, { force: true }), undefined);
  const stored = { version: 1, ...link, directory: relative(files.directory, link.directory) };
  orElse(() => storeJson(files.exact, stored, { isExact: true }), undefined);
}
