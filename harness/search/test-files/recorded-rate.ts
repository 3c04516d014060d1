/** Adds to the test file of a run what later runs have shown, because a retest needs the rate of a build that is gone by then. */
import { hash } from 'node:crypto';
import { realpathSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { type Document, parseDocument } from 'yaml';
import {
  fileTextOrNull,
  isObject,
  orElse,
  readJson,
  StoreFull,
  storedHash,
  UsageError,
  withoutSecrets,
} from '#foundation';
import { type PlannedTest, type RunPlan, simulatorName } from '#harness/plan';
import { type RunFiles, readPlan, runFiles, storeWhole } from '#harness/stored';
import { upgradeRealTries } from '#upgrade';
import { type RepeatableRun, storedFailure } from '../lab/repeatable-run.ts';
import type { Attempt } from '../lab/search.ts';
import { tallyOf } from '../lab/tally.ts';
import type { Reach } from '../retest/reach/reach.ts';
import type { Rate } from '../triage/failure-rates.ts';
import { wholeRunText } from './first-test-file.ts';
import { mayReplace, readTestFile, storeTestFile, testFilesIn, testPathFor, withoutSeal } from './stored-test-file.ts';

/** The tries of one build on real nodes. A run that was selected for failing is not among them. */
export type BuildTries = Rate & Readonly<{ build: string }>;

/** The path of the file that tests the failure of a run on its own real nodes. It writes one if there is none. @throws UsageError */
export async function realTestFile(run: RepeatableRun): Promise<string> {
  const { files, plan, defined } = run;
  const violation = await storedFailure(files);
  if (violation === null || defined === undefined)
    throw new UsageError('a regression test needs a failure of a definition.');
  const own = testFilesIn(files).filter((path) => environmentIn(path) === plan.environment);
  // Its user may have changed the key `failure`.
  const found = [testPathFor(files, violation.kind), ...own].find(
    (path) =>
      own.includes(path) && (readTestFile(path)?.failure?.includes(violation.kind) === true || !mayReplace(path)),
  );
  if (found !== undefined) return found;
  // No file records this kind, so the path is a free one.
  const path = testPathFor(files, '');
  storeTestFile(path, await wholeRunText(run, await defined.system(), { path, violation }), { isFinal: false });
  return path;
}

/**
 * Adds tries to the key `builds` of the `realTestFile` of a run, if that can be written. They do not count for `failed`, because the stored
 * seed chooses the operations, and may fail far more often than the seeds of the file.
 */
export function recordTries(path: string, files: RunFiles, tries: readonly BuildTries[]): void {
  editFile(path, (document) => {
    const before = buildsIn(document);
    const older = before.length > 0 ? [] : upgradeRealTries(orElse(() => readJson(files.realTries), null));
    const after = Array.from(
      Map.groupBy([...before, ...older, ...tries], ({ build }) => build),
      ([build, own]) => ({ build, ...sum(own) }),
    );
    if (after.length > 0) document.set('builds', Object.fromEntries(after.map((one) => [one.build, countText(one)])));
  });
}

/** `recordTries` for the tries of a stored plan with the local build, unless `plan` ran in another environment. */
export async function recordRealTries(run: RepeatableRun, plan: RunPlan, attempts: readonly Attempt[]): Promise<void> {
  if (attempts.length === 0 || run.isSupervised || plan.environment !== readPlan(run.files).environment) return;
  const wanted = await storedFailure(run.files);
  const path = await realTestFile(run).catch(refusalOf);
  if (typeof path !== 'string') return;
  const build = await buildOf(await run.open(plan), attempts);
  recordTries(path, run.files, [{ build, failed: tallyOf(attempts, wanted).same, runs: attempts.length }]);
}

/** The error that says why a run can have no test file. Any other is thrown. */
export function refusalOf(error: unknown): UsageError {
  if (error instanceof UsageError && !(error instanceof StoreFull)) return error;
  throw error;
}

/** The environment that a test file names. */
export function environmentIn(path: string): string {
  return readTestFile(path)?.environment ?? simulatorName;
}

/** Replaces what a test file says about the runs with the bug, if it can be written. */
export function recordMeasured(path: string, { failed, reached }: Readonly<{ failed: Rate; reached: Reach }>): void {
  editFile(path, (document) => {
    document.set('failed', countText(failed));
    document.set('reached', document.createNode(reached));
  });
}

/** How often the stored plan fails with the bug, by the key `builds` of its test file. Null: no try has failed. */
export function rateOfTries(path: string): Rate | null {
  const rate = withBug(buildsIn(parseDocument(fileTextOrNull(path) ?? '')));
  return rate.failed > 0 ? rate : null;
}

/** Whether a test file records a failure of this build. */
export function hasFailedOn(path: string, build: string): boolean {
  return buildsIn(parseDocument(fileTextOrNull(path) ?? '')).some((one) => one.build === build && one.failed > 0);
}

/** Nobody sees which files real nodes read. So this digest has their images, settings and commit, the definition, and the files that it names. */
export async function buildOf(
  { plan, profile, system: { secrets } }: PlannedTest,
  runs: readonly Pick<Attempt, 'directory'>[],
): Promise<string> {
  const { system }: RunPlan & Readonly<{ system?: Readonly<{ set: unknown }> }> = plan;
  const text = `${profile.isBundled === true ? '' : fileTextOrNull(profile.source)} ${JSON.stringify(system?.set)}`;
  const paths = [...new Set(text.match(/[\p{L}\w./@+-]+/gu))].map((word) => resolve(dirname(profile.source), word));
  const programs = await Promise.all(paths.map((path) => storedHash(path, secrets).catch(() => null)));
  const [images] = runs.flatMap(({ directory }) => (directory && fileTextOrNull(runFiles(directory).images)) ?? []);
  const version = await profile.version?.();
  // Test files store this digest, and `images` says already what the nodes run.
  const parts = [withoutSecrets(text, secrets), programs, images, version && { ...version, hashed: undefined }];
  return hash('sha256', JSON.stringify(parts)).slice(0, 12);
}

/** The sum for all builds up to the last one that failed. Leaving out those that passed by luck would raise the rate. */
function withBug(builds: readonly BuildTries[]): Rate {
  return sum(builds.slice(0, builds.findLastIndex(({ failed }) => failed > 0) + 1));
}

function sum(counts: readonly Rate[]): Rate {
  const total = (key: keyof Rate): number => counts.reduce((all, one) => all + one[key], 0);
  return { failed: total('failed'), runs: total('runs') };
}

function buildsIn(document: Document): readonly BuildTries[] {
  const content: unknown = orElse(() => document.toJS(), null);
  const builds = isObject(content) ? content['builds'] : null;
  return Object.entries(isObject(builds) ? builds : {}).map(([build, text]) => ({ build, ...countOf(text) }));
}

function countOf(text: unknown): Rate {
  const [, failed = 0, runs = 0] = /^(\d+) of (\d+)/.exec(String(text))?.map(Number) ?? [];
  return { failed, runs };
}

function countText({ failed, runs }: Rate): string {
  return `${failed} of ${runs} runs`;
}

/** A file that may be replaced by a better one stays so. One that is damaged or read-only is not changed. */
function editFile(path: string, edit: (document: Document) => void): void {
  orElse(() => {
    const target = realpathSync(path);
    const document = parseDocument(withoutSeal(fileTextOrNull(target) ?? ''));
    const written = (): string => document.toString({ lineWidth: 120 });
    const before = written();
    edit(document);
    if (written() === before) return;
    if (mayReplace(target)) storeTestFile(target, written(), { isFinal: false });
    else storeWhole(target, written(), { isExact: true });
  }, undefined);
}
