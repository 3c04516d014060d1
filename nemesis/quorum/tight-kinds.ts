import type { QuorumFamily } from '#quorums';
import type { FaultSpec } from '../fault-spec.ts';
import { NamedQuorums } from './named-quorums.ts';
import { tightSets } from './tight-sets.ts';

/**
 * Kinds of rounds for which tight faults are requested: decisions that the next leader finds with the smallest possible
 * overlap of quorums.
 */
export type TightKinds = Readonly<{
  wanted: readonly ('classic' | 'fast')[];
  /** Requested, but impossible with these quorums: whichever node leads, the next leader knows every decision. */
  impossible: readonly ('classic' | 'fast')[];
}>;

/** The tight faults requested by `specs`, divided by whether the quorums of `nodes` allow them. */
export function tightKinds(specs: readonly FaultSpec[], nodes: readonly string[], family: QuorumFamily): TightKinds {
  const quorums = new NamedQuorums(nodes, family);
  const asked = (['classic', 'fast'] as const).filter(
    (kind) =>
      quorums.has(kind) &&
      specs.some((spec) => spec.kind === 'quorum' && (spec.variants?.includes(`tight-${kind}`) ?? true)),
  );
  const isPossible = (kind: 'classic' | 'fast'): boolean =>
    quorums.frontNodes.some((leader) => tightSets(quorums, kind, { leader, order: nodes }) !== null);
  return { wanted: asked.filter(isPossible), impossible: asked.filter((kind) => !isPossible(kind)) };
}
