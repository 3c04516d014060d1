import { isObject } from '#foundation';
import type { SavedMemory } from '#harness/search';
import { serviceAimOf } from '#nemesis';
import { upgradeEpisodeName } from './episode-names.ts';
import type { Lacking } from './lacking.ts';

type AnyMemory = Lacking<SavedMemory, 'hidesSecrets' | 'cases' | 'exchanges'>;
type Causes = SavedMemory['places'][number]['causes'];

/** The memory of a system's hunts with today's fields. Its reader still has to check it. @throws TypeError if it is damaged */
export function upgradeMemory(stored: unknown): unknown {
  if (!isObject(stored)) return stored;
  const { hidesSecrets = false, places, cases = {}, exchanges = [] } = stored as AnyMemory;
  // Without that flag, its requests and log lines may have passwords. The next run shows them again, without those.
  const kept = places.filter(({ place }) => hidesSecrets || place.kind !== 'line');
  return {
    ...stored,
    hidesSecrets: true,
    cases,
    places: kept.map((cell) => ({ ...cell, causes: upgradeCauses(cell.causes, hidesSecrets) })),
    exchanges: hidesSecrets ? exchanges : [],
  };
}

/** A hunt reaches a place again by the episodes that came before it, so they need today's names. */
function upgradeCauses(causes: Causes, hidesSecrets: boolean): Causes {
  const counts = new Map<string, number>();
  for (const [stored, count] of Object.entries(causes)) {
    const name = upgradeEpisodeName(stored);
    if (hidesSecrets || serviceAimOf(name) === null) counts.set(name, (counts.get(name) ?? 0) + count);
  }
  return Object.fromEntries(counts);
}

type FirstTriggers = Readonly<{
  findings: readonly Readonly<{ avoided: readonly Readonly<{ racing?: readonly string[] }>[] }>[];
}>;

/**
 * The file with the triggers of known bugs. Version 1 has only the family of each step, which says too little, so a hunt learns those
 * steps again. There the name of Redis's request `AUTH` may have the password. @throws TypeError if it is damaged
 */
export function upgradeTriggers(stored: unknown): unknown {
  if (!isObject(stored) || stored['version'] !== 1) return stored;
  const text = JSON.stringify(stored).replaceAll(/(?<=\bAUTH)(?: (?!then\b)[\w-]+)+/g, '');
  const findings = (JSON.parse(text) as FirstTriggers).findings.map((finding) => ({
    ...finding,
    avoided: finding.avoided.flatMap(({ racing }) => (racing === undefined ? [] : { kind: 'race', racing })),
  }));
  return { version: 2, findings };
}
