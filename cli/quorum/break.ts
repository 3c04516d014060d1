import { randomInt } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { oneOf, UsageError, wholeNumber } from '#foundation';
import { exitStatus } from '#harness/judge';
import { nodeFiles, readObservations } from '#harness/run';
import { defaultEnvironment, removeAllLeftOvers } from '#harness/runner';
import {
  counterexampleOf,
  examineQuorums,
  nearestSafeSystem,
  nodeNames,
  type QuorumSystem,
  systemText,
} from '#quorums';
import {
  breakInSimulator,
  counterexampleFingerprint,
  counterexampleScenario,
  describeSteps,
  diagramRows,
  diagramSvg,
  matchFingerprint,
  scenarioText,
} from '#simulator';
import type { PaxosRunPlan } from '#systems';
import {
  type BreakResult,
  type BreakRun,
  type BreakTarget,
  breakResult,
  convictors,
  evidenceOnDisk,
  paxosTest,
  playPlan,
  playScript,
  printedTarget,
  readBreakFile,
  readPaxosFiles,
  scheduleSteps,
} from '#systems';
import { Interrupts } from '../interrupts.ts';
import { runWithProgress } from '../run-with-progress.ts';
import { type AskedSystem, askedSystem } from './asked-system.ts';
import { sweepCommand } from './sweep.ts';

/** The options of `quorum break` as parsed by commander. */
export type BreakOptions = AskedSystem &
  Readonly<{
    onBrokenPick?: string;
    schedule?: string;
    run?: boolean;
    environment?: string;
    seed?: string;
    store: string;
    svg?: string;
    scenario?: string;
    upTo?: string;
    json?: boolean;
  }>;

/** The coordinator that continues comes first, because it shows what the other one prevents. */
const kindsOfCoordinator = ['choose', 'stop'] as const;

/**
 * Shows how unsafe quorums choose two values, and reproduces it on nodes with `--run`. Exit status 0: the quorums are safe; 1:
 * they are unsafe, and with `--run` the violation happened and was detected; 2: it was not reproduced.
 */
export async function breakCommand(file: string | undefined, options: BreakOptions): Promise<number> {
  if (options.upTo !== undefined) return sweepCommand(options.upTo, options);
  const { system, targets } = askedTargets(file, options);
  const [first] = targets;
  if (first === undefined) return nothingToBreak(system, options.json === true);
  if (options.svg !== undefined) writeFileSync(options.svg, targetSvg(first));
  if (options.scenario !== undefined) writeFileSync(options.scenario, scenarioText(first.scenario));
  if (options.run === true) return runTargets(targets, options);
  process.stdout.write(
    options.json === true
      ? `${JSON.stringify({ version: 1, schedules: targets.map(printedTarget) })}\n`
      : targetTexts(targets).join('\n'),
  );
  return exitStatus.invalid;
}

type AskedTargets = Readonly<{ system: QuorumSystem; targets: readonly BreakTarget[] }>;

/** The scenario from a file, or one for each requested kind of coordinator (default: both). */
function askedTargets(file: string | undefined, options: BreakOptions): AskedTargets {
  const { onBrokenPick, schedule } = options;
  if (schedule !== undefined) return targetInFile(schedule);
  const system = askedSystem(file, options);
  const kinds =
    onBrokenPick === undefined ? kindsOfCoordinator : [oneOf('--on-broken-pick', onBrokenPick, kindsOfCoordinator)];
  const counterexamples = kinds.flatMap((kind) => counterexampleOf(system, kind) ?? []);
  const targets = counterexamples.map((one) => ({
    scenario: counterexampleScenario(one),
    fingerprint: counterexampleFingerprint(one),
    steps: scheduleSteps(one),
  }));
  return { system, targets };
}

/** Returns no target if the quorums of the file are safe. */
function targetInFile(path: string): AskedTargets {
  const { scenario, fingerprint, steps } = readBreakFile(path);
  const { system } = scenario;
  if (examineQuorums(system).safety === 'safe') return { system, targets: [] };
  if (fingerprint !== null) return { system, targets: [{ scenario, fingerprint, steps }] };
  throw new UsageError(
    `--schedule ${path}: in the simulator this schedule neither chooses two values nor stops a coordinator that finds two possible values.`,
  );
}

/** Quorums without a counterexample are only safe if the search was complete. */
function nothingToBreak(system: QuorumSystem, isJson: boolean): number {
  const { safety } = examineQuorums(system);
  const sentence =
    safety === 'safe'
      ? `${systemText(system)} is safe: there is nothing to break.`
      : `${systemText(system)} is too large to be checked completely: undecided.`;
  process.stdout.write(
    isJson ? `${JSON.stringify({ version: 1, safety, schedules: [], sentence })}\n` : `${sentence}\n`,
  );
  return safety === 'safe' ? exitStatus.valid : exitStatus.unknown;
}

