import { type CommandTimes, chooseTest } from './choose-test.ts';
import { findingRecords, type NightRecord } from './night.ts';
import type { CommandOutcome, CommandRequest } from './subcommand/run-command.ts';
import type { Suite, SuiteTest } from './suite.ts';

export type NightPerformance = Readonly<{
  suite: Suite;
  /** The records from before an interruption. */
  done: readonly NightRecord[];
  /** Failures of earlier nights, which are tried again. */
  regressions: readonly NightRecord[];
  /** Milliseconds since the night began, excluding interruptions. */
  nowMs: () => number;
  newSeed: () => number;
  run: (
    request: Pick<CommandRequest, 'timeLimitMs' | 'known' | 'expects'> & Pick<NightRecord, 'kind' | 'command' | 'seed'>,
  ) => Promise<CommandOutcome>;
  /** Called for the first failure of each kind that is not known. */
  shrink: (record: NightRecord, leftMs: number) => Promise<void>;
  /** Called after each command. */
  record: (record: NightRecord) => void;
  signal: AbortSignal;
}>;

/** A command that is killed this often in a row is left out for the rest of the night. */
const triesMax = 3;

/**
 * Performs a night within its time: first the controls, then the failures of earlier nights, then the tests by their
 * weights. It continues after a failure, retries each `unknown` command once, and makes a killed one again.
 */
export async function performNight(performance: NightPerformance): Promise<void> {
  const { suite, done, regressions, nowMs, newSeed, run, shrink, record, signal } = performance;
  const times = new Map<string, CommandTimes>();
  const firstFailures = new Map<string | null, NightRecord>();
  const oneTimeSteps: NightRecord[] = [];
  const givenUp = new Set<string>();
  const count = (ended: NightRecord): void => {
    const { kind, command, verdict, fingerprint, tookMs } = ended;
    const { spentMs = 0, longestMs = 0 } = times.get(command) ?? {};
    times.set(command, { spentMs: spentMs + tookMs, longestMs: Math.max(longestMs, tookMs) });
    if (kind !== 'test') oneTimeSteps.push(ended);
    if (kind !== 'control' && verdict === 'invalid' && !firstFailures.has(fingerprint))
      firstFailures.set(fingerprint, ended);
  };
  for (const ended of done) count(ended);
  const leftMs = (): number => suite.timeLimitMs - nowMs();
  const isKnown = ({ fingerprint, entry }: NightRecord): boolean =>
    entry !== undefined || suite.known.some((listed) => listed.fingerprint === fingerprint);
  // Shrinking a known finding could leave no time for the test that has a new one.
  const needsShrinking = (ended: NightRecord): boolean =>
    firstFailures.get(ended.fingerprint) === ended && !isKnown(ended);
  const perform = async (
    test: Pick<NightRecord, 'kind' | 'command' | 'seed'> & Partial<Pick<NightRecord, 'expects' | 'isRepetition'>>,
    tries: number = 1,
  ): Promise<NightRecord> => {
    const { kind, command, seed, expects } = test;
    // Without a list, a control needs no experiments about its findings.
    const isSorted = kind !== 'control' || suite.known.length > 0;
    const known = isSorted ? suite.known.map(({ fingerprint }) => fingerprint) : undefined;
    const outcome = await run({ kind, command, seed, known, expects, timeLimitMs: leftMs() });
    // A second try may have had too little time to start, or to fail as a canary or an earlier finding should.
    const mayNeedTime = kind === 'test' ? outcome.verdict === 'failed' : outcome.verdict !== 'invalid';
    const isShort = tries > 1 && leftMs() <= 0 && mayNeedTime;
    const ended = { ...test, ...outcome, ...(isShort && { isCutOff: true }) };
    record(ended);
    if (ended.isCutOff === true) {
      if (tries < triesMax && leftMs() > 0 && !signal.aborted) return perform(test, tries + 1);
      givenUp.add(command);
      return ended;
    }
    count(ended);
    if (needsShrinking(ended) && !signal.aborted) await shrink(ended, leftMs());
    return ended;
  };
  const isDone = (kind: NightRecord['kind'], command: string): boolean =>
    oneTimeSteps.some((known) => known.kind === kind && known.command === command);
  const fits = ({ command }: Pick<SuiteTest, 'command'>): boolean =>
    !signal.aborted && !givenUp.has(command) && chooseTest([{ command, weight: 1 }], times, leftMs()) !== null;

  // An interrupt may have stopped the shrinking.
  const last = done.at(-1);
  if (last !== undefined && needsShrinking(last) && !signal.aborted) await shrink(last, leftMs());
  for (const { command } of suite.controls) {
    if (!isDone('control', command) && fits({ command })) await perform({ kind: 'control', command, seed: newSeed() });
  }
  // Known findings must not use up the time of those that made the last night red.
  for (const { command, seed, fingerprint } of [
    ...regressions.filter((one) => !isKnown(one)),
    ...regressions.filter(isKnown),
  ]) {
    const wasTried = oneTimeSteps.some(
      (known) =>
        known.kind === 'regression' &&
        (known.expects === fingerprint || findingRecords(known).some((one) => one.fingerprint === fingerprint)),
    );
    if (wasTried || fingerprint === null || !fits({ command })) continue;
    await perform({ kind: 'regression', command, seed, expects: fingerprint });
  }
  for (;;) {
    const test = chooseTest(suite.tests.filter(fits), times, leftMs());
    if (test === null) return;
    const { command } = test;
    const seed = newSeed();
    const { verdict } = await perform({ kind: 'test', command, seed });
    if (verdict === 'unknown' && fits(test)) await perform({ kind: 'test', command, seed, isRepetition: true });
  }
}
