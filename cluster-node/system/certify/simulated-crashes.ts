import { examineQuorums, type QuorumSystem, systemText } from '#quorums';
import { type AvailabilityRow, builtInHabits, type MeasurementContext, measureCrashes } from '#rollout';
import { paxosTest } from '../paxos.ts';
import { preparePaxosRun } from '../plan/prepare-paxos-run.ts';
import { paxosSimulation } from '../simulated/paxos-simulation.ts';

/** Tries each number of crashes on simulated built-in nodes. Empty for quorums that are not safe. */
export async function simulatedCrashes(
  system: QuorumSystem,
  context: MeasurementContext,
): Promise<readonly AvailabilityRow[]> {
  if (examineQuorums(system).safety !== 'safe') return [];
  const environment = await paxosSimulation.simulation();
  const plan = preparePaxosRun('register', {
    environment: environment.name,
    seed: '1',
    quorums: system,
    nemesis: 'none',
  });
  const say = (line: string): void => context.say(`${systemText(system)} in the simulator: ${line}`);
  return measureCrashes({ ...context, test: paxosTest(plan), system, environment, say }, builtInHabits);
}
