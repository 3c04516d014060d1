import { realpathSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { orElse, packageRoot, type Secrets } from '#foundation';
import type { RunObservations, SimulationRecord } from '#harness/stored';
import { privateEntries } from './cleaned-record.ts';
import type { PrivateTexts } from './cleaners.ts';

/** The account that exports a run. `path`: the entries of its PATH. */
export type Account = Readonly<{
  users: readonly string[];
  host: string;
  homes: readonly string[];
  path: readonly string[];
  workingFolder: string;
}>;

/** `directories`: where the run is, and where it was made. */
type Sources = Readonly<{
  directories: readonly string[];
  projects: readonly string[];
  record: SimulationRecord | null;
  observations: RunObservations | null;
  secrets: Secrets;
}>;

/** Collects what is private, of this account and of the one that made the run. */
export function privateTexts(account: Account, sources: Sources): PrivateTexts {
  const { directories, projects, record, observations, secrets } = sources;
  const homes = spellings([...account.homes, ...(record?.folders.home ? [record.folders.home] : [])]);
  const entries = record === null ? [] : privateEntries(record);
  const unused = entries.filter(({ uses }) => uses.length === 0).map(({ inside }) => inside);
  const hosts = [account.host, ...Object.values(observations?.hosts ?? {})];
  return {
    runs: spellings(directories),
    projects: spellings(projects),
    homes,
    programs: [...spellings([...account.path, ...entries.map(({ real }) => real)]), ...unused],
    others: spellings([account.workingFolder, fileURLToPath(packageRoot)]),
    users: [
      ...account.users,
      ...homes.filter((home) => /^\/(?:home|Users)$/.test(dirname(home))).map((home) => basename(home)),
    ],
    hosts: hosts.flatMap((host) => [host, host.toLowerCase(), host.replace(/\..*/, '')]),
    secrets,
  };
}

function spellings(folders: readonly string[]): readonly string[] {
  const whole = folders.filter((folder) => folder.startsWith('/'));
  const all = whole.flatMap((folder) => [folder, orElse(() => realpathSync(folder), folder)]);
  return [...new Set(all.map((folder) => folder.replace(/(?<=.)\/+$/, '')))];
}
