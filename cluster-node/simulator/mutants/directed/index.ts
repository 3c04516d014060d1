/**
 * Scenarios that are written by hand to convict one mutant each.
 *
 * Entry point: the schedules below, by the name of the mutant.
 *
 * Invariant: the correct protocol passes every one of them.
 */

import type { SimScenario } from '../../scenario/index.ts';
import { acceptorSchedules } from './acceptor-schedules.ts';
import { changeSchedules } from './change-schedules.ts';
import { coordinatorSchedules } from './coordinator-schedules.ts';
import { diskSchedules } from './disk-schedules.ts';
import { learnerSchedules } from './learner-schedules.ts';
import { pickingSchedules } from './picking-schedules.ts';
import { quorumSchedules } from './quorum-schedules.ts';
import { readSchedules } from './read-schedules.ts';
import { scenarioOf } from './schedule.ts';
import { uncoordinatedSchedules } from './uncoordinated-schedules.ts';

let known: ReadonlyMap<string, SimScenario> | null = null;

/** For each mutant, a scenario that catches it in one run. The scenarios are built on first use. */
export function directedScenarios(): ReadonlyMap<string, SimScenario> {
  known ??= new Map(
    [
      ...acceptorSchedules,
      ...diskSchedules,
      ...pickingSchedules,
      ...quorumSchedules,
      ...coordinatorSchedules,
      ...learnerSchedules,
      ...readSchedules,
      ...changeSchedules,
      ...uncoordinatedSchedules,
    ].map((schedule) => [schedule.mutant, scenarioOf(schedule)]),
  );
  return known;
}
