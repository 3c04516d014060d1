import { readFileSync } from 'node:fs';
import { parseScenario, ScenarioError, simulatedFingerprint } from '#cluster-node/simulator';
import { UsageError } from '#foundation';
import { QuorumSettingError } from '#quorums';
import type { BreakTarget } from './break-target.ts';
import { parseSchedule, ScheduleError, scenarioOfSchedule } from './schedule-version-1.ts';

/**
 * Reads a scenario file for `quorum break`, or a message schedule in the old format. A schedule contains its fingerprint. For a scenario,
 * the simulator determines it. `fingerprint`: null if the scenario does not break its quorums.
 * @throws UsageError with the location of the error and the expected value
 */
export function readBreakFile(
  path: string,
): Omit<BreakTarget, 'fingerprint'> & Readonly<{ fingerprint: BreakTarget['fingerprint'] | null }> {
  const value = readJsonFile(path);
  try {
    if (typeof value === 'object' && value !== null && 'steps' in value) {
      const schedule = parseSchedule(value);
      const { steps, fingerprint } = schedule;
      return { scenario: scenarioOfSchedule(schedule), fingerprint: { instance: 1, ...fingerprint }, steps };
    }
    const scenario = parseScenario(value);
    if (scenario.mutant !== null) {
      throw new ScheduleError(
        `its nodes run the broken protocol ${scenario.mutant}, which would prove nothing about quorums`,
      );
    }
    return { scenario, fingerprint: simulatedFingerprint(scenario), steps: null };
  } catch (error) {
    if (error instanceof QuorumSettingError || error instanceof ScheduleError || error instanceof ScenarioError) {
      throw new UsageError(`--schedule ${path}: ${error.message}.`); // the message already includes the cause
    }
    throw error;
  }
}

function readJsonFile(path: string): unknown {
  try {
    return JSON.parse(readFileSync(path, 'utf8'));
  } catch (error) {
    const why = error instanceof SyntaxError ? 'it is not JSON' : 'it cannot be read';
    throw new UsageError(`--schedule ${path}: ${why}; "quorum break --scenario FILE" writes such a file.`, {
      cause: error,
    });
  }
}
