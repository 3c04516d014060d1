import { existsSync } from 'node:fs';
import { dirname, relative, resolve } from 'node:path';
import { type Op, readHistory } from '#checker';
import { orElse, UsageError } from '#foundation';
import { stepWindows } from '#harness/judge';
import {
  type PlannedTest,
  prepareRun,
  type RunPlan,
  type TestedSystem,
  traitsOf,
  withPortableHolds,
} from '#harness/plan';
import type { Explained } from '#harness/report';
import { givenOptions, hasLocalNodes } from '#harness/report';
import { readPlan, runFiles } from '#harness/stored';
import { type FaultStep, withSteps } from '#nemesis';
import { beyondMargin } from '../explain/margin/beyond-margin.ts';
import { calmPlan, hasOtherFaults } from '../explain/needed-holds.ts';
import { withHarshestFaults, withoutRaces } from '../lab/edit-plan.ts';
import type { RepeatableRun } from '../lab/repeatable-run.ts';
import { readShortPlan } from '../lab/short-plan.ts';
import { harshestShortPlan, planBeforeShrinking } from '../retest/retest-plans.ts';
import { askedRun } from './open-test-file.ts';
import { spreadDrafts } from './spread-drafts.ts';
import { fileEnvironments, optionNames, type TestFile, usual, type WrittenStep } from './test-file.ts';
import { writtenSceneStep } from './written-scene.ts';
import { withoutEmptySteps, writtenSteps } from './written-steps.ts';

/** A test file that has not run yet. */
export type Draft = Omit<TestFile, 'steps'> & Readonly<{ steps: readonly WrittenStep[] }>;

/** `harshest`: the steps that are enough, with the faults that were found. `wider`: with a larger skew of the clocks. `both`: then also their mildest form. `whole`: all steps of the run. */
type DraftsByKind = Readonly<Record<'scene' | 'calm' | 'wider' | 'harshest' | 'both' | 'whole', readonly Draft[]>>;
export type Run = Pick<RepeatableRun, 'files' | 'plan' | 'open'>;
type Head = Omit<Draft, 'steps'>;
type Parts = Readonly<{ path: string; system: TestedSystem; explained: Explained | null }>;

/** The steps depend on these, so a file has them even if they are today's defaults. */
const essentialOptions: readonly string[] = ['nodes', 'quorums', 'rate', 'nemesis-interval', 'races', 'processors'];
/** Without a short plan, the steps of the run are repeated until they are about this many. */
const stepsOfRun = 16;

export const needsBaseline = 'it shows only beside the baseline, and a regression test has none.';

/** The test files that may show the failure of a run, the simplest first. @throws UsageError */
export async function draftsOfRun(run: Run, parts: Parts): Promise<readonly Draft[]> {
  if ((run.plan.calm ?? run.plan.firstBuild) !== undefined)
    throw new UsageError(`this failure cannot become a regression test: ${needsBaseline}`);
  const { scene, calm, wider, harshest, both, whole } = await draftsByKind(run, parts);
  const [ofSteps, ofRun] = [
    spreadDrafts(harshest[0], run.plan),
    spreadDrafts(harshest[0] ? undefined : whole[0], run.plan),
  ];
  const all = [...scene, ...calm, ...wider, ...harshest, ...both, ...ofSteps, ...whole, ...ofRun];
  return [...new Map(all.map((draft) => [JSON.stringify(draft), draft])).values()];
}

/** The drafts that keep closest to the runs of the explanation. The last also has its empty steps, whose waits and writes may matter. */
export async function explainedDrafts(run: Run, parts: Parts): Promise<readonly Draft[]> {
  const { scene, calm, wider, harshest, both } = await draftsByKind(run, parts);
  const [plain, whole] = harshest;
  const hasEmptySteps = plain !== undefined && whole !== undefined && whole.steps.length > plain.steps.length;
  return [...wider, ...[...scene, ...calm, ...both, ...harshest].slice(0, 1), ...(hasEmptySteps ? [whole] : [])];
}

