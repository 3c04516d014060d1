import type { SceneDraws } from '../scenes/scene.ts';
import type { NodeTraits } from './quorum-moment.ts';
import type { QuorumVariant } from './quorum-variant.ts';

type VariantScenes = Required<Pick<SceneDraws, 'troubles'>> & Pick<SceneDraws, 'isFast'>;

/** The scenes that a variant stands for if the nodes have no leader. The other variants are the same with and without one. */
export const variantScenes: Readonly<Partial<Record<QuorumVariant, VariantScenes>>> = {
  'tight-classic': { troubles: ['none'], isFast: false },
  'tight-fast': { troubles: ['none'], isFast: true },
  'contested-classic': { troubles: ['none'], isFast: false },
  'contested-fast': { troubles: ['none'], isFast: true },
  'restart-promised': { troubles: ['witnesses-restart', 'proposer-restarts', 'power-at-answer'] },
  'one-short': { troubles: ['none', 'repeats'] },
  duel: { troubles: ['none', 'late-messages'] },
};

/** A scene with a leader waits for elections. */
const scenesPerWindow = { withLeader: 20, withoutLeader: 100, ofOneKind: 20 } as const;

/** The scenes of a window, without their seed. Undefined: the window has stages. */
export function plannedScenes(variant: QuorumVariant, traits: NodeTraits): Omit<SceneDraws, 'seed'> | undefined {
  const { isLeaderless = false, losesData = false, failsPower = false } = traits;
  const ending = losesData ? null : failsPower ? 'power' : 'kill';
  if (variant === 'scenes') return { count: scenesPerWindow[isLeaderless ? 'withoutLeader' : 'withLeader'], ending };
  const kind = isLeaderless ? variantScenes[variant] : undefined;
  return kind && { ...kind, count: scenesPerWindow.ofOneKind, ending: variant === 'restart-promised' ? ending : null };
}
