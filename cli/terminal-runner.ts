import { keepFailingRun } from '#harness/environments';
import { runAndReport, type TestRunner } from '#harness/runner';
import { withOwnersFiles } from '#harness/search';
import { isWorker, sendVersion } from '#harness/subcommand';
import { Interrupts, type InterruptsOptions } from './interrupts.ts';
import { say } from './print.ts';
import { showProgress } from './show-progress.ts';

/** Performs runs with their progress on the terminal. Until it is disposed, Ctrl-C ends them. `isQuiet`: without progress. */
export function terminalRunner(
  store: string,
  options?: InterruptsOptions & Readonly<{ isQuiet?: boolean }>,
): TestRunner & Disposable & Readonly<{ abandon: AbortSignal }> {
  const interrupts = new Interrupts(say, options);
  const { stop } = interrupts;
  const runner: TestRunner = {
    stop,
    say,
    run: async (test, { abandon = interrupts.abandon, observe, ...rest } = {}) => {
      await sendVersion(test.profile);
      await using view = options?.isQuiet === true ? null : showProgress();
      const run = await runAndReport(test, {
        store,
        ...rest,
        stop,
        abandon: AbortSignal.any([interrupts.abandon, abandon]),
        observe: (event) => {
          view?.take(event);
          observe?.(event);
        },
      });
      if (run.results.verdict === 'invalid') await keepFailingRun(run.files.directory);
      return run;
    },
  };
  return {
    ...runner,
    ...(isWorker() && { run: withOwnersFiles(runner) }),
    abandon: interrupts.abandon,
    [Symbol.dispose]: () => interrupts[Symbol.dispose](),
  };
}
