import { fileTextOrNull, isObject, jsonOrNull } from '#foundation';
import type { RunFiles } from '../run/run-store.ts';

/** The numbers of the fault windows that `shrink` has shown to be needed. Null: the run is not a result of `shrink`. */
export function neededWindows({ shrink }: RunFiles): readonly number[] | null {
  const stored = jsonOrNull(fileTextOrNull(shrink) ?? '');
  const faults = isObject(stored) && isObject(stored['shrunk']) ? stored['shrunk']['faults'] : null;
  if (!Array.isArray(faults)) return null;
  return faults.flatMap((fault: unknown) =>
    isObject(fault) && fault['isNeeded'] === true ? [Number(fault['window'])] : [],
  );
}
