import { readHistory } from '#checker';
import type { NemesisEvent, PlayedScene } from '#nemesis';
import type { RunFiles } from './run-store.ts';
import { readPlan } from './stored-run.ts';

/** The scenes that a stored run has played, in their order. */
export async function readScenes(files: RunFiles): Promise<readonly PlayedScene[]> {
  if (readPlan(files).schedule.kind !== 'scenes') return [];
  const { ops } = await readHistory(files.history);
  const events = ops.flatMap(({ process, value }) => (process === 'nemesis' ? [value as NemesisEvent] : []));
  return events.flatMap((event) => (event.phase === 'scene' ? [event.played] : []));
}
