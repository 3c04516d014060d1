import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { commandOn, orElse } from '#foundation';
import { hasLocalNodes } from '#harness/report';
import { exactFinding } from '#harness/search';
import { type RunFiles, readPlan, runFiles } from '#harness/stored';
import { findingRecords, type NightlyFailure, type NightRecord } from './night.ts';

/** The command that the reports show for a failure. Its record may name the folders of a shard or of another machine. */
export function reproduceCommand({ directory, reproduce }: NightRecord, store: string): string {
  if (directory === null) return reproduce;
  const run = join(store, directory);
  const isReplayed = (): boolean =>
    hasLocalNodes(readPlan(runFiles(run))) || reproduce.startsWith('npx ballotproof replay ');
  return orElse(isReplayed, false) ? commandOn('replay', run) : reproduce;
}

/** The command that tests a fix, with a definition's run on real nodes or else with a test file. Null: there is neither. */
export function retestCommand({ systems = [] }: NightRecord, runs: readonly RunFiles[]): string | null {
  const isReal = (files: RunFiles): boolean =>
    systems.length > 0 && orElse(() => hasLocalNodes(readPlan(files)), false);
  const path = runs.find(isReal)?.directory ?? runs.find(({ test }) => existsSync(test))?.test;
  return path === undefined ? null : commandOn('retest', path);
}

/** Several commands may have found it, and only one of them may have explained it. A run on real nodes is followed by its exact run. */
export function runsOfFinding(
  { first, fingerprint }: NightlyFailure,
  records: readonly NightRecord[],
  store: string,
): readonly RunFiles[] {
  return [first, ...records.flatMap(findingRecords)].flatMap((record) => {
    if (record.fingerprint !== fingerprint || record.directory === null) return [];
    const run = runFiles(join(store, record.directory));
    const exact = exactFinding(run, record.sentence);
    return exact === undefined ? [run] : [run, runFiles(exact.directory)];
  });
}
