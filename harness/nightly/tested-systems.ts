import type { SystemVersion } from '#interfaces';
import type { NightRecord } from './night.ts';

/** The systems that these records tested, each with its versions in words. It has several if it changed during the night. Pure. */
export function testedSystems(records: readonly NightRecord[]): ReadonlyMap<string, string> {
  const byName = Map.groupBy(
    records.flatMap(({ systems = [] }) => systems),
    ({ name }) => name,
  );
  return new Map(Array.from(byName, ([name, all]) => [name, [...new Set(all.map(versionText))].join('; ')]));
}

function versionText({ name: _name, build, ...known }: SystemVersion): string {
  const ofBuild = build === undefined ? 'version unknown' : `build ${build}`;
  return Array.from(Object.entries(known), (entry) => entry.join(' ')).join(', ') || ofBuild;
}
