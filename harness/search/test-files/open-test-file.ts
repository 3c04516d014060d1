import { existsSync, statSync } from 'node:fs';
import { dirname, isAbsolute, join } from 'node:path';
import { counted, oneOf, orElse, seededRng, UsageError } from '#foundation';
import { prepareRun, type RunPlan, type TestedSystem, traitsOf, YamlValue } from '#harness/plan';
import { declaredNames, denseOptions, type FaultStep, scheduleOf } from '#nemesis';
import { withWindows } from '../lab/edit-plan.ts';
import type { Reach } from '../retest/reach/reach.ts';
import { readPlace } from '../retest/reach/written-place.ts';
import type { Rate } from '../triage/failure-rates.ts';
import { bandOfSteps } from './band-of-steps.ts';
import { at, located } from './located.ts';
import { refuseOnRealNodes, withoutSimulatorOptions } from './on-real-nodes.ts';
import { openScene } from './open-scene.ts';
import { plannedStep } from './planned-step.ts';
import { refuseFaultsAsKeys } from './step-mistakes.ts';
import { fileEnvironments, type TestFile, testFileSchema, usual, type WrittenStep } from './test-file.ts';

/** `system`, `environment`, `set` and `image` override the file. `text`: its content (default: it is read). */
export type TestFileRequest = Readonly<{
  load(
    source: string,
    environment: string,
    setUp?: TestFile['antithesis'],
    set?: TestFile['set'],
  ): Promise<TestedSystem>;
  system?: string;
  environment?: string | undefined;
  set?: readonly string[];
  image?: string;
  text?: string;
}>;

/** `owners`: for each step of the schedule, the index of its written step. Null: the steps are those of a scene. */
export type FilePlan = Readonly<{ plan: RunPlan; owners: readonly number[] | null }>;

/** A test file that was checked against its definition. */
export type OpenTestFile = Readonly<{
  path: string;
  system: TestedSystem;
  environment: string;
  /** False: its runs are made one at a time, and do not show the code that they reach. */
  isSimulated: boolean;
  /** As the key `whole`. */
  isWhole: boolean;
  steps: readonly WrittenStep[];
  checks: readonly string[];
  /** The kinds of violation that the bug caused; empty: none is recorded. */
  failure: readonly string[];
  failed: Rate | null;
  /** On real nodes it lacks `code`, which is in `unseenCode` then. */
  reached: Reach | null;
  unseenCode: NonNullable<Reach['code']>;
  /** `places`: by the index of a step, the places that take turns instead of its own (default: none). */
  plan(seed: number, places?: ReadonlyMap<number, readonly string[]>): FilePlan;
}>;

/** The time limit is only a guard, so it leaves each step this many intervals beyond its own times. */
const spareIntervals = 20;

