/**
 * The command line: parses arguments, calls the harness, and prints results. Other folders import only the types of its JSON output.
 *
 * Entry point: `main` in main.ts, which loads each command on demand.
 *
 * Invariant: results go to stdout and progress to stderr, and only a violation ends with status 1.
 */

import type { PaxosFacts, PaxosRunPlan } from '#cluster-node/system';
import type { RunResults as AnyRunResults } from '#harness/report';

/** `results.json` of a run of the built-in node. */
export type RunResults = AnyRunResults &
  Readonly<{ facts: PaxosFacts; plan: Omit<PaxosRunPlan, 'roles' | 'schedule'> }>;
