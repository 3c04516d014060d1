import { isProcedure } from '#definitions';
import type { Capability } from '#interfaces';
import type { DefinitionRuns } from './definition-runs.ts';
import type { EvidenceRules } from './evidence.ts';
import { denseHuntTest, type FaultTest, faultTests } from './fault-tests.ts';
import { mixingOf } from './mixed-nodes.ts';
import { capabilitiesIn, namedQuorums, whyUnsimulated } from './run-target.ts';
import type { TestsRequest } from './tests-request.ts';
import { wantedPicks } from './wanted-picks.ts';

/** The tests of the protocol on one kind of nodes, and what they have to show. */
export type PlannedTests = EvidenceRules &
  Readonly<{
    can: ReadonlySet<Capability>;
    tests: readonly FaultTest[];
    /** Each test with those of its faults that can run here. */
    possible: ReadonlyMap<FaultTest, readonly string[]>;
    /** Null: scenes are played. */
    whyNoScenes: string | null;
  }>;

/** `whyNoChange` null: the change is performed. Starts nothing. */
export async function planTests(
  runs: DefinitionRuns,
  { candidate, settings }: TestsRequest,
  whyNoChange: string | null,
): Promise<PlannedTests> {
  const { target } = runs;
  const { changeMethod: method, logsVotes: hasClaims, hasLeader, model } = target;
  const can = capabilitiesIn(target, candidate, target.environment);
  const playsScenes = can.has('gate') && (runs.isSimulated || !hasLeader);
  const whyNoScenes = playsScenes ? null : whyUnsimulated(target);
  const possible = new Map<FaultTest, readonly string[]>();
  for (const test of faultTests(candidate, can, { hasClaims, playsScenes }))
    possible.set(test, await runs.possible(test, candidate));
  const [first, ...later] = settings;
  const mixed = method === 'members' || method === 'log' || isProcedure(method) ? [] : later;
  const mixings = mixed.map((after, place) => {
    const step = { before: later[place - 1] ?? first, after, number: later.length > 1 ? place + 1 : null };
    return mixingOf(target, step, whyNoChange === null ? whyNoScenes : 'the change was not performed');
  });
  return {
    can,
    possible,
    whyNoScenes,
    tests: [
      ...[...possible].flatMap(([test, faults]) => (faults.length > 0 ? test : [])),
      ...mixings.flatMap(({ test }) => test ?? []),
      denseHuntTest,
    ],
    hasClaims,
    mixings,
    setting: {
      quorums: namedQuorums(target, candidate),
      picks: wantedPicks(candidate),
      hasLeader,
      keepsData: can.has('persistence'),
      ...(model.rounds !== undefined && { rounds: model.rounds }),
      failsPower: can.has('power'),
      showsOwners: can.has('rounds'),
    },
    whyNoProcedure: later.length > 0 && isProcedure(method) ? (whyNoChange ?? undefined) : undefined,
  };
}
