import { existsSync, readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { cachePath, fileTextOrNull, hasHash, isCopyOf, readJson, type Secrets, UsageError } from '#foundation';
import { cachedImage } from '#harness/cluster';
import { keptProgram, programsOf, type RunFiles, type SimulationRecord, simulatedPlace } from '#harness/stored';
import type { SystemProfile } from '#interfaces';
import { homeFolder, relocatedPath } from '#simulator';

/**
 * The copies of those inputs of a stored run that have changed since, by their paths on this machine. `profile`: that of its system.
 * @throws UsageError if such a file or an image is gone
 */
export async function earlierProgram(
  files: RunFiles,
  record: SimulationRecord,
  profile: Pick<SystemProfile, 'source' | 'isBundled'>,
  secrets: Secrets | undefined,
): Promise<Readonly<Record<string, string>>> {
  const gone = (what: string, folder: string): UsageError =>
    new UsageError(`the old program is gone: ${what}, and ${cachePath(folder)} has no copy.`);
  const place = simulatedPlace(profile, record.definition);
  const here = { home: homeFolder(), project: place?.project ?? null };
  const copies: Record<string, string> = {};
  for (const [stored, digest] of programsOf(record)) {
    const path = resolve(relocatedPath(stored, record.folders, here));
    if (await hasHash(path, digest, secrets)) continue;
    const copy = await keptProgram(digest);
    if (copy === null) throw gone(`${path} ${existsSync(path) ? 'has changed' : 'is missing'}`, 'programs');
    const top = `/${path.split('/')[1]}`;
    if (!existsSync(top))
      throw new UsageError(`the old program had ${path}, which cannot be shown without ${top}. Create that again.`);
    copies[path] = copy;
  }
  for (const id of new Set(Object.values((readJson(files.images) ?? {}) as Readonly<Record<string, string>>))) {
    if ((await cachedImage(id)) === null) throw gone(`the run had the image ${id.slice(0, 19)}`, 'images');
  }
  const name = readdirSync(files.directory).find((entry) => /^definition(\.\w+)?$/.test(entry));
  if (place === null || name === undefined) return copies;
  const path = join(place.project, place.definition);
  const copy = join(files.directory, name);
  return isCopyOf(fileTextOrNull(copy) ?? '', fileTextOrNull(path) ?? '') ? copies : { ...copies, [path]: copy };
}
