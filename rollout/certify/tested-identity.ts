import { existsSync } from 'node:fs';
import {
  hiddenSecrets,
  isObject,
  OperatingError,
  packageVersion,
  readJson,
  sourceCommit,
  withoutStandIns,
} from '#foundation';
import { readPlan, runFiles } from '#harness/stored';
import type { SystemProfile, SystemVersion } from '#interfaces';
import type { QuorumSystem } from '#quorums';
import { planOf, type RunTarget } from './run-target.ts';

/** The code that the nodes ran in one environment. `imageIds`: as the runs have recorded them; empty: the nodes were no containers. */
export type TestedBuild = Omit<SystemVersion, 'name'> & Readonly<{ environment: string; imageIds: readonly string[] }>;

/** What a certificate is about, and what has made it. */
export type TestedIdentity = Readonly<{
  name: string;
  /** The value of `--system`. Null: the system is part of Ballotproof, and has no version of its own. */
  definition: string | null;
  /** The value of each setting in the tests, without secrets. */
  settings: Readonly<Record<string, string>>;
  /** One for each environment in which nodes have run. */
  builds: readonly TestedBuild[];
  /** Whether the definition, its programs or its images were changed while the tests ran. */
  hasChanged: boolean;
  ballotproof: Readonly<{ version: string; commit: string | null }>;
}>;

/** The identity before the first run. `environment` null: no nodes will run. */
export async function plannedIdentity(
  target: RunTarget,
  candidate: QuorumSystem,
  environment: string | null,
): Promise<TestedIdentity> {
  const planned = environment === null ? target : { ...target, environment };
  const { system, profile } = planOf(planned, candidate, { nemesis: 'none' });
  const masked = (value: string): string =>
    withoutStandIns(hiddenSecrets(value, system.secrets ?? {}), () => '(secret)');
  return {
    name: target.tested.name,
    definition: profile.version === undefined ? null : target.system,
    settings: Object.fromEntries(Object.entries(target.settings).map(([key, value]) => [key, masked(value)])),
    builds: environment === null ? [] : [{ ...(await versionOf(profile)), environment, imageIds: [] }],
    hasChanged: false,
    ballotproof: { version: packageVersion(), commit: await sourceCommit() },
  };
}

/** The same with the builds that the runs in these directories have had. The files of a program are read again, so an edit shows. */
export async function testedIdentity(
  planned: TestedIdentity,
  { tested }: Pick<RunTarget, 'tested'>,
  directories: readonly string[],
): Promise<TestedIdentity> {
  try {
    return { ...planned, ...(await buildsOfRuns(planned, tested, directories)) };
  } catch (error) {
    // The answer is known already, and must not get lost with a file of a run.
    if (error instanceof OperatingError) return planned;
    throw error;
  }
}

async function buildsOfRuns(
  planned: TestedIdentity,
  tested: RunTarget['tested'],
  directories: readonly string[],
): Promise<Pick<TestedIdentity, 'builds' | 'hasChanged'>> {
  const runs = directories
    .map(runFiles)
    .filter(({ plan }) => existsSync(plan))
    .map((files) => ({ files, plan: readPlan(files), ids: imageIdsIn(files.images) }));
  const builds: TestedBuild[] = [];
  let hasChanged = false;
  for (const [environment, own] of Map.groupBy(runs, ({ plan }) => plan.environment)) {
    const last = own.findLast(({ ids }) => ids.length > 0) ?? own.at(-1);
    if (last === undefined) continue;
    const version = await versionOf(tested.open(last.plan).profile, last.files);
    const before = planned.builds.find((one) => one.environment === environment)?.build;
    hasChanged ||= before !== undefined && version.build !== undefined && before !== version.build;
    builds.push({ ...version, environment, imageIds: [...new Set(own.flatMap(({ ids }) => ids))] });
  }
  return { builds, hasChanged };
}

async function versionOf(
  profile: SystemProfile,
  ...run: Parameters<NonNullable<SystemProfile['version']>>
): Promise<Omit<SystemVersion, 'name'>> {
  const { name: _name, ...version } = (await profile.version?.(...run)) ?? { name: '' };
  return version;
}

function imageIdsIn(path: string): readonly string[] {
  const images = readJson(path);
  return isObject(images) ? Object.values(images).filter((id) => typeof id === 'string') : [];
}
