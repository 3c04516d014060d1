import { addAbortListener } from 'node:events';
import { availableParallelism } from 'node:os';
import { counted, errorLine, OperatingError, UsageError } from '#foundation';
import { type Evidence, type Finding, isTurnSubject, noEvidence, partSubject, together } from '#harness/judge';
import { type RunPlan, traitsOf } from '#harness/plan';
import { storedResults } from '#harness/report';
import { runAndReport, type TestRunner } from '#harness/run';
import { type HuntedSystem, huntSystem, nothingTried, triedLines, triedTogether } from '#harness/search';
import { readPlan, runFiles } from '#harness/stored';
import { type QuorumSystem, systemText } from '#quorums';
import type { Repeat } from './blame.ts';
import type { DenseHunt } from './certificate.ts';
import { commandText } from './command-text.ts';
import { trialsOf } from './evidence.ts';
import { denseHuntTest } from './fault-tests.ts';
import { lackOf, required } from './proofs.ts';
import {
  hasSmallBudget,
  namedQuorums,
  possibleFaults,
  type RunTarget,
  requestOf,
  runArguments,
  simulatorOf,
} from './run-target.ts';
import type { TestsRequest } from './tests-request.ts';
import { type TrialOutcome, trialOutcome } from './trial-outcome.ts';

/** The first run is short, and only learns the pace. One worker, because with more the others would begin before that. */
const runsPerHunt = 3;
const runsOfSmallBudget = 2;
/** Tests on real nodes wait most of the time, so a hunt beside them can be longer. */
const runsBesideRealNodes = 6;
/** A hunt may take this time, or a share of the whole time limit if that is more. Slow systems need the latter. */
const timeMax = { ms: 180_000, share: 1 / 5, shareBeside: 1 / 2 } as const;
const timeMinMs = 30_000;
/** A few episodes. */
const faultsMin = 10;
/**
 * A small budget goes to the faults that take nodes out of a quorum, or replace them. Spread over actions and errors too, a few runs would
 * hardly meet the quorums under test.
 */
const faultsOfQuorums = ['partition', 'kill', 'pause', 'power', 'remove-member', 'replace-member'];

type Hunted = Pick<HuntedSystem, 'runs' | 'tried' | 'shown'> & Readonly<{ environment: string }>;
type FailedRun = Readonly<{ directory: string | null }>;
/** `hunted` null: the hunt could not run. */
type Ended = Readonly<{ hunted: Hunted | null; outcome: TrialOutcome }>;

/**
 * The dense hunts of a certification. They use the simulator if the system runs there, also beside tests on real nodes. After a hunt that
 * proved too little there, they use the environment of the other tests.
 */
export class DenseHunts implements AsyncDisposable {
  readonly #target: RunTarget;
  readonly #request: TestsRequest;
  readonly #ended: Hunted[] = [];
  readonly #unwanted = new AbortController();
  /** The hunt that has begun before its turn. */
  #beside: Promise<Ended> | null = null;
  #environment: string;
  #seedsUsed = 0;

  constructor(target: RunTarget, request: TestsRequest) {
    this.#target = target;
    this.#request = request;
    this.#environment = simulatorOf(target) ?? request.environment;
  }

