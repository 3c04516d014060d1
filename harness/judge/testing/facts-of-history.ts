import type { Op } from '#checker';
import type { RunPlan } from '#harness/plan';
import { equalNodes } from '#nemesis';
import { type GatheredRun, gatherFacts } from '../gather-facts.ts';
import type { RunFacts } from '../run-facts.ts';
import { workloadOf } from '../workloads.ts';

const isMajority = (set: number): boolean => [3, 5, 6, 7].includes(set);

/** The facts of a run on three nodes that need a majority, of which only the history is known. */
export function factsOfHistory(ops: readonly Op[], workload: string, changes: object = {}): RunFacts {
  const schedule = { kind: 'windows', steps: [] };
  const plan = {
    ...equalNodes(['n1', 'n2', 'n3']),
    workload,
    nemesis: 'none',
    schedule,
    faultKinds: [],
  } as unknown as RunPlan;
  const quorums = { isPhase1: isMajority, isClassic: isMajority, isFast: isMajority };
  const run = {
    plan,
    profile: { keepsState: false },
    workload: workloadOf(plan),
    ops,
    observations: { isInterrupted: false, final: null, notReady: null, ...changes },
    audit: { alarms: [], quorums, quorumText: 'a majority', findings: [] },
    selfTests: [],
    verdicts: [],
    contradictions: [],
  };
  return gatherFacts(run as unknown as GatheredRun).facts;
}