function targetSvg({ scenario }: BreakTarget): string {
  const names = nodeNames(scenario.system);
  return diagramSvg(diagramRows(breakInSimulator(scenario).events, names), names, `Because ${scenario.because}`);
}

/** Prints one text if both kinds of coordinator behave alike. */
function targetTexts(targets: readonly BreakTarget[]): readonly string[] {
  const [first, second] = targets;
  const isOne =
    first !== undefined &&
    JSON.stringify({ ...first.scenario, onBrokenPick: null }) ===
      JSON.stringify({ ...second?.scenario, onBrokenPick: null });
  return isOne ? [targetText(first, 'continues or stops')] : targets.map((target) => targetText(target));
}

function targetText(
  { scenario, fingerprint }: BreakTarget,
  reaction: string = coordinatorReactions[scenario.onBrokenPick],
): string {
  const end = fingerprint.alarm === null ? 'two values are chosen' : 'a coordinator raises the alarm';
  const steps = describeSteps(scenario, breakInSimulator(scenario));
  return [
    `${systemText(scenario.system)}, where a coordinator that sees two possible values ${reaction}: ${end}.`,
    `Because ${scenario.because}:`,
    ...steps.map((step, place) => `  ${String(place + 1).padStart(2)}. ${step}`),
    'All other messages are lost.',
    '',
  ].join('\n');
}

const coordinatorReactions = { choose: 'continues with one of them', stop: 'stops' } as const;

async function runTargets(targets: readonly BreakTarget[], options: BreakOptions): Promise<number> {
  const environment = options.environment ?? (await saidDefaultEnvironment());
  const seed =
    options.seed === undefined ? randomInt(2 ** 31) : wholeNumber('--seed', options.seed, 0, Number.MAX_SAFE_INTEGER);
  for (const { scenario } of targets) {
    const { objection } = playScript(scenario);
    if (objection !== null) throw new UsageError(`this scenario cannot be played on ${environment}: ${objection}.`);
  }
  await removeAllLeftOvers({ store: options.store, environment, say });
  using interrupts = new Interrupts(say);
  const results: BreakResult[] = [];
  for (const target of targets) {
    const { scenario } = target;
    const runs: BreakRun[] = [];
    for (const role of ['unsafe', 'control'] as const) {
      const quorums = role === 'unsafe' ? scenario.system : nearestSafeSystem(scenario.system);
      if (interrupts.stop.aborted) continue;
      say(`${role}: ${systemText(quorums)}, ${scenario.onBrokenPick}, on ${environment}, seed ${seed}`);
      const plan = playPlan(scenario, { name: 'counterexample', environment, seed: String(seed), quorums });
      runs.push(await runOnce(role, { plan, target }, { store: options.store, interrupts }));
    }
    results.push(breakResult(target, runs));
  }
  process.stdout.write(
    options.json === true
      ? `${JSON.stringify({ version: 1, results: results.map((one) => ({ ...one, schedule: printedTarget(one.schedule) })) })}\n`
      : results.map(resultText).join('\n'),
  );
  return results.length > 0 && results.every(({ isShown }) => isShown) ? exitStatus.invalid : exitStatus.unknown;
}

async function saidDefaultEnvironment(): Promise<string> {
  const { name, reason } = await defaultEnvironment();
  say(`environment ${name}: ${reason}; choose another with --environment`);
  return name;
}

async function runOnce(
  role: BreakRun['role'],
  { plan, target }: Readonly<{ plan: PaxosRunPlan; target: BreakTarget }>,
  surroundings: Readonly<{ store: string; interrupts: Interrupts }>,
): Promise<BreakRun> {
  const { judgement, files } = await runWithProgress(paxosTest(plan), surroundings);
  const observations = readObservations(files);
  const collected = nodeFiles(files, plan.nodes, observations);
  const { journals } = await readPaxosFiles(collected);
  const steps = observations?.steps ?? [];
  return {
    role,
    directory: files.directory,
    verdict: judgement.verdict,
    convictedBy: convictors(judgement),
    happened: { steps: steps.filter(({ missing }) => missing.length === 0).length, of: steps.length },
    fingerprint: matchFingerprint(
      target.fingerprint,
      target.scenario.system,
      evidenceOnDisk({ journals, traces: collected }),
    ),
  };
}

function resultText({ schedule, runs, isShown, why }: BreakResult): string {
  return [
    targetText(schedule),
    ...runs.flatMap(({ role, verdict, convictedBy, happened, fingerprint, directory }) => [
      `  ${role}: ${verdict.toUpperCase()}${convictedBy.length === 0 ? '' : ` by ${convictedBy.join(', ')}`}; ` +
        `${happened.steps} of ${happened.of} steps happened as written.`,
      ...(role === 'unsafe' ? fingerprint.sentences.map((sentence) => `    ${sentence}`) : []),
      `    Files: ${directory}`,
    ]),
    `${isShown ? 'Shown' : 'Not shown'}: ${why}.`,
    '',
  ].join('\n');
}

function say(line: string): void {
  process.stderr.write(`${line}\n`);
}
