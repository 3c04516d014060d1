/** `keep` is a limit for one night. The passed runs of earlier nights stay until the user asks to remove them. */
import { existsSync, readdirSync } from 'node:fs';
import { dirname, join, resolve, sep } from 'node:path';
import { orElse, shellQuoted, shownPath } from '#foundation';
import { removeRuns } from '#harness/report';
import { folderBytes, hasPassed, runsOf } from './kept-runs.ts';
import type { NightSummary } from './night.ts';
import { readNight } from './read-night.ts';

/** The advice to give if the passed runs of earlier nights take more than `keepBytes`, or null. It measures no more runs than that takes. */
export function oldNightsLine(
  store: string,
  earlier: readonly Readonly<{ summary: Pick<NightSummary, 'records'> | null }>[],
  keepBytes: number,
): string | null {
  let bytes = 0;
  for (const { summary } of earlier) {
    for (const folder of summary === null ? [] : passedFolders(store, summary)) {
      bytes += folderBytes(folder);
      if (bytes > keepBytes)
        return `earlier nightly runs take more room than "keep"; to free it: npx ballotproof clean --passed --store ${shellQuoted(shownPath(store))}`;
    }
  }
  return null;
}

/** Removes the passed runs and hunts of all nights that have a summary, and returns their number. */
export function removePassedOfNights(store: string, say: (line: string) => void): number {
  const folders = orElse(() => readdirSync(join(store, 'nights')), []).flatMap((name) => {
    const night = orElse(() => readNight(join(store, 'nights', name)), null);
    return night === null ? [] : passedFolders(store, night);
  });
  removeRuns(folders, say);
  return new Set(folders.filter((folder) => !existsSync(folder))).size;
}

/** A merged night also names runs of other stores, which are left alone. */
function passedFolders(store: string, { records }: Pick<NightSummary, 'records'>): readonly string[] {
  return records
    .flatMap(runsOf)
    .filter(hasPassed)
    .flatMap(({ directory, page }) => [directory ?? [], page === undefined ? [] : dirname(page)].flat())
    .map((folder) => resolve(store, folder))
    .filter((folder) => dirname(folder).startsWith(resolve(store) + sep) && existsSync(folder));
}