async function draftsByKind(run: Run, parts: Parts): Promise<DraftsByKind> {
  const { files, plan } = run;
  const { explained } = parts;
  const ofScene = sceneDraft(await run.open(plan), parts);
  const rounds = explained?.enough?.rounds ?? 1;
  const harshPlan = harshestShortPlan(files, plan);
  const widerPlan = harshPlan && beyondMargin(harshPlan, explained?.clockMargin ?? null);
  const [harshest = [], [mildest] = [], wider = []] = await Promise.all(
    [harshPlan, readShortPlan(files, plan), widerPlan].map(async (short) =>
      short === null
        ? []
        : stepDrafts(run, short, { ...parts, count: Math.ceil(short.schedule.steps.length / rounds), rounds }),
    ),
  );
  const twin = explained?.directories.failingTwin ?? null;
  const whole =
    twin !== null && existsSync(runFiles(twin).plan) && explained?.needsNoFault !== true ? runFiles(twin) : files;
  const harsh = withHarshestFaults(readPlan(whole));
  const schedule = begunSteps(harsh, (await readHistory(whole.history)).ops).map(({ step }) => step);
  const isCalm = explained?.needsNoFault === true || (schedule.length === 0 && harsh.races === undefined);
  const ofRun = { ...parts, count: schedule.length, rounds: roundsOfRun(harsh, schedule.length) };
  return {
    scene: ofScene === null ? [] : [ofScene],
    calm: isCalm ? [await calmDraft(run, withoutRaces(plan), parts)] : [],
    wider: wider.slice(0, 1),
    harshest,
    both: withBoth(harshest[0], mildest),
    whole: await stepDrafts(run, withSteps(harsh, schedule), ofRun),
  };
}

/** The steps of a plan that its run has begun, with their places in the schedule. */
export function begunSteps(
  { schedule: { steps } }: RunPlan,
  ops: readonly Op[],
): readonly Readonly<{ step: FaultStep; place: number }>[] {
  const begun = new Set(stepWindows(ops).map(({ number }) => number - 1));
  const last = Math.max(-1, ...[...begun].filter((place) => steps[place]?.isLastTry !== true));
  return steps.flatMap((step, place) =>
    begun.has(place) || (place < last && step.isMuted === true && step.isInFirstStart !== true) ? { step, place } : [],
  );
}

/** Time is cheap only in the simulator. */
export function roundsOfRun({ environment }: RunPlan, count: number): number {
  return traitsOf(environment).isVirtual ? Math.min(usual.rounds, Math.ceil(stepsOfRun / count)) : 1;
}

/** The first `count` steps of a plan: without its empty steps, and then with them. */
export async function stepDrafts(
  run: Run,
  of: RunPlan,
  { count, rounds, ...parts }: Parts & Readonly<Record<'count' | 'rounds', number>>,
): Promise<readonly Draft[]> {
  if (of.races !== undefined && !hasOtherFaults(of)) return [await calmDraft(run, calmPlan(of), parts)];
  const head = await headFor(run, of, parts);
  const steps = writtenSteps(of, count);
  const windows = of.schedule.kind !== 'dense' || undefined;
  return [withoutEmptySteps(steps), steps].flatMap((own) =>
    own.length === 0 ? [] : { ...head, windows, steps: own, rounds },
  );
}

/** The load of a plan, without any step. */
export async function calmDraft(run: Run, of: RunPlan, parts: Parts): Promise<Draft> {
  const head = await headFor(run, of, parts);
  return { ...head, options: { ...head.options, 'time-limit': String(of.timeLimitMs / 1000) }, steps: [] };
}

