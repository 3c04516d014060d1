import type { VerdictKind } from '#checker';
import { shellQuoted, visibleText } from '#foundation';
import type { Combination } from './combinations.ts';
import type { HuntedCases, HuntedRun } from './hunt-cases.ts';
import type { Attempt } from './search.ts';
import { counted } from './tally.ts';

type ReportedRun = Pick<Attempt, 'sentence' | 'fingerprint' | 'directory'> & Readonly<{ run: number; seed: number }>;

/** The output of `hunt --system X --json`. */
export type HuntedSystem = Readonly<{
  version: 1;
  verdict: VerdictKind;
  sentence: string;
  firstSeed: number;
  durationMs: number;
  isInterrupted: boolean;
  runs: Readonly<Record<VerdictKind, number>>;
  /** The number of different situations of each sort. */
  reached: Readonly<{ leaderChanges: number; clientErrors: number; logLines: number }>;
  /** At most one, with the commands for it. */
  failures: readonly (ReportedRun & Readonly<{ replay: string; shrink: string }>)[];
  /** The first runs that ended `unknown`. */
  unknown: readonly ReportedRun[];
}>;

type Circumstances = Pick<HuntedSystem, 'firstSeed' | 'durationMs' | 'isInterrupted'> &
  Readonly<{ unknown: readonly HuntedRun<Combination>[]; store: string }>;

export function huntedSystem(
  hunted: HuntedCases<Combination>,
  { unknown, store, ...rest }: Circumstances,
): HuntedSystem {
  const { verdict, counts, failure, reached } = hunted;
  const count = (sort: string): number => [...reached].filter((text) => text.startsWith(`${sort}:`)).length;
  const command = (name: string): string =>
    `npx ballotproof ${name} ${shellQuoted(failure?.directory ?? '')}${store === 'store' ? '' : ` --store ${shellQuoted(store)}`}`;
  return {
    version: 1,
    verdict,
    sentence: failure?.sentence ?? openSentence(hunted, rest.isInterrupted),
    ...rest,
    runs: counts,
    reached: { leaderChanges: count('leader'), clientErrors: count('error'), logLines: count('log') },
    failures: failure === null ? [] : [{ ...reported(failure), replay: command('replay'), shrink: command('shrink') }],
    unknown: unknown.map(reported),
  };
}

export function huntedSystemText(hunted: HuntedSystem): string {
  const { verdict, sentence, runs, reached, failures, unknown, firstSeed, durationMs, isInterrupted } = hunted;
  const total = counted(runs.valid + runs.unknown + runs.invalid, 'run');
  const lines = [
    `${verdict.toUpperCase()}: ${sentence}`,
    '',
    `${total} in ${Math.round(durationMs / 1000)} s, from seed ${firstSeed}${isInterrupted ? ', interrupted' : ''}: ` +
      `${runs.valid} valid, ${runs.unknown} unknown, ${runs.invalid} invalid.`,
    `Reached: ${counted(reached.leaderChanges, 'kind')} of fault with a change of leader, ` +
      `${counted(reached.clientErrors, 'kind')} of client error, ${counted(reached.logLines, 'kind')} of log line.`,
    ...unknown.flatMap(({ run, sentence: why, directory }) => [
      `Run ${run} ended unknown: ${why}`,
      ...(directory === null ? [] : [`  ${directory}`]),
    ]),
    ...failures.flatMap(({ directory, replay, shrink }) => [
      '',
      `Files: ${directory}`,
      `Replay: ${replay}`,
      `Shrink: ${shrink}`,
    ]),
  ];
  return visibleText(`${lines.join('\n')}\n`);
}

function openSentence({ verdict, counts }: HuntedCases<Combination>, isInterrupted: boolean): string {
  const { valid, unknown } = counts;
  if (verdict === 'valid') {
    return `no violation in ${counted(valid, 'valid run')}${unknown === 0 ? '' : `; ${unknown} more ended unknown`}.`;
  }
  if (unknown > 0)
    return `${unknown} of ${counted(valid + unknown, 'run')} ended unknown, so the hunt proves too little.`;
  return isInterrupted ? 'interrupted before the first run ended.' : 'no run ended in time; raise --time-limit.';
}

function reported({ number, one, sentence, fingerprint, directory }: HuntedRun<Combination>): ReportedRun {
  return { run: number, seed: one.seed, sentence, fingerprint, directory };
}
