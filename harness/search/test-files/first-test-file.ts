/** The test file that a failure gets at once. It repeats the load and the faults of the whole run, because nothing is known about the cause yet. */
import { existsSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, resolve } from 'node:path';
import { type Op, readHistory } from '#checker';
import { UsageError } from '#foundation';
import type { Finding, Violation } from '#harness/judge';
import { type RunPlan, type TestedSystem, traitsOf } from '#harness/plan';
import { withSteps } from '#nemesis';
import { withHarshestFaults } from '../lab/edit-plan.ts';
import { runOfSystem, storedFailure, storedViolations } from '../lab/repeatable-run.ts';
import {
  begunSteps,
  calmDraft,
  type Draft,
  needsBaseline,
  type Run,
  roundsOfRun,
  stepDrafts,
} from './drafts-of-run.ts';
import { failedChecks } from './failed-checks.ts';
import { openTestFile } from './open-test-file.ts';
import { countedMisses, stepMisses } from './step-effects.ts';
import { storeTestFile, testPathFor } from './stored-test-file.ts';
import { longestStepMs, noFault, type WrittenStep } from './test-file.ts';
import { testFileText } from './test-file-text.ts';

/** A run that has failed before its first fault gets twice its time, but at least this long. */
const calmMinMs = 10_000;

/** Gives each failure its file, if it can have one. It never throws, because `testFileOfRun` says later why there is none. */
export async function writeFirstTestFiles(
  failures: readonly Pick<Finding, 'directory' | 'sentence'>[],
  system: TestedSystem,
): Promise<void> {
  const write = async (directory: string, sentence: string): Promise<unknown> =>
    firstTestFile(runOfSystem(directory, system), system, sentence);
  for (const { directory, sentence } of failures)
    if (directory !== null) await write(directory, sentence).catch(() => undefined);
}

/**
 * The path of the test file for the violation with this `sentence` (default: the failure of the run). If there is none yet, it writes one with
 * the whole plan. It makes no run. @throws UsageError if there can be none
 */
export async function firstTestFile(run: Run, system: TestedSystem, sentence?: string): Promise<string> {
  const { files } = run;
  const violation =
    (await storedViolations(files)).find((one) => one.sentence === sentence) ?? (await storedFailure(files));
  if (violation === null) throw new UsageError(`${files.directory} did not fail, so it has no regression test.`);
  const path = testPathFor(files, violation.kind);
  if (!existsSync(path)) storeTestFile(path, await wholeRunText(run, system, { path, violation }), { isFinal: false });
  return path;
}

/** The content of a file at `path` with all steps that a run has begun. `more` has further keys. @throws UsageError if there can be none */
export async function wholeRunText(
  run: Run,
  system: TestedSystem,
  { path, violation, more }: Readonly<{ path: string; violation: Violation; more?: Partial<Draft> }>,
): Promise<string> {
  const why = whyNoFile(run.plan, system);
  if (why !== null) throw new UsageError(why);
  const { kind, sentence, exitWords } = violation;
  const draft = { ...(await wholeRunDraft(run, system, path)), ...recordedKeys(run, system, { path, kind }), ...more };
  // A file that `retest` would refuse is not written.
  const { plan } = (await openTestFile(path, { load: async () => system, text: testFileText(draft) })).plan(0);
  return testFileText(draft, { sentence, exitWords, explained: null, plan });
}

/** Why no test file can show the failure of a plan, as a sentence; null: one can. */
export function whyNoFile(plan: RunPlan, system: TestedSystem): string | null {
  if ((plan.calm ?? plan.firstBuild) !== undefined) return needsBaseline;
  if (system.open(plan).profile.controller === undefined)
    return 'a regression test needs a definition, and this system has none.';
  return traitsOf(plan.environment).isRemote === true
    ? 'regression tests do not run in pods. "replay" looks for the failure in the simulator, and writes one then.'
    : null;
}

/** The keys of a file at `path` that name its system and its failure. */
export function recordedKeys(
  { files, plan }: Run,
  system: TestedSystem,
  { path, kind }: Readonly<Record<'path' | 'kind', string>>,
): Partial<Draft> {
  const { profile } = system.open(plan);
  const checks = failedChecks(files, profile.oracles?.allowedAssertions ?? []);
  return {
    ...(profile.isBundled !== true && { system: portablePath(profile.source, dirname(path)) }),
    ...(checks.length > 0 && { checks }),
    failure: [kind],
  };
}

