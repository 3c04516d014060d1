import type { System } from '#ports';
import { paxosSystem } from '#systems';
import type { PaxosRunPlan } from './paxos-run-plan.ts';

/** The built-in nodes that a plan specifies. If it has a schedule of messages, only the schedule starts rounds. */
export function systemOfPlan(plan: PaxosRunPlan): System {
  return paxosSystem(plan, { roundsBy: plan.messages === null ? 'timeouts' : 'request' });
}
