import { invariant } from '#foundation';
import type { Dealer } from './dealer.ts';
import {
  blackout,
  deposed,
  type Episode,
  episodes,
  operate,
  outages,
  relapse,
  reshuffle,
  straggler,
  stutter,
} from './episodes.ts';

/** `shares`: how often it comes in a cluster and on a single node, which has no successor to wait for. `needs`: without that, never. */
type Scripted = Readonly<{ draw: Episode; shares: readonly [number, number]; needs?: Parameters<Dealer['has']>[0] }>;

/** The episodes that were written by hand. Those with the most ways to go come more often. */
const scripted: Readonly<Record<string, Scripted>> = {
  chase: { draw: episodes.chase, shares: [4, 0] },
  witness: { draw: episodes.witness, shares: [4, 0] },
  laggard: { draw: episodes.laggard, shares: [1, 0] },
  flicker: { draw: episodes.flicker, shares: [1, 0] },
  pile: { draw: episodes.pile, shares: [2, 0] },
  burst: { draw: episodes.burst, shares: [1, 1] },
  relapse: { draw: relapse, shares: [0, 4] },
  operate: { draw: operate, shares: [3, 3], needs: 'action' },
  reshuffle: { draw: reshuffle, shares: [2, 0], needs: 'members' },
  deposed: { draw: deposed, shares: [3, 0], needs: 'clock' },
  blackout: { draw: blackout, shares: [2, 2], needs: 'power' },
  outages: { draw: outages, shares: [2, 0], needs: 'crash' },
  straggler: { draw: straggler, shares: [1, 1], needs: 'hold' },
  stutter: { draw: stutter, shares: [1, 1], needs: 'stall' },
};

export const scriptedNames: readonly string[] = Object.keys(scripted);

export function scriptedEpisode(name: string): Episode {
  const found = scripted[name];
  invariant(found !== undefined, 'the names of episodes have been checked', { name });
  return found.draw;
}

/** The names to pick from. Each run has its own mix. */
export function scriptedMix(dealer: Dealer): readonly string[] {
  const all = Object.entries(scripted).flatMap(([name, { shares, needs }]) =>
    needs === undefined || dealer.has(needs) ? Array<string>(shares[dealer.nodes.length === 1 ? 1 : 0]).fill(name) : [],
  );
  const own = all.filter(() => dealer.chance(2 / 3));
  return own.length === 0 ? all : own;
}
