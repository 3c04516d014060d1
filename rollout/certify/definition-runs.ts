import { counted } from '#foundation';
import { environmentNamed, removeAllLeftOvers } from '#harness/cluster';
import { traitsOf } from '#harness/plan';
import {
  type RunFiles,
  readObservations,
  readScenes,
  readSimulationRecord,
  readSteps,
  runFiles,
} from '#harness/stored';
import type { Environment } from '#interfaces';
import { hasGivenUpQuorum, seenHandOver } from '#nemesis';
import { type QuorumSystem, withoutFast } from '#quorums';
import { contradictionText } from '../measure/contradiction-text.ts';
import { measureCrashes, measureNodes, stopsAtOneCrash } from '../measure/measure-nodes.ts';
import { type AvailabilityRow, outcomeOf, pathWords, rowText, withoutViolations } from '../measure/measure-results.ts';
import type { FoundPhases } from '../measure/needed-phases.ts';
import type { ObservedRow } from '../measure/observe-paths.ts';
import { stagingOf } from '../rules/staged-rules.ts';
import type { Repeat } from './blame.ts';
import type { MeasuredCluster, PathResult } from './certificate.ts';
import { commandText } from './command-text.ts';
import { DenseHunts } from './dense-hunts.ts';
import { nameOf } from './evidence.ts';
import { type FaultTest, withQuorumsOfToday } from './fault-tests.ts';
import { resultOfTest } from './result-of-test.ts';
import { hasSmallBudget, namedQuorums, planOf, possibleFaults, type RunTarget, runArguments } from './run-target.ts';
import { restartsIn, sceneCost } from './scene-runs.ts';
import type { TestsRequest } from './tests-request.ts';
import { type TrialOutcome, trialOutcome } from './trial-outcome.ts';
import type { Neighbour } from './unsafe-neighbours.ts';

/** The time of a run beyond its workload. The first half of it is kept free at the end, for a late run to heal and clean up. */
const aroundRunMs = 30_000;
const measurementMinMs = 45_000;
/** Today's quorums are measured if the remaining time is this many times as long as the measurement of the new ones. */
const spareTimeFactor = 3;
/** Values of `--rate`; null: the default. Operations cost more than waiting does, so simulations and small budgets get few. */
const realRates = { usual: null, underLoad: 'max' } as const;
const lowRates = { usual: '20', underLoad: '100' } as const;
const lowestRates = { usual: '10', underLoad: '40' } as const;

/** Runs tests and measurements on the nodes of a system, as long as there is time. */
export class DefinitionRuns {
  /** Null: no measurement has agreed with the quorums. */
  phases: FoundPhases | null = null;
  /** What the most complete measurement of each setting has seen. */
  readonly rows: Record<'today' | 'candidate', readonly AvailabilityRow[]> = { today: [], candidate: [] };
  readonly clusters: MeasuredCluster[] = [];
  readonly hunts: DenseHunts;
  readonly target: RunTarget & Readonly<{ environment: string }>;
  readonly #request: TestsRequest;
  readonly #environment: Environment;
  /** Scenes count their own seeds, so that they are the same whenever their turn comes. */
  readonly #seedsUsed = { scenes: 0, mixed: 0, others: 0 };
  #hiddenFast: ObservedRow | undefined;

  /** The environment of `target` comes before that of the request. @throws UsageError if it cannot be used */
  static async open(target: RunTarget, given: TestsRequest): Promise<DefinitionRuns> {
    const request = { ...given, environment: target.environment ?? given.environment };
    const { environment, store, say } = request;
    await removeAllLeftOvers({ store, environment, say });
    const { system, profile } = planOf(target, request.candidate, { nemesis: 'none' });
    const place = await environmentNamed(environment, [], profile);
    await place.reach?.(system, request.signal);
    return new DefinitionRuns(target, request, place);
  }

  private constructor(target: RunTarget, request: TestsRequest, environment: Environment) {
    this.hunts = new DenseHunts(target, request);
    this.target = { ...target, environment: environment.name };
    this.#request = request;
    this.#environment = environment;
  }

