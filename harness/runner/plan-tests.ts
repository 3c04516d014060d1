import { randomInt } from 'node:crypto';
import { UsageError, wholeNumber } from '#foundation';
import { prepareRun } from '../plan/prepare-run.ts';
import type { RunRequest } from '../plan/run-options.ts';
import type { PlannedTest, TestedSystem } from '../plan/tested-system.ts';
import { defaultEnvironment } from './environment-named.ts';

/** The options of `run`, with those of the system. `count`: the number of runs, with consecutive seeds (default: 1). */
export type TestRequest = RunRequest & Readonly<{ preset?: string | undefined; testCount?: string }>;

const testCountMax = 1_000_000;

/** Plans runs of a system. Starts nothing. Without a seed, it draws one. @throws UsageError */
export function planTests(
  system: TestedSystem,
  { preset, testCount = '1', ...request }: TestRequest,
): readonly PlannedTest[] {
  const seedMax = Number.MAX_SAFE_INTEGER - testCountMax;
  const first = request.seed === undefined ? randomInt(2 ** 31) : wholeNumber('--seed', request.seed, 0, seedMax);
  return Array.from({ length: wholeNumber('--test-count', testCount, 1, testCountMax) }, (_run, run) =>
    system.open(prepareRun(preset, { ...request, seed: String(first + run) }, system)),
  );
}

/** The environment of a system without `--environment`, and the reason. @throws UsageError when this machine cannot run it */
export async function environmentFor({
  name,
  runsIn,
}: TestedSystem): Promise<Readonly<{ name: string; reason: string }>> {
  if (!runsIn('docker')) return { name: 'process', reason: `the definition of ${name} specifies no image` };
  const found = await defaultEnvironment();
  if (runsIn(found.name)) return found;
  throw new UsageError(`${name} runs in containers only, and ${found.reason}`);
}
