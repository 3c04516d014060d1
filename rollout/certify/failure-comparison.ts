import { quorumsArgument } from '#definitions';
import { traitsOf } from '#harness/plan';
import { sharedBlame, unknownBlame } from './blame.ts';
import { type Blaming, blamedTrials, nothingCompared } from './blamed-trials.ts';
import type { PathResult, Trial } from './certificate.ts';
import { type Evidence, trialsOf } from './evidence.ts';
import { measuredFailure } from './failures.ts';
import { withToday } from './proofs.ts';
import { type RunTarget, runsWith } from './run-target.ts';
import type { TestsRequest } from './tests-request.ts';

/** After this time, no further run begins to compare a failure with today's quorums. Real nodes mostly wait, so they get more. */
const blameMs = { simulated: 120_000, real: 360_000 } as const;

type Failures = Pick<Evidence, 'tests' | 'paths'> & Pick<Blaming, 'runsOfToday' | 'hasChangePassed'>;

/** Compares the failed tests of a certification with today's quorums: one at a time, and none twice. */
export class FailureComparison {
  readonly #target: RunTarget;
  readonly #request: TestsRequest;
  readonly #compared = nothingCompared();
  #turn: Promise<unknown> = Promise.resolve();

  constructor(target: RunTarget, request: TestsRequest) {
    [this.#target, this.#request] = [target, request];
  }

  /** The trials of these tests and measurements, each failed one with its blame. */
  blamed({ tests, paths, ...known }: Failures): Promise<readonly Trial[]> {
    const compare = (): Promise<readonly Trial[]> =>
      blamedTrials(
        [...trialsOf(tests), ...failedMeasurements(paths)],
        { ...this.#how(tests), ...known },
        this.#compared,
      );
    const trials = this.#turn.then(compare, compare);
    this.#turn = trials;
    return trials;
  }

  #how(tests: Evidence['tests']): Omit<Blaming, 'runsOfToday' | 'hasChangePassed'> {
    const { today, candidate, isTodayAssumed, environment, nowMs, signal, record } = this.#request;
    const endMs = nowMs() + blameMs[traitsOf(environment).isVirtual ? 'simulated' : 'real'];
    const cannotRun = runsWith(this.#target, today)
      ? null
      : unknownBlame("the nodes cannot be tested with today's quorums");
    return {
      isTodayAssumed,
      withoutRuns: quorumsArgument(today) === quorumsArgument(candidate) ? sharedBlame({}) : cannotRun,
      repeatOf: ({ command, hasOnlyCrashes = false }) => {
        const { test, runs = [] } = tests.find((one) => one.runs.some((run) => run.command === command)) ?? {};
        const { repeat } = runs.find((run) => run.command === command) ?? {};
        if (test === undefined || repeat === undefined) return null;
        return async (quorums, attempt) => {
          // For a crash the comparison decides the answer, so it may use the whole time limit.
          const isLate = attempt > 0 && !hasOnlyCrashes && nowMs() > endMs;
          const run = signal.aborted || isLate ? null : await repeat(quorums, attempt);
          const named = quorums === 'today' ? { ...test, what: `${test.what}${withToday}` } : test;
          const [trial = null] = trialsOf([{ test: named, runs: run === null ? [] : [run] }]);
          if (quorums === 'candidate' && trial?.verdict === 'invalid') record(trial);
          return trial;
        };
      },
    };
  }
}

/** A trial for each crash, alarm or failed assertion during a measurement. Pure. */
export function failedMeasurements(paths: readonly PathResult[]): readonly Trial[] {
  return paths.flatMap(({ path, violation }) =>
    violation === undefined
      ? []
      : { what: `the ${path} with nodes down`, ...violation, ...measuredFailure(violation.sentence) },
  );
}
