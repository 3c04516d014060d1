import { type BugTools, BugWorker, type Step } from './bug-work.ts';
import { type CommandTimes, chooseTest, expectedMs, turnMs } from './choose-test.ts';
import { hasVerdict, isSpoiled, type NightRecord } from './night.ts';
import { triesMax } from './night-problems.ts';
import { knownWord } from './subcommand/known-today.ts';
import type { CommandOutcome, CommandRequest } from './subcommand/run-command.ts';
import type { Suite, SuiteTest } from './suite.ts';

export type NightPerformance = BugTools &
  Readonly<{
    suite: Suite;
    /** The records from before an interruption. */
    done: readonly NightRecord[];
    pause: (delayMs: number) => Promise<void>;
    run: (request: Pick<CommandRequest, 'timeLimitMs' | 'known'> & Step) => Promise<CommandOutcome>;
  }>;

/** After trouble of the runner, the second try waits this long, and the third one twice as long. */
const recoveryMs = 5000;

/**
 * Performs a night within its time: first the controls, then each test once, then the open bugs, and then the tests by their weights. The
 * first tests tell the build, which decides what a bug needs. It continues after a failure, and repeats a command without a verdict.
 */
export async function performNight(performance: NightPerformance): Promise<void> {
  const night = new Performer(performance);
  const { suite, done, newSeed } = performance;
  // An interrupt may have stopped the shrinking.
  const last = done.at(-1);
  if (last !== undefined) await night.takeIfFirst(last);
  for (const { command } of suite.controls) {
    const isDone = done.some((one) => one.kind === 'control' && one.command === command && !isSpoiled(one));
    if (!isDone && night.fits({ command })) await night.perform({ kind: 'control', command, seed: newSeed() });
  }
  for (;;) {
    if (!night.owesTests) await night.bugs.work();
    const test = night.nextTest();
    if (test === null) return;
    await night.perform({ kind: 'test', command: test.command, seed: newSeed() }, night.endOfTurn(test));
  }
}

/** Runs the commands of a night, and knows their times and findings. */
class Performer {
  readonly bugs: BugWorker;
  readonly #performance: NightPerformance;
  readonly #times = new Map<string, CommandTimes>();
  readonly #firstFailures = new Map<string | null, NightRecord>();
  /** The tests that have run. */
  readonly #tested = new Set<string>();
  /** The commands that were killed in all their tries. */
  readonly #givenUp = new Set<string>();

  constructor(performance: NightPerformance) {
    this.#performance = performance;
    const { suite, done } = performance;
    this.bugs = new BugWorker(performance, {
      timeLimitMs: suite.timeLimitMs,
      done,
      freeMs: () => this.#leftMs - this.#owedMs,
      retry: (step, endMs) => this.perform(step, endMs),
    });
    for (const ended of done) this.#count(ended);
  }

