import type { QuorumTest } from '../family.ts';
import { usesFastRounds } from '../systems/fast-rounds.ts';
import { assertMeaningfulSystem } from '../systems/meaningful-system.ts';
import type { QuorumSystem } from '../systems/system.ts';
import { type CrashTolerance, toleranceOf } from './crash-tolerance.ts';
import { type PathPhase, phaseTest } from './quorum-paths.ts';

/**
 * Writes survive a crash if the live nodes go on deciding them, whether or not they collide. The nodes crash at once and in normal
 * operation, so a fast round is open if the system has fast quorums. Every case needs a classic quorum.
 *
 * - `leaderCrashed`: a new leader also needs a phase-1 quorum. No case needs more, so this figure holds whichever nodes crash.
 * - `leaderAlive`: the leader needs a phase-1 quorum to leave a fast round or to recover a collision, as in Fast Paxos. A fast quorum is
 *   not enough: it decides writes only until the first collision.
 * - `leaderAliveRevised`: the same if the leader recovers from as few reports as settle a collision, as the built-in node does.
 * - `classicRound`: the leader lives, and has begun a classic round before the crash. Earlier crashes cause that if they leave a phase-1
 *   quorum but no fast quorum.
 *
 * Without fast quorums, the last three are equal.
 */
export type WriteCase = 'leaderCrashed' | 'leaderAlive' | 'leaderAliveRevised' | 'classicRound';

/** `repeatsPhase1`: writes keep running phase 1, as is usual without a leader. Then every case equals `leaderCrashed`. */
export type WriteNeeds = Readonly<{ repeatsPhase1?: boolean }>;

/**
 * The crashes that writes survive in each case, for the worst choice of the leader and of the crashed nodes. A crashed leader counts as one
 * of them. Null: too expensive to compute, or two fast quorums are disjoint, so that no reports settle every collision.
 *
 *     writesSurvive({ kind: 'cardinality', nodes: 5, phase1: 4, classic: 2, fast: 4 }).leaderAlive?.survived   // 1
 *
 * @throws QuorumSettingError for an invalid system
 */
export function writesSurvive(
  system: QuorumSystem,
  needs: WriteNeeds = {},
): Readonly<Record<WriteCase, CrashTolerance | null>> {
  assertMeaningfulSystem(system);
  return byWriteCase(system, needs, (phases) => toleranceOf(system, phases));
}

/**
 * Whether writes survive while only these nodes are up. Otherwise single writes may still succeed until two collide: with a fast quorum,
 * or in the revised case with reports that agree. @throws QuorumSettingError for an invalid system
 */
export function writesTest(system: QuorumSystem, writeCase: WriteCase, needs: WriteNeeds = {}): QuorumTest {
  const tests = phasesOfWrites(system, writeCase, needs).map((phase) => phaseTest({ system, phase }));
  return (up) => tests.every((isEnough) => isEnough(up));
}

/** The families from which writes need one quorum each. */
function phasesOfWrites(system: QuorumSystem, writeCase: WriteCase, needs: WriteNeeds): readonly PathPhase[] {
  if (writeCase === 'leaderCrashed' || needs.repeatsPhase1 === true) return ['phase1', 'classic'];
  if (writeCase === 'classicRound' || !usesFastRounds(system)) return ['classic'];
  return [writeCase === 'leaderAlive' ? 'phase1' : 'reports', 'classic'];
}

/** The value of each case. `of` may be expensive, so it is called once for cases that need the same quorums. */
export function byWriteCase<Value>(
  system: QuorumSystem,
  needs: WriteNeeds,
  of: (phases: readonly PathPhase[]) => Value,
): Readonly<Record<WriteCase, Value>> {
  const known = new Map<string, Readonly<{ value: Value }>>();
  const valueOf = (writeCase: WriteCase): Value => {
    const phases = phasesOfWrites(system, writeCase, needs);
    const found = known.get(phases.join()) ?? { value: of(phases) };
    known.set(phases.join(), found);
    return found.value;
  };
  return {
    leaderCrashed: valueOf('leaderCrashed'),
    leaderAlive: valueOf('leaderAlive'),
    leaderAliveRevised: valueOf('leaderAliveRevised'),
    classicRound: valueOf('classicRound'),
  };
}
