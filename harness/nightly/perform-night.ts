import { type CommandTimes, chooseTest, expectedMs } from './choose-test.ts';
import type { Retry } from './ledger/retries.ts';
import { findingRecords, hasVerdict, isSpoiled, type NightRecord } from './night.ts';
import { triesMax } from './night-problems.ts';
import type { CommandOutcome, CommandRequest } from './subcommand/run-command.ts';
import type { Suite, SuiteTest } from './suite.ts';

type Step = Pick<NightRecord, 'kind' | 'command' | 'seed' | 'expects' | 'retests' | 'isRepetition'>;

export type NightPerformance = Readonly<{
  suite: Suite;
  /** The records from before an interruption. */
  done: readonly NightRecord[];
  retries: readonly Retry[];
  /** Milliseconds since the night began, excluding interruptions. */
  nowMs: () => number;
  newSeed: () => number;
  pause: (delayMs: number) => Promise<void>;
  run: (request: Pick<CommandRequest, 'timeLimitMs' | 'known'> & Step) => Promise<CommandOutcome>;
  /** Called for the first failure of each kind that is not known. */
  shrink: (record: NightRecord, leftMs: number) => Promise<void>;
  /** Called after each command. */
  record: (record: NightRecord) => void;
  signal: AbortSignal;
}>;

/** After trouble of the runner, the second try waits this long, and the third one twice as long. */
const recoveryMs = 5000;
/** A bug that has been tried again in an earlier night is tried only in this first share of the time. */
const retryShare = 1 / 3;

/**
 * Performs a night within its time: first the controls, then the open bugs, then the tests by their weights. It continues after a failure,
 * and repeats a command without a verdict.
 */
export async function performNight(performance: NightPerformance): Promise<void> {
  const night = new Performer(performance);
  const { suite, done, retries, newSeed, nowMs } = performance;
  // An interrupt may have stopped the shrinking.
  const last = done.at(-1);
  if (last !== undefined) await night.shrinkIfFirst(last);
  for (const { command } of suite.controls) {
    const isDone = done.some((one) => one.kind === 'control' && one.command === command && !isSpoiled(one));
    if (!isDone && night.fits({ command })) await night.perform({ kind: 'control', command, seed: newSeed() });
  }
  for (const retry of retries) {
    const { command, seed, fingerprint: expects, retests, isDue } = retry;
    if (night.hasTried(retry) || !night.fits(retry) || (!isDue && nowMs() > suite.timeLimitMs * retryShare)) continue;
    await night.perform({ kind: 'regression', command, seed: seed ?? newSeed(), expects, ...(retests && { retests }) });
  }
  for (let test = night.nextTest(); test !== null; test = night.nextTest())
    await night.perform({ kind: 'test', command: test.command, seed: newSeed() });
}

/** Runs the commands of a night, and knows their times and findings. */
class Performer {
  readonly #performance: NightPerformance;
  readonly #times = new Map<string, CommandTimes>();
  readonly #firstFailures = new Map<string | null, NightRecord>();
  readonly #regressions: NightRecord[] = [];
  /** The commands that were killed in all their tries. */
  readonly #givenUp = new Set<string>();

  constructor(performance: NightPerformance) {
    this.#performance = performance;
    for (const ended of performance.done) this.#count(ended);
  }

  fits({ command }: Pick<SuiteTest, 'command'>): boolean {
    if (this.#performance.signal.aborted || this.#givenUp.has(command)) return false;
    return chooseTest([{ command, weight: 1 }], this.#times, this.#leftMs) !== null;
  }

  nextTest(): SuiteTest | null {
    const fitting = this.#performance.suite.tests.filter((test) => this.fits(test));
    return chooseTest(fitting, this.#times, this.#leftMs);
  }

  /** The retry of another bug may have shown this one already. */
  hasTried({ command, fingerprint, retests }: Retry): boolean {
    return this.#regressions.some(
      (one) =>
        (one.expects === fingerprint && one.command === command) ||
        (retests === undefined && findingRecords(one).some((found) => found.fingerprint === fingerprint)),
    );
  }

  async perform(step: Step, tries = 1): Promise<void> {
    const { suite, run, record, pause, signal } = this.#performance;
    // Without a list, a control needs no experiments about its findings.
    const isSorted = step.kind !== 'control' || suite.known.length > 0;
    const known = isSorted ? suite.known.map(({ fingerprint }) => fingerprint) : undefined;
    const outcome = { ...step, ...(await run({ ...step, known, timeLimitMs: this.#leftMs })) };
    const ended = this.#leftMs <= 0 && lacksTime(outcome) ? { ...outcome, isCutOff: true } : outcome;
    record(ended);
    if (ended.isCutOff === true) {
      if (tries < triesMax && this.#leftMs > 0 && !signal.aborted) return this.perform(step, tries + 1);
      return void this.#givenUp.add(step.command);
    }
    this.#count(ended);
    await this.shrinkIfFirst(ended);
    if (tries >= triesMax || hasVerdict(ended)) return;
    const isBroken = isSpoiled(ended) || (ended.verdict === 'failed' && ended.fingerprint === null);
    if (isSpoiled(ended) && this.fits(step)) await pause(recoveryMs * tries);
    // A run that has shown too little gets one more try, and a broken one two.
    const isRepeated =
      isBroken || (step.kind !== 'regression' && step.isRepetition !== true && ended.verdict === 'unknown');
    if (!isRepeated || !this.fits(step)) return;
    await this.perform(isSpoiled(ended) ? step : { ...step, isRepetition: true }, tries + 1);
  }

  /** Shrinking a known finding could leave no time for the test that has a new one. */
  async shrinkIfFirst(ended: NightRecord): Promise<void> {
    const { suite, shrink, signal } = this.#performance;
    const isKnown =
      ended.entry !== undefined || suite.known.some(({ fingerprint }) => fingerprint === ended.fingerprint);
    if (this.#firstFailures.get(ended.fingerprint) === ended && !isKnown && !signal.aborted)
      await shrink(ended, this.#leftMs);
  }

  get #leftMs(): number {
    return this.#performance.suite.timeLimitMs - this.#performance.nowMs();
  }

  #count(ended: NightRecord): void {
    const { kind, command, verdict, fingerprint, tookMs, retests } = ended;
    const { spentMs = 0, longestMs = 0 } = this.#times.get(command) ?? {};
    // A spoiled run does not tell how long its test takes.
    const ownMs = isSpoiled(ended) ? longestMs || expectedMs(command) : tookMs;
    this.#times.set(command, { spentMs: spentMs + tookMs, longestMs: Math.max(longestMs, ownMs) });
    if (kind === 'regression' && !isSpoiled(ended)) this.#regressions.push(ended);
    // A test file is small already.
    if (kind !== 'control' && verdict === 'invalid' && retests === undefined && !this.#firstFailures.has(fingerprint))
      this.#firstFailures.set(fingerprint, ended);
  }
}

/**
 * Whether a command that the deadline has ended shows nothing: it could not start or finish a run, or it has not failed as a canary or an
 * open bug should. A finding or a complaint of the system stays.
 */
function lacksTime({ kind, verdict, fingerprint, shown }: NightRecord): boolean {
  const { complaint = null, runs } = shown?.evidence ?? {};
  if (verdict === 'invalid' || fingerprint !== null || complaint !== null) return false;
  return kind !== 'test' || (verdict !== 'valid' && (runs?.passed ?? 0) === 0);
}
