import { type LookPlace, lookAt, type Settled } from '#definitions';
import { loadDefinition } from './load-definition.ts';

/**
 * What the definition at `source` leaves open. Undefined: nothing, and then nothing has been started. Commands give the result to
 * `loadSystem`, and each plan passes it on. @throws UsageError
 */
export async function settledKeys(source: string | undefined, place: LookPlace): Promise<Settled | undefined> {
  if (source === undefined || !isYaml(source)) return undefined;
  const loaded = await loadDefinition(source);
  const { openKeys } = loaded.definition;
  return openKeys && lookAt(loaded, openKeys, place);
}

/** Whether its runs can only be planned after a look. @throws UsageError */
export async function needsLook(source: string | undefined): Promise<boolean> {
  return source !== undefined && isYaml(source) && (await loadDefinition(source)).definition.openKeys !== undefined;
}

function isYaml(source: string): boolean {
  return /\.(?:ya?ml|json)$/i.test(source);
}
