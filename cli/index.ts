import type { RunResults as AnyRunResults } from '#harness/report';
import type { PaxosFacts, PaxosRunPlan } from '#systems';

/** `results.json` of a run of the built-in node. */
export type RunResults = AnyRunResults & Readonly<{ facts: PaxosFacts; plan: PaxosRunPlan }>;