/** Starts nothing. @throws UsageError with the file and the line */
export async function openTestFile(path: string, request: TestFileRequest): Promise<OpenTestFile> {
  const yaml = YamlValue.read(path, request.text);
  if (yaml.at('system') === yaml && yaml.at('steps') === yaml)
    throw yaml.error(
      'this is no regression test, because it has neither "system" nor "steps". A hunt or "export --test" writes one.',
    );
  refuseFaultsAsKeys(yaml.at('steps'));
  const file = yaml.parsed(testFileSchema);
  refuseMixedKeys(yaml, file);
  for (const [index, piece] of (file.reached?.code ?? []).entries())
    at(yaml.at('reached', 'code', index), () => piece.forEach(refuseUnlisted));
  const asked = askedRun(path, file, request);
  const { environment } = asked;
  const isSimulated = traitsOf(environment).isVirtual;
  if (!isSimulated) refuseOnRealNodes(yaml, file, environment);
  const source = request.system ?? systemOfFile(path, file.system);
  const system = await request.load(source, environment, file.antithesis, file.set).catch((error: unknown) => {
    throw request.system === undefined && !existsSync(source) ? located(yaml.at('system'), error) : error;
  });
  const steps = (file.steps ?? []).map((step) => (typeof step === 'string' ? { fault: step } : step));
  const { rounds = usual.rounds, windows: hasWindows = false } = file;
  if ((file.scene ?? steps).length > 0 && file.options?.['time-limit'] !== undefined)
    throw yaml.at('options', 'time-limit').error('the steps decide how long a run takes; remove "time-limit".');
  const opening = steps.findIndex(({ firstStart }) => firstStart !== true);
  const late = steps.findLastIndex(({ firstStart }) => firstStart === true);
  if (opening >= 0 && late > opening) throw yaml.at('steps', late).error('steps with "firstStart" have to come first.');
  const prepared = (seed: number): RunPlan =>
    at(yaml, () => prepareRun(undefined, { ...asked, seed: String(seed) }, system));
  const keys = file.registers && { keysInUse: file.registers.atOnce, opsPerKey: file.registers.operations };
  const base = prepared(0);
  refuseIdleLimit(yaml, file, base);
  const planned = system.plan(asked, base.scenario);
  const { checks = [], failure = [], failed = null, whole: isWhole = false } = file;
  const { code = [], ...work } = file.reached ?? {};
  const [reached, unseenCode] = isSimulated || file.reached === undefined ? [file.reached ?? null, []] : [work, code];
  const head = { path, system, environment, isSimulated, isWhole, checks, failure, failed, reached, unseenCode };
  if (file.scene !== undefined) {
    at(yaml, () => system.open(base));
    return { ...head, ...openScene(yaml, file, base, planned) };
  }
  const { nodes, nemesisIntervalMs: intervalMs } = base;
  const shared = {
    system: planned,
    nodes,
    roles: base.roles,
    intervalMs,
    hasWindows,
    zones: file.options?.['zones'],
    count: steps.length,
  };
  const isDense = steps.length > 0 && !hasWindows;
  const empty = scheduleOf([], { ...denseOptions(base.schedule), ...(isDense && { when: 'any' }) });

  const plan: OpenTestFile['plan'] = (seed, places) => {
    const rng = seededRng(seed).fork('test file');
    const schedule: FaultStep[] = [];
    const owners: number[] = [];
    const band = at(yaml, () => bandOfSteps(steps, planned, rng.fork('clock band')));
    let { clock } = base;
    let [atMs, limitMs] = [0, 0];
    for (let round = 0; round < rounds; round++)
      for (const [index, written] of steps.entries()) {
        if (written.firstStart === true && round > 0) continue;
        const local = places?.get(index) ?? [];
        const own = local.length === 0 ? written : { ...written, at: local.slice((seed + round) % local.length) };
        const { standIn } = schedule.findLast(({ aim }) => aim !== undefined) ?? {};
        const setting = { ...shared, standIn, round, rng, band, number: index + 1, opensRound: index === opening };
        const { step, clock: mode } = at(yaml.at('steps', index), () => plannedStep(own, setting));
        const isOtherMode = clock !== null && mode !== null && mode !== clock;
        if (isOtherMode && planned.hasOneClockMode === true)
          throw yaml.at('steps', index).error('clock:rate cannot be combined with other clock faults; remove one.');
        clock = isOtherMode ? 'both' : (clock ?? mode);
        atMs = (hasWindows ? limitMs : atMs) + step.atMs;
        limitMs += longestMs(step) + (hasWindows ? 1 / 2 : spareIntervals) * intervalMs;
        schedule.push({ ...step, atMs });
        owners.push(index);
      }
    const nemesis = steps.map(({ fault }) => fault).join();
    const whole: RunPlan = {
      ...withWindows({ ...base, schedule: empty, nemesis, clock, declaredFaults: declaredNames(schedule) }, schedule),
      ...(steps.length > 0 && { timeLimitMs: Math.ceil(limitMs) }),
      // With `races`, the seed decides the usual number of keys.
      register: { ...(base.races === undefined ? base : prepared(seed)).register, ...keys },
      ...(file.realPower === true && { hasRealPower: true }),
      ...(file.costLimit !== undefined && { costLimit: file.costLimit }),
      seed,
      isEdited: true,
      // A test file passes for years, and its check may go blind in that time.
      ...(planned.hasFinalCheck === true && { sabotagesCheck: true }),
    };
    return { plan: at(yaml, () => planned.revised?.(whole) ?? whole), owners };
  };
  const { plan: first } = plan(0, new Map(steps.map((step, index) => [index, step.at ?? []])));
  at(yaml, () => system.open(first));
  return { ...head, steps, plan };
}

