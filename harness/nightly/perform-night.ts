import type { CommandOutcome, CommandRequest } from '../subcommand/run-command.ts';
import { chooseTest } from './choose-test.ts';
import { findingRecords, type NightRecord } from './night.ts';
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

/**
 * Performs a night within its time: first the controls, then the failures of earlier nights, then the tests by their
 * weights. It continues after a failure, and retries each `unknown` command once. Returns all records.
 */
export async function performNight(performance: NightPerformance): Promise<readonly NightRecord[]> {
  const { suite, done, regressions, nowMs, newSeed, run, shrink, record, signal } = performance;
  const records = [...done];
  const leftMs = (): number => suite.timeLimitMs - nowMs();
  const isKnown = ({ fingerprint, entry }: NightRecord): boolean =>
    entry !== undefined || suite.known.some((listed) => listed.fingerprint === fingerprint);
  // Shrinking a known finding could leave no time for the test that has a new one.
  const needsShrinking = (ended: NightRecord): boolean => isFirstOfItsKind(ended, records) && !isKnown(ended);
  const perform = async (
    test: Pick<NightRecord, 'kind' | 'command' | 'seed'> & Partial<Pick<NightRecord, 'expects' | 'isRepetition'>>,
  ): Promise<NightRecord> => {
    const { kind, command, seed, expects } = test;
    // Without a list, a control needs no experiments about its findings.
    const isSorted = kind !== 'control' || suite.known.length > 0;
    const known = isSorted ? suite.known.map(({ fingerprint }) => fingerprint) : undefined;
    const ended = { ...test, ...(await run({ kind, command, seed, known, expects, timeLimitMs: leftMs() })) };
    records.push(ended);
    record(ended);
    if (needsShrinking(ended) && !signal.aborted) await shrink(ended, leftMs());
    return ended;
  };
  const isDone = (kind: NightRecord['kind'], command: string): boolean =>
    records.some((known) => known.kind === kind && known.command === command);
  const fits = ({ command }: Pick<SuiteTest, 'command'>): boolean =>
    !signal.aborted && chooseTest([{ command, weight: 1 }], records, leftMs()) !== null;

  // An interrupt may have stopped the shrinking.
  const last = done.at(-1);
  if (last !== undefined && needsShrinking(last)) await shrink(last, leftMs());
  for (const { command } of suite.controls) {
    if (!isDone('control', command) && fits({ command })) await perform({ kind: 'control', command, seed: newSeed() });
  }
  // Known findings must not use up the time of those that made the last night red.
  for (const { command, seed, fingerprint } of [
    ...regressions.filter((one) => !isKnown(one)),
    ...regressions.filter(isKnown),
  ]) {
    const wasTried = records.some(
      (known) =>
        known.kind === 'regression' &&
        (known.expects === fingerprint || findingRecords(known).some((one) => one.fingerprint === fingerprint)),
    );
    if (wasTried || fingerprint === null || !fits({ command })) continue;
    await perform({ kind: 'regression', command, seed, expects: fingerprint });
  }
  for (;;) {
    const test = signal.aborted ? null : chooseTest(suite.tests, records, leftMs());
    if (test === null) return records;
    const { command } = test;
    const seed = newSeed();
    const { verdict } = await perform({ kind: 'test', command, seed });
    if (verdict === 'unknown' && fits(test)) await perform({ kind: 'test', command, seed, isRepetition: true });
  }
}

function isFirstOfItsKind(record: NightRecord, records: readonly NightRecord[]): boolean {
  const failures = records.filter(({ kind, verdict }) => kind !== 'control' && verdict === 'invalid');
  return failures.find(({ fingerprint }) => fingerprint === record.fingerprint) === record;
}
