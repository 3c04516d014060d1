import { readHistory } from '#checker';
import { type MeasuredStep, measuresChange, type NemesisEvent } from '#nemesis';
import type { RunFiles } from './run-store.ts';
import { readPlan } from './stored-run.ts';

/** The steps of a change that a stored run has made and measured, in their order. */
export async function readSteps(files: RunFiles): Promise<readonly MeasuredStep[]> {
  if (!measuresChange(readPlan(files).schedule)) return [];
  const { ops } = await readHistory(files.history);
  const events = ops.flatMap(({ process, value }) => (process === 'nemesis' ? [value as NemesisEvent] : []));
  return events.flatMap((event) => (event.phase === 'step' ? [event.step] : []));
}