function refuseMixedKeys(yaml: YamlValue, file: TestFile): void {
  if ((file.steps ?? file.scene) === undefined)
    throw yaml.error('"steps" is missing: the faults in their order, such as "[kill@leader]". Or write a "scene".');
  for (const key of ['leader', 'changed'] as const)
    if (file.scene === undefined && file[key] !== undefined) throw yaml.at(key).error(`"${key}" needs "scene".`);
  for (const key of ['steps', 'windows', 'whole', 'registers'] as const)
    if (file.scene !== undefined && file[key] !== undefined)
      throw yaml.at(key).error(`"scene" and "${key}" cannot be combined; remove one.`);
}

/** A limit that no run can pass would make a test that cannot fail. @throws UsageError */
function refuseIdleLimit(
  yaml: YamlValue,
  { costLimit, steps = [], rounds = usual.rounds }: TestFile,
  { roles }: RunPlan,
): void {
  if (costLimit === undefined) return;
  const { cost, role } = costLimit;
  const names: readonly (string | undefined)[] = roles.length > 1 ? roles.map(({ name }) => name) : [undefined];
  if (!names.includes(role))
    throw yaml
      .at('costLimit')
      .error(roles.length > 1 ? `"role" has to be one of ${names.join(', ')}.` : 'the nodes are equal; remove "role".');
  const faultsMin = cost === 'memory' || cost === 'openFiles' ? 3 : 1;
  if (steps.length * rounds < faultsMin)
    throw yaml
      .at('costLimit')
      .error(`a limit for ${cost} needs ${counted(faultsMin, 'fault')} in a run; add steps or rounds.`);
}

/** A run lists only some forms of places. @throws UsageError */
function refuseUnlisted(text: string): void {
  const { place } = readPlace(text);
  if (place.kind === 'call' ? place.stack.length > 0 : place.kind !== 'entry' && place.kind !== 'line')
    throw new UsageError(
      `"reached" cannot have "${text}"; write a place such as "function=save", "rename of data/log" or "log-message=saved".`,
    );
}

/** The options of `run` that give the plan of a file, apart from its faults. @throws UsageError */
export function askedRun(
  path: string,
  { set = {}, workload, options = {}, windows, steps = [], scene, environment: own = 'sim' }: TestFile,
  request: Pick<TestFileRequest, 'set' | 'image' | 'environment'>,
): Readonly<{ environment: string; seed: string; [option: string]: unknown }> {
  const environment = oneOf('--environment', request.environment ?? own, fileEnvironments);
  const given = Object.entries(withoutSimulatorOptions(options, environment)).map(([name, text = '']) => [
    name.replaceAll(/-(.)/g, (_, letter: string) => letter.toUpperCase()),
    name === 'unsafe-quorums' ? text === 'true' : isFile(join(dirname(path), text)) ? besideFile(path, text) : text,
  ]);
  const settings = [...Object.entries(set).map(([key, value]) => `${key}=${value}`), ...(request.set ?? [])];
  return {
    rate: usual.rate,
    ...(windows !== true && { nemesisInterval: '1' }),
    ...Object.fromEntries(given),
    ...(settings.length > 0 && { set: settings }),
    ...(request.image !== undefined && { image: request.image }),
    workload,
    // The system plans the new quorums only if it sees this fault.
    nemesis: JSON.stringify(steps).includes('"quorum-change') ? 'quorum-change' : 'none',
    ...(scene !== undefined && { nemesis: 'quorum:scenes' }),
    environment,
    seed: '0',
  };
}

/** A definition that is not beside the file is looked for in the working directory, so a file may be copied to another folder. */
export function systemOfFile(path: string, name: string): string {
  const beside = besideFile(path, name);
  return !isFile(beside) && isFile(name) ? name : beside;
}

/** A plain word is the name of a bundled system, and one with a colon begins a source such as `maelstrom:PROGRAM`. */
function besideFile(path: string, name: string): string {
  return isAbsolute(name) || /^[\w-]+(?::|$)/.test(name) ? name : join(dirname(path), name);
}

function isFile(path: string): boolean {
  return orElse(() => statSync(path).isFile(), false);
}

function longestMs({ atMs, cue, strikeWithinMs = 0, healAfterMs, burst }: FaultStep): number {
  return atMs + (cue?.withinMs ?? 0) + (cue?.afterMs ?? 0) + (burst?.leadMs ?? 0) + strikeWithinMs + healAfterMs;
}
