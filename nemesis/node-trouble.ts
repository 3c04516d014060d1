import type { NodeTrouble } from '#ports';
import { type Target, target } from './target.ts';

/** Every kind of node-level fault, with its variants. `disk:short` is last, and is drawn only if it is requested by name. */
export const nodeTroubles: readonly NodeTrouble[] = [
  { kind: 'kill' },
  { kind: 'pause' },
  { kind: 'power' },
  { kind: 'restart', variant: 'rolling' },
  { kind: 'restart', variant: 'storm' },
  { kind: 'restart', variant: 'early' },
  { kind: 'restart', variant: 'swizzle' },
  { kind: 'starve', variant: 'cpu' },
  { kind: 'starve', variant: 'files' },
  { kind: 'disk', variant: 'full' },
  { kind: 'disk', variant: 'slow' },
  { kind: 'disk', variant: 'failing' },
  { kind: 'disk', variant: 'flipped' },
  { kind: 'disk', variant: 'torn' },
  { kind: 'disk', variant: 'short' },
];

export type NodeTroubleKind = NodeTrouble['kind'];

/** The variants of a node-level fault; empty if it has none. */
export function troubleVariants(kind: NodeTroubleKind): readonly string[] {
  return nodeTroubles.flatMap((trouble) => (trouble.kind === kind && 'variant' in trouble ? [trouble.variant] : []));
}

/** The faults of `kind` among `variants`. If `variants` is null: all that a correct node can survive without losing data. */
export function troublesOf(kind: NodeTroubleKind, variants: readonly string[] | null): readonly NodeTrouble[] {
  return nodeTroubles.filter((trouble) => {
    if (trouble.kind !== kind) return false;
    if (!('variant' in trouble)) return true;
    return variants === null ? trouble.variant !== 'short' : variants.includes(trouble.variant);
  });
}

/** The targets to draw from if a fault has no explicit target. */
export function usualTargets(trouble: NodeTrouble): readonly Target[] {
  switch (trouble.kind) {
    case 'kill':
    case 'pause':
    case 'power':
      return (['one', 'minority', 'leader', 'majority', 'all'] as const).map(target);
    case 'restart':
      return (trouble.variant === 'rolling' ? (['all'] as const) : (['leader', 'minority', 'majority'] as const)).map(
        target,
      );
    case 'starve':
    case 'disk':
      return (['one', 'leader', 'minority'] as const).map(target);
  }
}

/** Whether the fault ends the node processes. If so, no other fault on the same nodes can be observed. */
export function endsNodes(kind: string): boolean {
  return ['kill', 'power', 'restart', 'disk', 'own'].includes(kind);
}