async function headFor({ files, plan, open }: Run, of: RunPlan, parts: Parts): Promise<Head> {
  // A shrunk plan has a list of operations instead of a rate.
  const { ratePerSecond } = (hasLocalNodes(plan) ? null : planBeforeShrinking(files)) ?? plan;
  // A race needs the load and the holds of its own plan. The default number of processors is another one with `races`.
  const own =
    of.races === undefined
      ? { ...withoutRaces(plan), ratePerSecond }
      : { processors: 1, ...of, ...(of.operations && { ratePerSecond }) };
  return headOf(await open(withPortableHolds(own)), parts);
}

/** The file of a reduced scene. Null: the explanation has none that fails alone. */
export function sceneDraft(test: PlannedTest, parts: Parts): Draft | null {
  const { scene, enough } = parts.explained ?? {};
  if (!scene || !enough) return null;
  const { leader, changed, steps } = scene.script;
  const { registers: _registers, ...head } = headOf(test, parts);
  const { 'nemesis-interval': _interval, ...options } = head.options ?? {};
  const cast = { leader, changed: changed && (changed.toSorted().join(' ') || 'nobody') };
  return { ...head, options, steps: [], ...cast, scene: steps.map(writtenSceneStep), rounds: enough.rounds };
}

/** A power failure may also hide a bug, because it undoes what a kill leaves behind. So this draft has both forms. None: they are the same. */
function withBoth(harsh: Draft | undefined, mild: Draft | undefined): readonly Draft[] {
  if (harsh === undefined || mild === undefined || JSON.stringify(harsh) === JSON.stringify(mild)) return [];
  if (mild.steps.some(({ firstStart }) => firstStart)) return [];
  const later = mild.steps.map((step, index) => ({
    ...step,
    ...(index === 0 && harsh.windows !== true && { afterHeal: true, when: step.when ?? 'write' }),
    untilStep: step.untilStep && step.untilStep + harsh.steps.length,
  }));
  return [{ ...harsh, steps: [...harsh.steps, ...later] }];
}

function headOf(test: PlannedTest, { path, system }: Parts): Head {
  const { processors, workload, register } = test.plan;
  const { source, isBundled } = test.profile;
  const given = givenOptions(test).filter(([, value]) => value !== null);
  const set = given.flatMap(([name, value]) => (name === 'set' ? [String(value).split(/=(.*)/s, 2)] : []));
  const valuesOf = (wanted: string): readonly string[] =>
    given.flatMap(([name, value]) => (name === wanted ? String(value) : []));
  const [[services], allow] = [valuesOf('services'), valuesOf('allow')];
  const options = (isKept: (name: string, value: unknown) => boolean): Record<string, string> =>
    Object.fromEntries(given.flatMap(([name, value]) => (isKept(name, value) ? [[name, String(value)]] : [])));
  const head = {
    system: isBundled === true ? source : relative(dirname(resolve(path)), resolve(source)),
    ...(hasLocalNodes(test.plan) && { environment: fileEnvironments.find((name) => name === test.plan.environment) }),
    ...(services !== undefined && { antithesis: { services, ...(allow.length > 0 && { allow }) } }),
    ...(set.length > 0 && { set: Object.fromEntries(set) }),
    workload,
    options: options((name) => essentialOptions.includes(name)),
  };
  const plain = (): RunPlan => prepareRun(undefined, askedRun(path, { ...head, steps: [] }, {}), system);
  const defaults = new Map(orElse(() => givenOptions(system.open(plain())), []));
  const isSpecial = (name: string, value: unknown): boolean =>
    optionNames.includes(name) && name !== 'time-limit' && defaults.get(name) !== value;
  // A run for races has its own keys and processors, and keeps both if the holds turn out not to be needed.
  const hasOwnKeys = processors !== undefined && workload.split(',').includes('register');
  return {
    ...head,
    options: { ...head.options, ...options(isSpecial) },
    ...(test.plan.hasRealPower === true && { realPower: true }),
    ...(test.plan.costLimit !== undefined && { costLimit: test.plan.costLimit }),
    ...(hasOwnKeys && { registers: { atOnce: register.keysInUse, operations: register.opsPerKey } }),
  };
}
