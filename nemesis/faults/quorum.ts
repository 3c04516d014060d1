import { FaultPlanError } from '../fault-plan-error.ts';
import { quorumDeck } from '../quorum/quorum-deck.ts';
import type { NodeTraits } from '../quorum/quorum-moment.ts';
import {
  leaderlessVariants,
  namedQuorumVariants,
  type QuorumChoice,
  quorumVariants,
  usualQuorumVariants,
} from '../quorum/quorum-variant.ts';
import { plannedScenes } from '../quorum/variant-scenes.ts';
import type { SceneDraws } from '../scenes/scene.ts';
import type { FaultSource } from './fault-type.ts';
import { variantsOf } from './target-deck.ts';

/** `order`: the order in which nodes are chosen where the quorums allow several. `scenes`: the window plays these, and has no stages. */
export type QuorumPlan = Readonly<{
  on: 'quorums';
  choice: QuorumChoice;
  order: readonly string[];
  scenes?: SceneDraws;
}> &
  NodeTraits;

const ofFastRounds: readonly string[] = ['lose-phase1', 'lose-fast', 'collide', 'tight-fast', 'contested-fast'];
const withoutLeader: readonly string[] = leaderlessVariants;

/** Faults along the edges of quorums. They become stages of other faults once the leader is known, if there is one. */
export const quorum: FaultSource<QuorumPlan> = {
  meaning: 'Faults aim at the edges of the Paxos quorums.',
  variants: quorumVariants,
  namedVariants: namedQuorumVariants,
  variantNeeds: { 'old-data': 'old-data' },
  needs: ['known-quorums'],
  hits: 'cluster',
  traits: { isRepeatable: true, skipsReadBack: true },
  objection: ({ text, target }) =>
    target === null ? null : `a quorum fault chooses its own targets; leave out "@${text.split('@')[1]}"`,
  deck: (entry, { nodes, quorums, traits, changeable, changeTarget, kinds }, rng) => {
    const choices = quorumDeck(
      variantsOf(entry, [...quorumVariants, ...namedQuorumVariants], usualQuorumVariants),
      quorums,
      rng,
      traits,
    );
    if (
      choices === null &&
      quorums?.has('fast') === false &&
      entry.variants?.every((one) => ofFastRounds.includes(one))
    ) {
      throw new FaultPlanError(`"${entry.text}" needs a fast quorum, and these quorums have none.`);
    }
    if (traits.isLeaderless !== true && entry.variants?.every((one) => withoutLeader.includes(one))) {
      throw new FaultPlanError(`"${entry.text}" is for nodes without a leader, and these have one; leave it out.`);
    }
    if (choices === null && quorums !== null && entry.variants?.every((one) => one === 'rivals')) {
      throw new FaultPlanError(
        `"${entry.text}" needs a leader and two phase-1 quorums without a common node. Nodes that keep no data need a further node beside those.`,
      );
    }
    if (choices === null) return null;
    // Without its own fault, a change of the quorums is meant for the scenes.
    const mixed =
      changeable === null || changeTarget === null || kinds.includes('quorums')
        ? undefined
        : { from: changeable, to: changeTarget.to, members: changeTarget.procedure.nodes };
    return {
      deal: () => ({
        draw: (random) => {
          const { failsPower: _failsPower, lacksGate = false, ...others } = traits;
          const plan = { on: 'quorums', choice: choices.deal(), order: random.shuffled(nodes), ...others } as const;
          const scenes = plannedScenes(plan.choice.variant, traits);
          if (scenes === undefined) return plan;
          // Only the tight partitions are left, and the report must not name more than that.
          if (lacksGate)
            return { ...plan, choice: { variant: scenes.isFast === true ? 'tight-fast' : 'tight-classic' } };
          return {
            ...plan,
            scenes: {
              seed: random.int(0, 2 ** 30),
              ...scenes,
              ...(plan.choice.variant === 'scenes' && mixed && { mixed }),
            },
          };
        },
      }),
    };
  },
};
