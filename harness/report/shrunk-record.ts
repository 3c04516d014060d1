import { isObject, orElse, readJson } from '#foundation';
import type { RunFiles } from '#harness/stored';

/** What other commands read of `shrink.json`. `ShrunkPlan` describes the fields. */
type ShrunkRecord = Readonly<{
  from: string;
  before: string;
  after: string;
  tally: Readonly<Record<'tries' | 'same' | 'other' | 'valid' | 'unknown', number>>;
  shrunk: Readonly<{ faults: readonly Readonly<{ window: number; isNeeded: boolean }>[] }> | null;
}>;

/** Null: the run is not a result of `shrink`. @throws OperatingError RUN_UNREADABLE */
export function readShrunk({ shrink }: RunFiles): ShrunkRecord | null {
  const stored = readJson(shrink);
  return isObject(stored) && typeof stored['from'] === 'string' ? (stored as ShrunkRecord) : null;
}

/** The numbers of the fault windows that `shrink` has shown to be needed. Null: the run is not a result of `shrink`, or its record is damaged. */
export function neededWindows(files: RunFiles): readonly number[] | null {
  return orElse(
    () => readShrunk(files)?.shrunk?.faults.flatMap(({ window, isNeeded }) => (isNeeded ? window : [])) ?? null,
    null,
  );
}
