import { waitUntil } from '#foundation';
import type { Silence } from '../injectors/node-networks.ts';
import type { LinkFilter } from './link-filter.ts';
import { silenceCounter } from './rule-set.ts';

/** Linux sends a FIN again after pauses that double, so a socket may need as long for its next one as the kill has taken. */
const forgetTimeoutMs = 10_000;

/**
 * Drops what a node sends to its peers. `keepsNetwork`: a holder owns its network, whose kernel would send each FIN again after the heal.
 * So the filter then answers those with a reset, which ends the socket and never leaves the node.
 */
export async function filteredSilence(filter: LinkFilter, node: string, keepsNetwork: boolean): Promise<Silence> {
  await filter.setSilence(node, 'drop');
  const halfOpen = await filter.connectionsOf(node);
  let hasDropped = false;
  const isForgotten = async (): Promise<boolean> => !keepsNetwork || (await filter.connectionsOf(node)) === 0;
  return {
    afterKill: async () => {
      hasDropped = ((await filter.holderOf(node).counters()).get(silenceCounter)?.dropped ?? 0) > 0;
      if (keepsNetwork) await filter.setSilence(node, 'reset');
      await waitUntil(isForgotten, { timeoutMs: forgetTimeoutMs, everyMs: 100 });
    },
    observe: async () => ({ isSilent: (hasDropped || halfOpen === 0) && (await isForgotten()), halfOpen }),
    end: () => filter.setSilence(node, undefined),
  };
}
