import { hash } from 'node:crypto';
import { readdirSync, realpathSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { orElse } from '#foundation';
import { onPath, type SimulationRecord } from '#harness/stored';
import { outsidePath, places } from '#simulator';
import { archived, isInAny, isPublic, nearFolders } from './cleaners.ts';
import { type Replacer, replacedInJson } from './replacer.ts';

/** An entry of PATH or a similar list. `inside`: as programs saw it. `uses`: the files that the run read there, each with its name there. */
export type SearchEntry = Readonly<{
  variable: string;
  inside: string;
  real: string;
  uses: readonly (readonly [path: string, name: string])[];
}>;

/** The entries of a run's search paths that tell something about its machine. */
export function privateEntries(record: SimulationRecord): readonly SearchEntry[] {
  const paths = Object.keys(record.files);
  return Object.entries(record.searchPaths ?? {}).flatMap(([variable, list]) =>
    list.split(':').flatMap((inside) => {
      if (isPublic(inside) || isInAny(inside, [places.packages])) return [];
      const real = outsidePath(inside, record.folders).replace(/\/\*?$/, '');
      const links = orElse(() => readdirSync(real), [])
        .map((name) => [orElse(() => realpathSync(join(real, name)), ''), name] as const)
        .filter(([path]) => path in record.files);
      const within = paths.filter((path) => isInAny(path, [real])).map((path) => [path, basename(path)] as const);
      return { variable, inside, real, uses: [...within, ...links] };
    }),
  );
}

/**
 * The record of a simulation without the user's folders. Programs search each entry of PATH, so an unused one becomes a missing folder of
 * the same length, and the run stays the same.
 */
export function cleanedRecord(record: SimulationRecord, clean: Replacer): SimulationRecord {
  const entries = privateEntries(record);
  const entryText = (variable: string, part: string): string => {
    const entry = entries.find((one) => one.variable === variable && one.inside === part);
    if (entry === undefined) return part;
    const [[, name] = []] = entry.uses;
    if (name === undefined) return '/unused'.padEnd(part.length, '_').slice(0, part.length);
    return isOutside(entry) ? onPath + name : clean(part);
  };
  const lists = Object.entries(record.searchPaths ?? {}).map(([variable, list]) => {
    const parts = list.split(':').map((part) => entryText(variable, part));
    return [variable, parts.join(':')] as const;
  });
  const { home, project } = record.folders;
  const exported = pathExporter(record, clean);
  return {
    ...replacedInJson(record, clean),
    variables: {
      ...record.variables,
      ...Object.fromEntries(lists.map(([name, list]) => [name, hash('sha256', list)])),
    },
    ...(record.searchPaths !== null && { searchPaths: Object.fromEntries(lists) }),
    folders: { home: home && '~', project: project && archived.project },
    files: Object.fromEntries(Object.entries(record.files).map(([path, digest]) => [exported(path), digest])),
    // The paths of other folders may be private.
    ...(record.listings !== undefined && {
      listings: Object.fromEntries(
        Object.entries(record.listings).filter(([path]) => `${places.project}/`.startsWith(path)),
      ),
    }),
  };
}

/** Tells where a file that the run has read belongs on another machine: relative to the archive or the home, or on the PATH. */
export function pathExporter(record: SimulationRecord, clean: Replacer): Replacer {
  const { home, project } = record.folders;
  const homes = home === null ? [] : [home];
  const entries = privateEntries(record);
  const programs = new Map(entries.filter(isOutside).flatMap(({ uses }) => uses));
  const searched = entries.flatMap(({ uses }) => uses.map(([path]) => dirname(path)));
  return (path) => {
    const near = project === null || isInAny(path, searched) ? [] : nearFolders(project, homes);
    if (project !== null && isInAny(path, [project, ...near]))
      return `${archived.project}/${clean(relative(project, path))}`;
    if (programs.has(path)) return onPath + programs.get(path);
    return home !== null && isInAny(path, homes) ? `~/${clean(relative(home, path))}` : clean(path);
  };
}

/** Whether it is a folder of programs outside of the home and the project. */
function isOutside({ variable, inside }: SearchEntry): boolean {
  return variable === 'PATH' && !isInAny(inside, [places.root]);
}
