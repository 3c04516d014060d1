import type { Interference, InterferenceEffect } from '#interfaces';
import { ConnectionTrouble } from '../network/connection-trouble.ts';
import { Stall } from '../stalls/stall.ts';
import type { World } from '../world.ts';

export type BegunInterference = Readonly<{ effect: () => InterferenceEffect; end: () => void }>;

/** Begins a fault that the supervisor performs itself. */
export function interfere(world: World, fault: Interference): BegunInterference {
  if (fault.kind === 'connection') return new ConnectionTrouble(world, fault);
  const stalls = fault.nodes.map((node) => new Stall(world.named(node), fault));
  return {
    effect: () =>
      stalls
        .map((stall) => stall.effect())
        .reduce(
          (sum, { hits, first, left }) => ({ hits: sum.hits + hits, first: sum.first ?? first, left: sum.left + left }),
          { hits: 0, first: null, left: 0 },
        ),
    end: () => stalls.forEach((stall) => stall.end()),
  };
}
