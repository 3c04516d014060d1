import { type LookPlace, lookAt, reportedSettings, type Settled } from '#definitions';
import { loadDefinition } from './load-definition.ts';

/**
 * What the definition at `source` leaves open. Undefined: nothing, and then nothing has been started. Commands give the result to
 * `loadSystem`, and each plan passes it on. @throws UsageError
 */
export async function settledKeys(source: string | undefined, place: LookPlace): Promise<Settled | undefined> {
  if (source === undefined || !isYaml(source)) return undefined;
  const loaded = await loadDefinition(source);
  const { openKeys } = loaded.definition;
  const settled = openKeys && (await lookAt(loaded, openKeys, place));
  const whole = settled === undefined ? loaded : await loadDefinition(source, { settled });
  if (whole.definition.askSettings === undefined) return settled;
  return { removed: [], aside: [], roles: {}, keys: {}, ...settled, reported: await reportedSettings(whole, place) };
}

/** Whether its runs can only be planned after a look. @throws UsageError */
export async function needsLook(source: string | undefined): Promise<boolean> {
  if (source === undefined || !isYaml(source)) return false;
  const { openKeys, askSettings } = (await loadDefinition(source)).definition;
  return (openKeys ?? askSettings) !== undefined;
}

function isYaml(source: string): boolean {
  return /\.(?:ya?ml|json)$/i.test(source);
}
