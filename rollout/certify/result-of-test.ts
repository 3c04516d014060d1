import { storeFull } from '#foundation';
import { resultOfCommand } from '#harness/nightly';
import type { CommandResult } from '#harness/run';
import type { TestsRequest } from './tests-request.ts';

const attemptsMax = 3;

/** Runs one command of a certification, and runs it again if something else has killed it. Null: it was cut short. @throws StoreFull */
export async function resultOfTest(
  args: readonly string[],
  { store, signal, say }: Pick<TestsRequest, 'store' | 'signal' | 'say'>,
  timeLimitMs: number,
): Promise<CommandResult | null> {
  const endMs = performance.now() + timeLimitMs;
  const leftMs = (): number => endMs - performance.now();
  for (let attempt = 1; ; attempt += 1) {
    const result = await resultOfCommand([...args, '--store', store], { timeLimitMs: leftMs(), signal });
    if (result.kind !== 'error') return isCutShort(result, signal.aborted || leftMs() <= 0) ? null : result;
    const full = storeFull(store);
    if (full !== null) throw full;
    if (isCutShort(result, signal.aborted || leftMs() <= 0)) return null;
    if (result.lostTo === undefined || attempt === attemptsMax) return result;
    say(`a test was killed by ${result.lostTo}, so it runs again`);
  }
}

/**
 * Whether a command has no verdict only because it was stopped. Its nodes got no time to start or to recover then, so what it says of them
 * means nothing, unless one has ended by itself. Pure.
 */
export function isCutShort(result: CommandResult, wasStopped: boolean): boolean {
  if (!wasStopped || result.kind !== 'run') return wasStopped && result.kind === 'error';
  const { verdict, facts } = result.results;
  return verdict === 'unknown' && facts.isInterrupted && facts.unexpectedExits.length === 0;
}