/** From the working directory, so that a copy of the file works anywhere in the project. A file in `folder` would come first. */
export function portablePath(source: string, folder: string): string {
  const [, scheme, program = ''] = /^([\w-]+:)(\/.*)/s.exec(source) ?? [];
  if (scheme !== undefined) return scheme + portablePath(program, folder);
  const path = relative('.', source);
  const isPortable = !path.startsWith('..') && !isAbsolute(path) && !existsSync(join(folder, path));
  return isPortable ? path : resolve(source);
}

/** One run of it is about the failing run. @throws UsageError */
export async function wholeRunDraft(run: Run, system: TestedSystem, path: string): Promise<Draft> {
  const parts = { path, system, explained: null };
  const { ops } = await readHistory(run.files.history);
  const plan = withHarshestFaults(run.plan);
  const begun = begunSteps(plan, ops);
  const steps = begun.map(({ step }) => step);
  const isDense = plan.schedule.kind === 'dense';
  const rounds = isDense ? roundsOfRun(plan, steps.length) : 1;
  const hasFault = steps.some(({ isMuted }) => isMuted !== true);
  const tookMs = 1000 * Math.ceil((ops.at(-1)?.timeNs ?? 0) / 1e9);
  const timeLimitMs = Math.min(plan.timeLimitMs, Math.max(calmMinMs, 2 * tookMs));
  const found = hasFault
    ? await stepDrafts(run, withSteps(plan, steps), { ...parts, count: steps.length, rounds })
    : [];
  const draft = found.at(-1) ?? (await calmDraft(run, { ...plan, timeLimitMs }, parts));
  const withKeys = { ...draft, ...(await registersOf(draft, plan, { path, system })) };
  if (draft.steps.length === 0) return withKeys;
  const places = begun.map(({ place }) => place);
  const marked = withOptional(draft.steps, { plan: run.plan, places, ops });
  return { ...withKeys, whole: true, steps: isDense ? marked : withPauses(marked, plan, places) };
}

/** Hunts and `shrink` choose the keys of registers without an option. */
async function registersOf(
  draft: Draft,
  { workload, register: { keysInUse, opsPerKey } }: RunPlan,
  { path, system }: Readonly<{ path: string; system: TestedSystem }>,
): Promise<Partial<Draft>> {
  if (!workload.split(',').includes('register')) return {};
  const { register } = (await openTestFile(path, { load: async () => system, text: testFileText(draft) })).plan(0).plan;
  const isUsual = register.keysInUse === keysInUse && register.opsPerKey === opsPerKey;
  return isUsual ? {} : { registers: { atOnce: keysInUse, operations: opsPerKey } };
}

/** A kind of fault that took no effect in the failing run may never do so, and then no fix could pass. `places`: those of the steps in `plan`. */
function withOptional(
  steps: readonly WrittenStep[],
  { plan, places, ops }: Readonly<{ plan: RunPlan; places: readonly number[]; ops: readonly Op[] }>,
): readonly WrittenStep[] {
  const owners = plan.schedule.steps.map((_, place) => places.indexOf(place));
  const misses = countedMisses({ steps, isWhole: true }, stepMisses(steps, { plan, owners }, ops));
  return steps.map((step, index) => (misses[index] === null ? step : { ...step, optional: true }));
}

/** A file has half an interval after each window. The run may have had longer pauses, and a calm time at its end. */
function withPauses(steps: readonly WrittenStep[], plan: RunPlan, places: readonly number[]): readonly WrittenStep[] {
  const { schedule, nemesisIntervalMs, timeLimitMs } = plan;
  if (schedule.kind === 'scenes') return steps;
  const endOf = (index: number): number => {
    const step = schedule.steps[places[index] ?? -1];
    return step === undefined ? 0 : step.atMs + step.healAfterMs + nemesisIntervalMs / 2;
  };
  const paused = steps.map((step, index) => {
    const wait = Math.round((schedule.steps[places[index] ?? -1]?.atMs ?? 0) - endOf(index - 1));
    return wait > 0 ? { ...step, wait } : step;
  });
  const restMs = places.at(-1) === schedule.steps.length - 1 ? timeLimitMs - endOf(steps.length - 1) : 0;
  const rest = { fault: noFault, for: Math.min(restMs, longestStepMs), optional: true };
  return restMs > nemesisIntervalMs ? [...paused, rest] : paused;
}
