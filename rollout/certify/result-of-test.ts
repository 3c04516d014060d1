import { storeFull } from '#foundation';
import { resultOfCommand } from '#harness/nightly';
import type { CommandResult } from '#harness/run';
import type { TestsRequest } from './tests-request.ts';

const attemptsMax = 3;

/** Runs one command of a certification, and runs it again if something else has killed it. @throws StoreFull */
export async function resultOfTest(
  args: readonly string[],
  { store, signal, say }: Pick<TestsRequest, 'store' | 'signal' | 'say'>,
  timeLimitMs: number,
): Promise<CommandResult> {
  const endMs = performance.now() + timeLimitMs;
  const leftMs = (): number => endMs - performance.now();
  for (let attempt = 1; ; attempt += 1) {
    const result = await resultOfCommand([...args, '--store', store], { timeLimitMs: leftMs(), signal });
    if (result.kind !== 'error') return result;
    const full = storeFull(store);
    if (full !== null) throw full;
    if (result.lostTo === undefined || attempt === attemptsMax || leftMs() <= 0) return result;
    say(`a test was killed by ${result.lostTo}, so it runs again`);
  }
}
