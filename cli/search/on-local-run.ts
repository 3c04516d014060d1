import { exitStatus } from '#foundation';
import { localRun, type NotFound, notFoundText, type RepeatableRun, sideFailureLines } from '#harness/search';
import { printResult, say } from '../print.ts';

/** Returns the exit status of `use` with a run that has the stored failure and repeats. `what`: the option that needs it. @throws UsageError */
export async function onLocalRun(
  stored: RepeatableRun,
  {
    what,
    options,
    ...request
  }: Omit<Parameters<typeof localRun>[1], 'confirms'> &
    Readonly<{ what: string; options: Readonly<{ json?: boolean }> }>,
  use: (run: RepeatableRun) => Promise<number>,
): Promise<number> {
  const local = await localRun(stored, { ...request, confirms: false });
  if (!('run' in local)) return answerNotFound(local, what, options);
  for (const line of sideFailureLines(local.otherFailures)) say(line);
  return use(local.run);
}

/** @throws UsageError if the system cannot be simulated */
export function answerNotFound(result: NotFound, what: string, options: Readonly<{ json?: boolean }>): number {
  const text = notFoundText(result, what);
  printResult(options, result, () => text);
  return exitStatus.unknown;
}
