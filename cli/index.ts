import type { PaxosFacts, PaxosRunPlan } from '#cluster-node/system';
import type { RunResults as AnyRunResults } from '#harness/report';

/** `results.json` of a run of the built-in node. */
export type RunResults = AnyRunResults & Readonly<{ facts: PaxosFacts; plan: PaxosRunPlan }>;