  /** Whether a test has to come before the open bugs. If the night is too short for all tests anyway, only the first one does. */
  get owesTests(): boolean {
    return (this.#tested.size === 0 || this.#owedMs > 0) && this.nextTest() !== null;
  }

  fits({ command }: Pick<SuiteTest, 'command'>): boolean {
    if (this.#performance.signal.aborted || this.#givenUp.has(command)) return false;
    return chooseTest([{ command, weight: 1 }], this.#times, this.#leftMs) !== null;
  }

  nextTest(): SuiteTest | null {
    const fitting = this.#performance.suite.tests.filter((test) => this.fits(test));
    return chooseTest(fitting, this.#times, this.#leftMs);
  }

  /** The time of the night at which a test has to give way to those that have not run yet. */
  endOfTurn({ command }: SuiteTest): number {
    const { tests, timeLimitMs } = this.#performance.suite;
    const waiting = tests.filter((one) => one.command !== command && !this.#tested.has(one.command) && this.fits(one));
    const leftMs = this.#leftMs;
    return (
      timeLimitMs -
      (leftMs -
        turnMs(
          command,
          waiting.map((one) => one.command),
          leftMs,
        ))
    );
  }

  /** `endMs`: the time of the night at which it is interrupted. */
  async perform(step: Step, endMs = this.#performance.suite.timeLimitMs, tries = 1): Promise<void> {
    const { suite, run, record, pause, nowMs, signal } = this.#performance;
    const hasTime = (): boolean => nowMs() < endMs && !signal.aborted;
    // A retry gets a further try only in the first half of its turn.
    const halfMs = (nowMs() + endMs) / 2;
    const fits = (): boolean => hasTime() && (step.kind === 'regression' ? nowMs() < halfMs : this.fits(step));
    // Without a list, a control needs no experiments about its findings.
    const isSorted = step.kind !== 'control' || suite.known.length > 0;
    const known = isSorted ? suite.known.map(knownWord) : undefined;
    const outcome = { ...step, ...(await run({ ...step, known, timeLimitMs: Math.ceil(endMs - nowMs()) })) };
    const ended = nowMs() >= endMs && lacksTime(outcome) ? { ...outcome, isCutOff: true } : outcome;
    record(ended);
    if (ended.isCutOff === true) {
      if (tries < triesMax && hasTime()) return this.perform(step, endMs, tries + 1);
      // A retry may have the command of a test, and has had only its turn.
      return void (step.kind !== 'regression' && this.#givenUp.add(step.command));
    }
    this.#count(ended);
    await this.takeIfFirst(ended);
    if (tries >= triesMax || hasVerdict(ended)) return;
    const isBroken = isSpoiled(ended) || (ended.verdict === 'failed' && ended.fingerprint === null);
    if (isSpoiled(ended) && fits()) await pause(recoveryMs * tries);
    // A run that has shown too little gets one more try, and a broken one two.
    const isRepeated =
      isBroken || (step.kind !== 'regression' && step.isRepetition !== true && ended.verdict === 'unknown');
    if (!isRepeated || !fits()) return;
    await this.perform(isSpoiled(ended) ? step : { ...step, isRepetition: true }, endMs, tries + 1);
  }

  /** Shrinking a known finding could leave no time for the test that has a new one. */
  async takeIfFirst(ended: NightRecord): Promise<void> {
    const { suite, signal } = this.#performance;
    const isKnown =
      ended.entry !== undefined || suite.known.some(({ fingerprint }) => fingerprint === ended.fingerprint);
    if (this.#firstFailures.get(ended.fingerprint) === ended && !isKnown && !signal.aborted)
      await this.bugs.take(ended);
  }

  get #leftMs(): number {
    return this.#performance.suite.timeLimitMs - this.#performance.nowMs();
  }

  /** The time for the tests that have not run yet; 0: there are none, or they do not all fit. */
  get #owedMs(): number {
    const owed = this.#performance.suite.tests.filter(
      ({ command }) => !this.#tested.has(command) && !this.#givenUp.has(command),
    );
    const allMs = owed.reduce(
      (sum, { command }) => sum + (this.#times.get(command)?.longestMs ?? expectedMs(command)),
      0,
    );
    return allMs <= this.#leftMs ? allMs : 0;
  }

  #count(ended: NightRecord): void {
    const { kind, command, verdict, fingerprint, tookMs, retests } = ended;
    const { spentMs = 0, longestMs = 0 } = this.#times.get(command) ?? {};
    // A spoiled run does not tell how long its test takes.
    const ownMs = isSpoiled(ended) ? longestMs || expectedMs(command) : tookMs;
    this.#times.set(command, { spentMs: spentMs + tookMs, longestMs: Math.max(longestMs, ownMs) });
    if (kind === 'test' && !this.#tested.has(command)) this.bugs.notice();
    if (kind === 'test') this.#tested.add(command);
    // The failure of a test file is explained in a turn of its bug.
    if (kind !== 'control' && verdict === 'invalid' && retests === undefined && !this.#firstFailures.has(fingerprint))
      this.#firstFailures.set(fingerprint, ended);
  }
}

/**
 * Whether a command that the deadline has ended shows nothing: it could not start or finish a run, or it has not failed as a canary or an
 * open bug should. A finding, a complaint of the system and the passes of a test file stay.
 */
function lacksTime({ kind, verdict, fingerprint, shown, retests }: NightRecord): boolean {
  const { complaint = null, runs } = shown?.evidence ?? {};
  if (verdict === 'invalid' || fingerprint !== null || complaint !== null || retests !== undefined) return false;
  return kind !== 'test' || (verdict !== 'valid' && (runs?.passed ?? 0) === 0);
}
