import type { RunPlan } from '#harness/plan';
import type { PaxosPlan } from './paxos-plan.ts';

/** The plan of a run of the built-in node. */
export type PaxosRunPlan = RunPlan & PaxosPlan;
