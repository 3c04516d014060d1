import type { RunResults as AnyRunResults } from '#harness/report';
import type { PaxosFacts, PaxosRunPlan } from '#systems';

export type { MeasureResults } from './quorum/measure.ts';
export type { FindingReport } from './reproduce-finding.ts';

/** `results.json` of a run of the built-in node. */
export type RunResults = AnyRunResults & Readonly<{ facts: PaxosFacts; plan: PaxosRunPlan }>;