  /** Null: no run has ended. */
  get summary(): DenseHunt | null {
    return denseHuntOf(this.#ended);
  }

  /** What the runs of each hunt have shown. */
  get evidence(): readonly Evidence[] {
    return this.#ended.map(({ shown }) => shown.evidence);
  }

  /** Begins the first hunt now, if it is simulated and the other tests keep a core. `run` takes its result. */
  beginBeside(leftMs: number): void {
    if (!traitsOf(this.#environment).isVirtual || availableParallelism() < 2 || this.#seedsUsed > 0) return;
    const runs = traitsOf(this.#request.environment).isVirtual ? runsPerHunt : runsBesideRealNodes;
    this.#beside = this.#hunt(runs, leftMs, timeMax.shareBeside);
    this.#beside?.catch(() => {}); // it is awaited later
  }

  /** Hunts with the next seeds, for at most `leftMs`. `unwanted` ends all hunts. Null: there is no time for it. */
  async run(leftMs: number, unwanted: AbortSignal): Promise<TrialOutcome | null> {
    using _ending = addAbortListener(unwanted, () => this.#unwanted.abort());
    const ended = await (this.#beside ?? this.#hunt(runsPerHunt, leftMs, timeMax.share));
    this.#beside = null;
    if (ended === null) return null;
    if (ended.hunted !== null) this.#ended.push(ended.hunted);
    if (ended.outcome.verdict === 'unknown') this.#environment = this.#request.environment;
    return ended.outcome;
  }

  /** Ends a hunt whose turn never came. Null: there is none, or it has found no violation so far. */
  async stop(): Promise<TrialOutcome | null> {
    this.#unwanted.abort();
    const ended = await this.#beside;
    this.#beside = null;
    if (ended?.outcome.verdict !== 'invalid') return null;
    if (ended.hunted !== null) this.#ended.push(ended.hunted);
    return ended.outcome;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop();
  }

  #hunt(runs: number, leftMs: number, share: number): Promise<Ended> | null {
    if (leftMs < timeMinMs) return null;
    const count = hasSmallBudget(this.#target) ? runsOfSmallBudget : runs;
    return this.#huntFor(count, Math.min(leftMs, Math.max(timeMax.ms, this.#request.timeLimitMs * share)));
  }

  /** Makes a failed run again with these quorums. Its faults name their nodes, so a cluster of other nodes gets a hunt instead. */
  async #repeat(failed: RunPlan, quorums: QuorumSystem, attempt: number): Promise<TrialOutcome | null> {
    const { timeLimitMs, nowMs, store, signal, say } = this.#request;
    const leftMs = timeLimitMs - nowMs() - timeMinMs / 2;
    if (leftMs < timeMinMs) return null;
    const { environment, seed } = failed;
    const target = { ...this.#target, environment, firstSeed: this.#target.firstSeed + attempt * runsPerHunt };
    if (namedQuorums(target, quorums).nodes.join() !== failed.nodes.join()) {
      const other = new DenseHunts(target, { ...this.#request, candidate: quorums, record: () => {} });
      other.#environment = environment;
      return (await other.#hunt(runsPerHunt, leftMs, timeMax.share))?.outcome ?? null;
    }
    say(`the failed run of the hunt, with ${systemText(quorums)}`);
    const plan: RunPlan = { ...target.withQuorums(failed, quorums), seed: seed + attempt, isEdited: true };
    const stop = AbortSignal.any([signal, AbortSignal.timeout(Math.round(leftMs))]);
    try {
      const { results } = await runAndReport(target.tested.open(plan), {
        store,
        stop,
        abandon: stop,
        observe: () => {},
      });
      return trialOutcome({ kind: 'run', results }, results.reproduce, []);
    } catch (error) {
      // The failure is known already, and must not get lost.
      if (!(stop.aborted || error instanceof UsageError || error instanceof OperatingError)) throw error;
      return trialOutcome({ kind: 'error', sentence: errorLine(error) }, '', []);
    }
  }

  async #huntFor(runsMax: number, timeLimitMs: number): Promise<Ended> {
    const { candidate, store, say, record } = this.#request;
    const stop = AbortSignal.any([this.#request.signal, this.#unwanted.signal]);
    const environment = this.#environment;
    const target = { ...this.#target, environment };
    const firstSeed = target.firstSeed + this.#seedsUsed;
    this.#seedsUsed += runsMax;
    const [, , ...options] = runArguments(target, candidate);
    const seeds = ['--seed', String(firstSeed), '--seeds', String(runsMax)];
    const workers = traitsOf(environment).isVirtual ? ['--workers', '1'] : [];
    const nemesis = hasSmallBudget(target) ? (await possibleFaults(target, candidate, faultsOfQuorums)).join() : '';
    const command = commandText([
      'hunt',
      ...options,
      '--workload',
      target.workload,
      '--when',
      'any',
      ...(nemesis === '' ? [] : ['--nemesis', nemesis]),
      ...seeds,
      ...workers,
    ]);
    const runner: TestRunner = {
      stop,
      say: (line) => say(`hunt: ${line.trim()}`),
      run: (test, { abandon = stop, ...more } = {}) =>
        runAndReport(test, {
          store,
          stop,
          abandon: AbortSignal.any([abandon, stop]),
          observe: () => {},
          ...more,
        }),
    };
    // The other tests have to show that the nodes serve clients and change their leader, because these may have been simulated.
    const withoutViolation = (doubt: string | null): TrialOutcome => ({
      command,
      verdict: doubt === null ? 'valid' : 'unknown',
      sentence: `${traitsOf(environment).where}, ${doubt ?? 'no run had a violation.'}`,
      hasServed: false,
      hasLeaderChange: false,
      conflict: null,
      twoChosen: null,
    });
    const onFindings = ([first]: readonly Finding[]): void => {
      if (first?.directory) trialsOf([{ test: denseHuntTest, runs: [storedOutcome(first.directory)] }]).forEach(record);
    };
    try {
      // A known bug speaks against the quorums like any other, so the hunt must not avoid or excuse it.
      const place = { runner, store, firstSeed, runsMax, timeLimitMs, workers: 1, known: [], onFindings };
      const fixed = { ...requestOf(target, candidate), when: 'any', ...(nemesis !== '' && { nemesis }) };
      const report = await huntSystem(target.tested, fixed, { ...place, skipsUnmade: true });
      const hunted = { ...report, environment };
      const directory = report.failures[0]?.directory ?? null;
      // Nodes that never pass in the simulator may need something that it lacks, so the real ones decide.
      const counts = environment === this.#request.environment || report.runs.valid > 0;
      const complaint = counts ? report.shown.evidence.complaint : null;
      const ofRuns = complaint === null ? {} : { complaint };
      if (directory === null)
        return { hunted, outcome: { ...withoutViolation(doubtAbout(report, target.hasLeader)), ...ofRuns } };
      const repeat: Repeat<TrialOutcome> = (quorums, attempt) =>
        this.#repeat(readPlan(runFiles(directory)), this.#request[quorums], attempt);
      // One outcome stands for the whole hunt, so its crash must not cover up the failure of another run.
      const ofOthers = hasOtherFailedRun(report) && { hasOnlyCrashes: false };
      return { hunted, outcome: { ...storedOutcome(directory), ...ofRuns, ...ofOthers, repeat } };
    } catch (error) {
      if (!(error instanceof UsageError || error instanceof OperatingError)) throw error;
      return { hunted: null, outcome: withoutViolation(errorLine(error)) };
    }
  }
}

function storedOutcome(directory: string): TrialOutcome {
  const results = storedResults(runFiles(directory));
  return trialOutcome({ kind: 'run', results }, results.reproduce, []);
}

/** Whether more than one run has failed, such as the second run of a plan. Pure. */
export function hasOtherFailedRun({
  failures,
  otherFailures = [],
}: Readonly<{ failures: readonly FailedRun[]; otherFailures?: readonly FailedRun[] }>): boolean {
  return [...failures, ...otherFailures].some(({ directory }) => directory !== failures[0]?.directory);
}

/**
 * Why a hunt without a finding proves too little; null: it is enough. It has to show all that any hunt has to, and some more. But it is
 * short on purpose, so it need not try every kind of fault. The account names those that no test had. Pure.
 */
export function doubtAbout(
  { shown: own, runs, tried, unknown: [first] }: Pick<HuntedSystem, 'shown' | 'runs' | 'tried' | 'unknown'>,
  hasLeader = true,
): string | null {
  const faults = Object.values(tried.faults).reduce((sum, count) => sum + count, 0);
  const counts = { runs: runs.valid, faults, leaders: tried.events['leader-change'] ?? 0 };
  const shown = Object.fromEntries(Object.entries(counts).map(([words, count]) => [partSubject(words), count]));
  const whyFewRuns =
    first === undefined
      ? 'no run of full length ended in time.'
      : `${counted(runs.unknown, 'run')} ended unknown, first ${first.directory ?? `run ${first.run}`}: ${first.sentence}`;
  return lackOf({
    ...own,
    wanted: [
      { ...required('runs', whyFewRuns), runs: 2 },
      { ...required('faults', `only ${counted(faults, 'fault')} took effect.`), runs: faultsMin },
      ...(hasLeader ? [required('leaders', 'the leader never changed.')] : []),
      ...own.wanted.filter(({ subject }) => !isTurnSubject(subject)),
    ],
    evidence: together([own.evidence, { ...noEvidence, shown }]),
  });
}

/** What these hunts have tried together; null: no run has ended. Pure. */
export function denseHuntOf(all: readonly Hunted[]): DenseHunt | null {
  const hunts = all.filter(({ runs }) => runs.valid + runs.unknown + runs.invalid > 0);
  const [first] = hunts;
  if (first === undefined) return null;
  const total = (verdict: keyof Hunted['runs']): number => hunts.reduce((sum, { runs }) => sum + runs[verdict], 0);
  const runs = { valid: total('valid'), unknown: total('unknown'), invalid: total('invalid') };
  const environments = [...new Set(hunts.map(({ environment }) => environment))];
  const tried = hunts.map((hunt) => hunt.tried).reduce(triedTogether, nothingTried);
  const where = environments.map((name) => traitsOf(name).where).join(' and ');
  const verdicts = Object.entries(runs).flatMap(([verdict, count]) => (count === 0 ? [] : `${count} ${verdict}`));
  const lines = [
    `The hunt with overlapping faults made ${counted(runs.valid + runs.unknown + runs.invalid, 'run')} ${where}: ${verdicts.join(', ')}.`,
    ...triedLines(tried),
  ];
  return { environments, runs, tried, lines };
}
