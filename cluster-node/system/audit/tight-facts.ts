import { countTightEvents } from '#checker';
import type { ClockMode } from '#interfaces';
import { parseFaultSpecs, type TightKinds, tightKinds } from '#nemesis';
import type { QuorumFamily } from '#quorums';
import type { PaxosFiles } from '../paxos-files.ts';

/**
 * Tight events by kind of round: a minimal quorum decided, and the next leader learned the decision from a minimal quorum. Also the
 * kinds that the faults of the run were meant to cause.
 */
export type TightFacts = TightKinds & Readonly<{ classic: number; fast: number }>;

type TightPlan = Readonly<{
  nodes: readonly string[];
  nemesis: string;
  clock: ClockMode | null;
  zones?: Readonly<Record<string, readonly string[]>>;
}>;

/** The tight events of a run by kind of round, and the kinds that its faults were meant to cause. Pure. */
export function tightFacts(
  { nodes, nemesis, clock, zones = {} }: TightPlan,
  quorums: Readonly<{ family: QuorumFamily; familyOf?: (round: number) => QuorumFamily }>,
  { journals, traces, timed }: Pick<PaxosFiles, 'journals' | 'traces' | 'timed'>,
): TightFacts {
  const names = { zones: Object.entries(zones).map(([name, members]) => ({ name, nodes: members })) };
  return {
    // With clocks of different speeds, times do not show the order of events.
    ...countTightEvents({ nodes, ...quorums, journals, traces, timed: clock === 'rate' ? [] : timed }),
    ...tightKinds(parseFaultSpecs(nemesis, nodes, names), nodes, quorums.family),
  };
}
