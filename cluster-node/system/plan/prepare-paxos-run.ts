import { type AskedRun, prepareRun } from '#harness/plan';
import { paxos } from '../paxos.ts';
import type { PaxosRequest } from './paxos-request.ts';
import type { PaxosRunPlan } from './paxos-run-plan.ts';

/** The options of `run` for the built-in node. */
export type AskedPaxosRun = AskedRun & Partial<PaxosRequest>;

/** The plan of a run of the built-in node. Starts nothing. @throws UsageError for the first invalid option */
export function preparePaxosRun(preset: string, asked: AskedPaxosRun): PaxosRunPlan {
  return prepareRun(preset, asked, paxos);
}
