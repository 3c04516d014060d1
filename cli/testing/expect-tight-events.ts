import { expect } from 'vitest';
import { type PaxosFacts } from '#cluster-node/system';
import type { QuorumSystem } from '#quorums';
import { objections, simulatedRun } from './simulated-run.ts';

/** Checks that a simulated run under quorum faults is valid, with tight events in classic and in fast rounds. */
export async function expectTightEvents(
  quorums: QuorumSystem,
  limits: Readonly<{ timeLimit?: string }> = {},
): Promise<void> {
  const { judgement } = await simulatedRun('register', { quorums, nemesis: 'quorum', ...limits });
  expect(objections(judgement)).toEqual([]);
  const { tight } = judgement.facts as unknown as PaxosFacts;
  expect(tight.classic).toBeGreaterThan(0);
  expect(tight.fast).toBeGreaterThan(0);
}
