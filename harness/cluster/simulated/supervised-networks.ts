import { ask } from '#simulator';
import type { NodeNetworks } from '../injectors/node-networks.ts';
import { SpareAddresses } from '../spare-addresses.ts';
import type { SupervisedContainer } from './supervised-container.ts';

/** No host has an address in it at first. */
const spareSubnet = '10.0.255.0/24';

/** `containers`: none if the nodes are programs, which share one address. */
export function supervisedNetworks(containers: readonly SupervisedContainer[] = []): NodeNetworks {
  const spare = new SpareAddresses();
  const silence: NodeNetworks['silence'] = async (node) => {
    ask('silence', node);
    return {
      afterKill: async () => undefined, // no packet gets out before `endSilence`, which drops them
      observe: async () => ask('silenceEffect', node),
      end: async () => ask('endSilence', node),
    };
  };
  const move: NodeNetworks['move'] = async (node) => {
    const container = containers.find(({ name }) => name === node) as SupervisedContainer;
    const from = container.address;
    const to = spare.next(container.service.subnet ?? spareSubnet, ask('addresses'));
    ask('move', node, to);
    container.address = to;
    const hasMoved = async (): Promise<boolean> => {
      const named = ask('addressesOfName', node);
      return named.includes(to) && !named.includes(from);
    };
    return { from, to, hasMoved };
  };
  return { silence, ...(containers.length > 0 && { move }) };
}
