import {
  asListed,
  type ExplicitSystem,
  examineQuorums,
  type QuorumModel,
  type QuorumPhase,
  type QuorumSystem,
  usesFastRounds,
  type ZoneRule,
} from '#quorums';

/** A set-up that can lose a write, and is as near to the tested one as possible. */
export type Neighbour = Readonly<{
  system: QuorumSystem;
  /** The quorum whose reduction made it unsafe. Null: the quorums are the tested ones, but the nodes that two of them share get old data. */
  phase: QuorumPhase | null;
}>;

/**
 * For each phase, the nearest unsafe setting with a smaller quorum in that phase. If no single phase is enough, as with 5/5/5, both
 * shrink. Software that cannot be set to unsafe quorums gets old data instead. Pure.
 */
export function unsafeNeighbours(candidate: QuorumSystem, model: QuorumModel = {}): readonly Neighbour[] {
  if ((model.settable ?? 'sizes') !== 'sizes') return [{ system: candidate, phase: null }];
  // The rows and columns of a grid cannot shrink.
  const start = candidate.kind === 'grid' || candidate.kind === 'groups' ? asListed(candidate) : candidate;
  if (start === null) return [];
  const phases: readonly QuorumPhase[] = ['phase1', 'classic', ...(usesFastRounds(start) ? (['fast'] as const) : [])];
  const found = phases.flatMap((phase) => shrunk(start, [phase], model));
  return found.length > 0 ? found : shrunk(start, ['phase1', 'classic'], model);
}

/** Shrinks the phases by turns until the setting is unsafe. Empty if it never is. */
function shrunk(start: QuorumSystem, phases: readonly QuorumPhase[], model: QuorumModel): readonly Neighbour[] {
  for (let system = start, before = null; system !== before; ) {
    before = system;
    for (const phase of phases) {
      system = smaller(system, phase) ?? system;
      if (examineQuorums(system, model).safety === 'unsafe')
        return [{ system, phase: phases.length > 1 ? 'classic' : phase }];
    }
  }
  return [];
}

/** One step smaller; null if the quorums of this phase cannot shrink. */
function smaller(system: QuorumSystem, phase: QuorumPhase): QuorumSystem | null {
  const withSide = (side: unknown): QuorumSystem | null => (side === null ? null : { ...system, [phase]: side });
  switch (system.kind) {
    case 'cardinality':
      return withSide(lower(system[phase], 1));
    case 'weighted':
      return withSide(lower(system[phase], Math.min(...system.weights.filter((weight) => weight > 0))));
    case 'zones':
      return withSide(smallerRule(system[phase]));
    case 'explicit':
      return withSide(smallerSets(system[phase]));
    case 'grid':
    case 'groups':
      return null;
  }
}

function lower(threshold: number | null, step: number): number | null {
  return threshold === null || threshold <= step ? null : threshold - step;
}

function smallerRule(rule: ZoneRule | null): ZoneRule | null {
  if (rule === null) return null;
  if (rule.zones > 1) return { ...rule, zones: rule.zones - 1 };
  const members = rule.members.map((count) => Math.max(1, count - 1));
  return rule.members.some((count) => count > 1) ? { ...rule, members } : null;
}

/** Every set with any one node left out. */
function smallerSets(sets: ExplicitSystem['fast']): ExplicitSystem['fast'] {
  if (sets === null || sets.every((set) => set.length === 1)) return null;
  const all = sets.flatMap((set) => (set.length === 1 ? [set] : set.map((_, place) => set.toSpliced(place, 1))));
  return [...new Map(all.map((set) => [set.toSorted().join(), set])).values()];
}
