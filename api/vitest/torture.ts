import { type TestContext, test } from 'vitest';
import { oneScreen, toCopy, withShortNames } from '#foundation';
import { retestCommands, runCommand } from '#harness/nightly';

export type TortureOptions = Readonly<{
  /** After this time the run is interrupted, and the test fails. Default: 15 minutes. */
  timeLimitMs?: number;
}>;

const timeLimitUsualMs = 15 * 60_000;
/** An interrupted run still heals, judges and removes what it created. */
const endMs = 90_000;

/**
 * A test that passes if a run is `valid`. `run`: the arguments after `npx ballotproof run`.
 *
 * ```ts
 * import { torture } from 'ballotproof/vitest';
 *
 * torture('the store keeps its writes', 'register --system my-kv.yaml --nemesis partition,kill');
 * ```
 */
export function torture(name: string, run: string, options: TortureOptions = {}): void {
  commandTest(name, `run ${run}`, options);
}

/**
 * One test for each test file. `files`: the arguments after `npx ballotproof retest`.
 *
 * ```ts
 * import { retest } from 'ballotproof/vitest';
 *
 * retest('faults/*.yaml');
 * ```
 * @throws Error if no file matches
 */
export function retest(files: string, options: TortureOptions = {}): void {
  for (const command of retestCommands(files)) commandTest(command, command, options);
}

function commandTest(name: string, command: string, { timeLimitMs = timeLimitUsualMs }: TortureOptions): void {
  // Before Vitest 3.2, a test has no signal.
  test(`${name}`, { timeout: timeLimitMs + endMs }, ({ signal }: Partial<TestContext>) =>
    expectValid(command, { timeLimitMs, signal: signal ?? new AbortController().signal }),
  );
}

/** @throws Error with the problem, the path of the run's page, and the command that repeats it */
export async function expectValid(
  command: string,
  { timeLimitMs, signal }: Readonly<{ timeLimitMs: number; signal: AbortSignal }>,
): Promise<void> {
  const { verdict, sentence, directory, reproduce } = await runCommand({ command, timeLimitMs, signal });
  if (verdict === 'valid') return;
  const message = oneScreen([
    [
      { items: [`${verdict.toUpperCase()}: ${withShortNames(sentence)}`] },
      toCopy('Page', directory && `${directory}/report.html`),
      toCopy('Reproduce', reproduce),
    ],
  ]);
  throw new Error(message.trimEnd());
}
