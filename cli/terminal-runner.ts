import { type TestRunner } from '#harness/runner';
import { Interrupts, type InterruptsOptions } from './interrupts.ts';
import { say } from './print.ts';
import { runWithProgress } from './run-with-progress.ts';

/** Performs runs with their progress on the terminal. Until it is disposed, Ctrl-C ends them. */
export function terminalRunner(store: string, options?: InterruptsOptions): TestRunner & Disposable {
  const interrupts = new Interrupts(say, options);
  const { stop } = interrupts;
  return {
    stop,
    say,
    run: (test, { abandon = interrupts.abandon, ...rest } = {}) =>
      runWithProgress(test, {
        store,
        ...rest,
        interrupts: { stop, abandon: AbortSignal.any([interrupts.abandon, abandon]) },
      }),
    [Symbol.dispose]: () => interrupts[Symbol.dispose](),
  };
}
