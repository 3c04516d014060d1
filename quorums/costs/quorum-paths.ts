import type { QuorumTest } from '../family.ts';
import { type LeaveOut, type LeaveOuts, leaveOutsOf } from '../safety/leave-out.ts';
import { type QuorumPhase, quorumTest } from '../safety/quorum-side.ts';
import { settlingLeaveOut, settlingReports } from '../safety/settling-reports.ts';
import { usesFastRounds } from '../systems/fast-rounds.ts';
import type { QuorumSystem } from '../systems/system.ts';

/** The ways in which a cluster makes progress. */
export type QuorumPath = 'fast' | 'classic' | 'leaderChange' | 'collisionRecovery';

/** The quorums of a phase, or the sets of nodes whose reports settle every collision (`settlingReports`). */
export type PathPhase = QuorumPhase | 'reports';

/** One of the families that a path of `system` needs. */
export type PathSide = Readonly<{ system: QuorumSystem; phase: PathPhase }>;

/**
 * The families from which a path needs one quorum each, all at once. A coordinated recovery needs reports that settle the collision, and
 * then a classic quorum. Null if the path exists only with fast rounds.
 */
export function phasesOf(path: QuorumPath, system: QuorumSystem): readonly PathPhase[] | null {
  switch (path) {
    case 'classic':
      return ['classic'];
    case 'leaderChange':
      return ['phase1'];
    case 'fast':
      return usesFastRounds(system) ? ['fast'] : null;
    case 'collisionRecovery':
      return usesFastRounds(system) ? ['reports', 'classic'] : null;
  }
}

/** Whether a set of nodes is enough for one of the families. @throws QuorumSettingError for an invalid system */
export function phaseTest({ system, phase }: PathSide): QuorumTest {
  return phase === 'reports' ? settlingReports(system) : quorumTest({ system, phase });
}

/** Whether a path is open while only these nodes are up. @throws QuorumSettingError for an invalid system */
export function pathTest(system: QuorumSystem, path: QuorumPath): QuorumTest {
  const tests = phasesOf(path, system)?.map((phase) => phaseTest({ system, phase }));
  return (up) => tests?.every((isEnough) => isEnough(up)) ?? false;
}

/** Describes several families node by node; null if too expensive. */
export function pathLeaveOuts(sides: readonly PathSide[]): LeaveOuts | null {
  const { order, sides: outs } = leaveOutsOf(
    sides.map(({ system, phase }) => ({ system, phase: phase === 'reports' ? 'fast' : phase })),
  );
  const described: LeaveOut[] = [];
  for (const [index, out] of outs.entries()) {
    const side = sides[index];
    const found = side?.phase === 'reports' ? settlingLeaveOut(side.system) : out;
    if (found === null) return null;
    described.push(found);
  }
  return { order, sides: described };
}

/** Calls `of` for each path. The result is null for paths that the system does not have. */
export function byPath<Cost>(
  system: QuorumSystem,
  of: (phases: readonly PathPhase[]) => Cost | null,
): Readonly<Record<QuorumPath, Cost | null>> {
  const cost = (path: QuorumPath): Cost | null => {
    const phases = phasesOf(path, system);
    return phases === null ? null : of(phases);
  };
  return {
    fast: cost('fast'),
    classic: cost('classic'),
    leaderChange: cost('leaderChange'),
    collisionRecovery: cost('collisionRecovery'),
  };
}
