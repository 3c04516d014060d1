import { readJson } from '#foundation';
import type { RunFiles } from '#harness/stored';
import type { ReachedPlace } from '#interfaces';

/** The places that a simulated run with `listsPlaces` has reached; none for another run. @throws OperatingError RUN_UNREADABLE */
export function readPlaces(files: Pick<RunFiles, 'places'>): readonly ReachedPlace[] {
  const places = readJson(files.places);
  return Array.isArray(places) ? places : [];
}
