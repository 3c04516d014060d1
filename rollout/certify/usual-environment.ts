import { OperatingError, UsageError } from '#foundation';
import { environmentFor, environmentNamed } from '#harness/cluster';
import { resultOfCommand } from '#harness/nightly';
import { traitsOf } from '#harness/plan';
import type { QuorumSystem } from '#quorums';
import { hasSmallBudget, planOf, type RunTarget, runArguments, simulatorOf } from './run-target.ts';
import type { TestsRequest } from './tests-request.ts';

type Place = Pick<TestsRequest, 'store' | 'signal' | 'say'>;

const calmRun = ['--nemesis', 'none', '--time-limit', '3', '--rate', '10', '--seed', '1'];
const calmRunMsMax = 120_000;

/**
 * Where the nodes run without `--environment`. Software that counts majorities waits so long for its elections that little time is left to
 * compare a failure with today's quorums. So it goes to the simulator, if it works there. But the image of a user makes the change in
 * containers, beside which the other tests are simulated anyway. @throws UsageError
 */
export async function usualEnvironment(target: RunTarget, candidate: QuorumSystem, place: Place): Promise<string> {
  const isSimulatorFirst = hasSmallBudget(target) && !(await hasOwnContainers(target, candidate));
  const simulated = isSimulatorFirst ? await inSimulator(target, candidate, place) : null;
  if (simulated === null) return (await environmentFor(target.tested)).name;
  place.say('The nodes run in the simulator; --environment chooses real ones.');
  return simulated.environment;
}

async function hasOwnContainers(target: RunTarget, quorums: QuorumSystem): Promise<boolean> {
  if (planOf(target, quorums, { nemesis: 'none' }).profile.isBundled === true) return false;
  // A machine without real nodes may still simulate.
  const usual = await environmentFor(target.tested).catch(() => null);
  return usual !== null && traitsOf(usual.name).hasContainers;
}

/** The same nodes in the simulator, if a calm run shows that they work there. In place of containers, it runs their image if it can. */
export async function inSimulator(
  target: RunTarget,
  quorums: QuorumSystem,
  { store, signal }: Place,
): Promise<(RunTarget & Readonly<{ environment: string }>) | null> {
  const environment = simulatorOf(target);
  if (environment === undefined) return null;
  const plain = { ...target, environment };
  if (target.hasOwnSimulator) return plain;
  const hasOwnImage = target.image === undefined && traitsOf(target.environment ?? environment).hasContainers;
  for (const simulated of hasOwnImage ? [{ ...plain, image: '.' }, plain] : [plain]) {
    if (!(await canSimulate(simulated, quorums))) continue;
    const args = [...runArguments(simulated, quorums), ...calmRun, '--store', store];
    const result = await resultOfCommand(args, { timeLimitMs: calmRunMsMax, signal });
    if (result.kind === 'run' && result.results.facts.ops.ok > 0) return simulated;
  }
  return null;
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