  get isSimulated(): boolean {
    return traitsOf(this.#environment.name).isVirtual;
  }

  /** For example `in the simulator`. */
  get where(): string {
    return traitsOf(this.#environment.name).where;
  }

  /** Lets the first dense hunt begin before its turn. */
  beginHunt(): void {
    this.hunts.beginBeside(this.#leftMs() - aroundRunMs / 2);
  }

  /** Runs a test on a neighbour or on the candidate. `unwanted` ends it early. Null: there is no time for it. */
  async run(test: FaultTest, neighbour: Neighbour | null, unwanted: AbortSignal): Promise<TrialOutcome | null> {
    if (test.isHunt === true) return this.hunts.run(this.#leftMs() - aroundRunMs / 2, unwanted);
    const isScenes = test.isScenes === true && neighbour === null;
    const seed = this.#nextSeed(isScenes ? 'scenes' : test.mixedQuorums === undefined ? 'others' : 'mixed');
    const { today, signal } = this.#request;
    const outcome = await this.#runOnce(test, neighbour, seed, AbortSignal.any([signal, unwanted]));
    const hasFailedInOutage = outcome?.steps?.some(hasGivenUpQuorum) === true;
    const repeat: Repeat<TrialOutcome> = (quorums, attempt) => {
      const again = quorums === 'today' ? withQuorumsOfToday(test, today, hasFailedInOutage) : test;
      return this.#runOnce(again, null, String(Number(seed) + attempt), signal);
    };
    return outcome && { ...outcome, repeat };
  }

  async #runOnce(
    test: FaultTest,
    neighbour: Neighbour | null,
    seed: string,
    signal: AbortSignal,
  ): Promise<TrialOutcome | null> {
    const { candidate, store, say } = this.#request;
    const seconds = test.windows * test.windowSeconds;
    const stagesSeconds = this.isSimulated ? 0 : test.windows * (test.stagesSeconds ?? 0);
    if (this.#leftMs() < (seconds + stagesSeconds) * 1000 + aroundRunMs) return null;
    const given = neighbour?.system ?? test.startsWith ?? candidate;
    const quorums = test.isClassicOnly === true ? withoutFast(given) : given;
    const possible = test.isChange === true ? [] : await this.possible(test, quorums);
    const faults = possible.length > 0 ? possible : test.faults; // so that the run says why
    const rate = test.rate ?? this.#rates[test.isUnderLoad === true ? 'underLoad' : 'usual'];
    const args = [
      ...runArguments(this.target, quorums),
      '--nemesis',
      faults.join(),
      '--nemesis-interval',
      String(test.windowSeconds),
      '--time-limit',
      String(seconds),
      ...(rate === null ? [] : ['--rate', rate]),
      ...(test.flags ?? []),
      ...(neighbour === null ? [] : this.target.controlFlags),
      '--seed',
      seed,
    ];
    const { mixedQuorums } = test;
    const isScenes = test.isScenes === true || mixedQuorums !== undefined;
    const length = isScenes ? counted(test.windows, 'window') : `${seconds} s`;
    const name = neighbour === null ? test.what : `${test.what} on ${nameOf(neighbour)}`;
    say(test.isChange === true || test.isOutage === true ? name : `${name}, ${length}`);
    const timeLimitMs = this.#leftMs() - aroundRunMs / 2;
    const result = await resultOfTest(args, { store, signal, say }, timeLimitMs);
    if (result === null) return null;
    if (result.kind !== 'run') return signal.aborted ? null : trialOutcome(result, commandText(args), []);
    const { directory, facts } = result.results;
    const leaders = (readObservations(runFiles(directory))?.leaders ?? []).map(({ text }) =>
      text.replace(/ in .*/, ''),
    );
    const outcome = trialOutcome(result, commandText(args), leaders);
    if (test.isChange === true) return { ...outcome, steps: await readSteps(runFiles(directory)) };
    if (mixedQuorums !== undefined && outcome.verdict === 'valid') {
      const scenes = await readScenes(runFiles(directory));
      return { ...outcome, handOvers: scenes.flatMap((played) => seenHandOver(played, mixedQuorums) ?? []) };
    }
    if (neighbour !== null || mixedQuorums !== undefined || quorums !== candidate || outcome.verdict === 'unknown')
      return outcome;
    return { ...outcome, ...(await this.#scenesIn(runFiles(directory), facts.ops.invoked)) };
  }

  async #scenesIn(files: RunFiles, operations: number): Promise<Pick<TrialOutcome, 'staging' | 'cost'>> {
    const scenes = await readScenes(files);
    if (scenes.length === 0) return {};
    const quorums = namedQuorums(this.target, this.#request.candidate);
    const staging = stagingOf(scenes, quorums, this.#environment.name);
    const record = readSimulationRecord(files);
    if (record === null) return { staging };
    const { calls, startBytes } = record;
    return {
      staging,
      cost: sceneCost({ calls, startBytes, operations, nodes: quorums.nodes.length, restarts: restartsIn(scenes) }),
    };
  }

  /**
   * Measures whether the nodes use the quorums of the candidate, and then the crashes that they survive with those of `today`. Null: there
   * is no time for it.
   */
  async measure(today: QuorumSystem | null): Promise<readonly PathResult[] | null> {
    const { candidate, say } = this.#request;
    const leftBeforeMs = this.#leftMs();
    if (leftBeforeMs < measurementMinMs) return null;
    const seed = this.#nextSeed('others');
    const [, , ...options] = runArguments(this.target, candidate);
    // `quorum measure` takes the quorums as its argument.
    const command = commandText([
      'quorum',
      'measure',
      ...options.filter((word) => word !== '--quorums'),
      '--seed',
      seed,
    ]);
    const results = await measureNodes({
      ...this.#measurementOf(candidate, seed),
      model: this.target.model,
      hiddenFast: this.#hiddenFast,
      earlierRows: this.rows.candidate,
      testWith: (quorums) => planOf(this.target, quorums, { nemesis: 'none', seed }),
      say: (line) => say(`measuring with nodes down: ${line}`),
    });
    const { rows, phases } = results;
    // A crash is a failed test of its own, and says nothing about the quorums that the nodes use.
    const whole = outcomeOf(withoutViolations(rows));
    if (whole !== 'unmeasured' || agreeing(rows) >= agreeing(this.rows.candidate)) this.rows.candidate = rows;
    if (phases !== undefined && (phases.needs !== null || this.phases === null)) this.phases = phases;
    this.#hiddenFast = rows.find(({ isHidden }) => isHidden === true);
    // The answer does not depend on today's figures, so they must not take the time of the remaining tests.
    const hasTime = this.#leftMs() > aroundRunMs + spareTimeFactor * (leftBeforeMs - this.#leftMs());
    if (today !== null && this.rows.today.length === 0 && whole !== 'contradicted' && hasTime) {
      const sayToday = (line: string): void => say(`measuring today's quorums: ${line}`);
      const measurement = { ...this.#measurementOf(today, seed), isBrief: true, say: sayToday };
      this.rows.today = await measureCrashes(measurement, {
        hasLeader: this.target.hasLeader,
        needs: this.phases?.needs ?? null,
      });
    }
    return [...new Set(rows.map(({ path }) => path))].map((path) => {
      const all = rows.filter((row) => row.path === path);
      const own = withoutViolations(all);
      const outcome = outcomeOf(own);
      const shown = own.filter(({ agrees }) => outcome === 'agrees' || agrees !== true);
      const violated = all.find(({ isViolation }) => isViolation === true);
      const contradicted = own.find(({ agrees }) => agrees === false);
      return {
        ...(contradicted !== undefined && { seen: contradictionText(contradicted, candidate) }),
        ...(outcome === 'unmeasured' && own.some(({ isHidden }) => isHidden === true) && { isHidden: true }),
        ...(stopsAtOneCrash(own, candidate) && { isFragile: true }),
        ...(violated !== undefined && { violation: { sentence: violated.measured, command } }),
        path: path === 'fast' || path === 'classic' ? `${path} path` : pathWords[path],
        outcome,
        sentence: (own.length === 0 ? all : shown).map(rowText).join('; '),
      };
    });
  }

  #measurementOf(system: QuorumSystem, seed: string): Omit<Parameters<typeof measureCrashes>[0], 'say'> {
    const { store, startedAt, signal } = this.#request;
    const { hasLeader, logsVotes } = this.target;
    return {
      test: planOf(this.target, system, { nemesis: 'none', seed }),
      system,
      environment: this.#environment,
      traits: { hasLeader, logsVotes },
      storeDirectory: store,
      onCluster: (directory) =>
        this.clusters.push({ setting: system === this.#request.candidate ? 'candidate' : 'today', directory }),
      startedAt,
      signal: AbortSignal.any([signal, AbortSignal.timeout(Math.round(this.#leftMs() - aroundRunMs / 2))]),
    };
  }

  /** The faults of a test that these quorums and this machine allow. */
  possible({ faults }: FaultTest, quorums: QuorumSystem): Promise<readonly string[]> {
    return possibleFaults(this.target, quorums, faults);
  }

  get #rates(): Readonly<Record<'usual' | 'underLoad', string | null>> {
    if (hasSmallBudget(this.target)) return this.isSimulated ? lowestRates : lowRates;
    return this.isSimulated ? lowRates : realRates;
  }

  #leftMs(): number {
    const { signal, timeLimitMs, nowMs } = this.#request;
    return signal.aborted ? 0 : timeLimitMs - nowMs();
  }

  #nextSeed(of: 'scenes' | 'mixed' | 'others'): string {
    return String(this.target.firstSeed + this.#seedsUsed[of]++);
  }
}

function agreeing(rows: readonly AvailabilityRow[]): number {
  return rows.filter(({ agrees }) => agrees === true).length;
}
