/** The tries of a stored plan on its real nodes are recorded beside the run, because a retest needs the rate of a build that is gone by then. */
import { hash } from 'node:crypto';
import { dirname, resolve } from 'node:path';
import { fileHash, fileTextOrNull, isObject, orElse, readJson, writeJson } from '#foundation';
import type { PlannedTest, RunPlan } from '#harness/plan';
import { type RunFiles, readPlan, runFiles } from '#harness/stored';
import { type RepeatableRun, storedFailure } from './repeatable-run.ts';
import type { Attempt } from './search.ts';
import { type Tally, tallyOf } from './tally.ts';

/** The tries that one command has made with one build. */
export type BuildTries = Tally & Readonly<{ build: string }>;

const counts = ['tries', 'same', 'other', 'valid', 'unknown'] as const;

/** The oldest come first. A damaged record has none. */
export function readRealTries(files: RunFiles): readonly BuildTries[] {
  const record = orElse(() => readJson(files.realTries), null);
  const all: unknown = isObject(record) && record['version'] === 1 ? record['builds'] : null;
  const isWhole = (one: unknown): one is BuildTries =>
    isObject(one) && typeof one['build'] === 'string' && counts.every((key) => Number.isSafeInteger(one[key]));
  return Array.isArray(all) && all.every(isWhole) ? all : [];
}

/** Adds the tries of the local build, unless `plan` ran in another environment. Returns the whole record, even if the run is read-only. */
export async function recordRealTries(
  run: RepeatableRun,
  plan: RunPlan,
  attempts: readonly Attempt[],
): Promise<readonly BuildTries[]> {
  const earlier = readRealTries(run.files);
  const wanted = await storedFailure(run.files);
  if (wanted === null || attempts.length === 0 || plan.environment !== readPlan(run.files).environment) return earlier;
  const builds = [...earlier, { build: await buildOf(await run.open(plan), attempts), ...tallyOf(attempts, wanted) }];
  orElse(() => writeJson(run.files.realTries, { version: 1, builds }), undefined);
  return builds;
}

/** The sum for all builds up to the last one that failed. Leaving out those that passed by luck would raise the rate. Pure. */
export function tallyWithBug(all: readonly BuildTries[]): Tally {
  const builds = all.slice(0, all.findLastIndex(({ same }) => same > 0) + 1).map(({ build }) => build);
  const old = builds.length === 0 ? all : all.filter(({ build }) => builds.includes(build));
  return Object.fromEntries(counts.map((key) => [key, old.reduce((sum, one) => sum + one[key], 0)])) as Tally;
}

/** Nobody sees which files real nodes read. So this digest has their images, settings and commit, the definition, and the files that it names. */
export async function buildOf({ plan, profile }: PlannedTest, attempts: readonly Attempt[]): Promise<string> {
  const { system }: RunPlan & Readonly<{ system?: Readonly<{ set: unknown }> }> = plan;
  const text = `${profile.isBundled === true ? '' : fileTextOrNull(profile.source)} ${JSON.stringify(system?.set)}`;
  const paths = [...new Set(text.match(/[\p{L}\w./@+-]+/gu))].map((word) => resolve(dirname(profile.source), word));
  const programs = await Promise.all(paths.map((path) => fileHash(path).catch(() => null)));
  const [images] = attempts.flatMap(({ directory }) => (directory && fileTextOrNull(runFiles(directory).images)) ?? []);
  return hash('sha256', JSON.stringify([text, programs, images, await profile.version?.()]));
}
