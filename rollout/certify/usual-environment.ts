import { OperatingError, UsageError } from '#foundation';
import { environmentFor, environmentNamed } from '#harness/cluster';
import { resultOfCommand } from '#harness/nightly';
import type { QuorumSystem } from '#quorums';
import { hasSmallBudget, planOf, type RunTarget, runArguments, simulatorOf } from './run-target.ts';
import type { TestsRequest } from './tests-request.ts';

const calmRun = ['--nemesis', 'none', '--time-limit', '3', '--rate', '10', '--seed', '1'];
const calmRunMsMax = 120_000;

/**
 * Where the nodes run without `--environment`. Real nodes wait so long for their elections that little time is left to compare a failure
 * with today's quorums. So a small budget goes to the simulator, if a calm run shows that the nodes work there. @throws UsageError
 */
export async function usualEnvironment(
  target: RunTarget,
  candidate: QuorumSystem,
  { store, signal, say }: Pick<TestsRequest, 'store' | 'signal' | 'say'>,
): Promise<string> {
  const environment = hasSmallBudget(target) ? simulatorOf(target) : undefined;
  if (environment !== undefined && (await canSimulate({ ...target, environment }, candidate))) {
    const args = [...runArguments({ ...target, environment }, candidate), ...calmRun, '--store', store];
    const result = await resultOfCommand(args, { timeLimitMs: calmRunMsMax, signal });
    if (result.kind === 'run' && result.results.facts.ops.ok > 0) {
      say('The nodes run in the simulator; --environment chooses real ones.');
      return environment;
    }
  }
  return (await environmentFor(target.tested)).name;
}

async function canSimulate(
  target: RunTarget & Readonly<{ environment: string }>,
  quorums: QuorumSystem,
): Promise<boolean> {
  try {
    await environmentNamed(target.environment, [], planOf(target, quorums, { nemesis: 'none' }).profile);
    return true;
  } catch (error) {
    if (error instanceof UsageError || error instanceof OperatingError) return false;
    throw error;
  }
}
