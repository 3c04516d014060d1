import type Docker from 'dockerode';
import { allOrFirstFailure, waitUntil } from '#foundation';
import type { Engine } from '../docker/engine.ts';
import { ruleSet } from '../docker/rule-set.ts';
import { type OutsideConnection, OutsideConnections, ownAddresses } from '../outside-connections.ts';
import type { OutsideDial, OutsideDials } from '../outside-watch.ts';
import { serviceLabel } from './external-containers.ts';
import type { NodeNetwork } from './node-network.ts';

export type AttachedProject = Readonly<{
  engine: Engine;
  /** The label that all its containers have. */
  label: string;
  nodes: readonly NodeNetwork[];
  /** The network of a container that is no node. */
  sideNetwork(service: string, id: string): NodeNetwork;
}>;

/** A young connection repeats its first packet within this time, and only then gets the reset. */
const redialMs = 8000;

/**
 * The dials of containers that were running already. The packet filter of a node lets none pass, so they wait where they can be seen. The
 * other containers of the project are only watched, because their filters are not ours.
 */
export class AttachedDials implements OutsideDials {
  /** The kernel keeps most closed connections for a minute. */
  readonly everyMs = 500;
  /** The addresses and subnets of this machine and of the project. */
  readonly inside: readonly string[];
  readonly #nodes: readonly NodeNetwork[];
  readonly #watched: ReadonlyMap<NodeNetwork, OutsideConnections>;

  private constructor(nodes: readonly NodeNetwork[], sides: readonly NodeNetwork[], inside: readonly string[]) {
    this.inside = inside;
    this.#nodes = nodes;
    this.#watched = new Map([...nodes, ...sides].map((network) => [network, new OutsideConnections(inside)]));
  }

  static async open({ engine, label, nodes, sideNetwork }: AttachedProject): Promise<AttachedDials> {
    const all = await engine.docker.listContainers({ filters: { label: [label], status: ['running'] } });
    const sides = all
      .filter(({ Id }) => !nodes.some(({ container }) => container.id === Id))
      .filter(({ HostConfig }) => !/^(?:host$|none$|container:)/.test(HostConfig.NetworkMode))
      .map(({ Id, Names: [name = Id], Labels }) => sideNetwork(Labels[serviceLabel] ?? name.replace(/^\//, ''), Id));
    await allOrFirstFailure(sides.map((side) => side.visit()));
    const used = new Set(['bridge', ...all.flatMap(({ NetworkSettings }) => Object.keys(NetworkSettings.Networks))]);
    const listed = (await engine.docker.listNetworks()).filter(({ Name }) => used.has(Name));
    const inside = [
      ...ownAddresses(),
      ...(await Promise.all(listed.map(({ Id }) => localAddresses(engine.docker.getNetwork(Id))))).flat(),
      ...(engine.isInVirtualMachine ? ((await nodes[0]?.hostOfEngine()) ?? []) : []),
    ];
    return new AttachedDials(nodes, sides, [...new Set(inside)].filter(Boolean));
  }

  async find(): Promise<OutsideDial | undefined> {
    const dials = Array.from(this.#watched.keys(), async (network) =>
      (await this.#connectionsOf(network)).map(({ target }) => ({ service: network.node, target })),
    );
    return (await Promise.all(dials)).flat()[0];
  }

  /** Resets the connections that wait at the filters. They would get through, with their requests, as soon as the rules are gone. */
  async halt(): Promise<void> {
    const resetting = ruleSet({ peers: {}, cutSenders: [], ports: null, onlyTo: this.inside, dials: 'reset' });
    const end = async (node: NodeNetwork): Promise<void> => {
      const isDone = async (): Promise<boolean> => !(await this.#connectionsOf(node)).some((one) => one.isWaiting);
      if (await isDone()) return;
      await node.setRules(resetting);
      await waitUntil(isDone, { timeoutMs: redialMs, everyMs: 200 });
    };
    await Promise.allSettled(this.#nodes.map(end)); // the agent of a node may be gone
  }

  async #connectionsOf(network: NodeNetwork): Promise<readonly OutsideConnection[]> {
    return this.#watched.get(network)?.in(await network.sockets()) ?? [];
  }
}

/** A bridge has only containers of this machine. The subnet of another driver, such as macvlan, may be that of the office. */
async function localAddresses(network: Docker.Network): Promise<readonly string[]> {
  const { Driver, IPAM, Containers = {} } = await network.inspect();
  return Driver === 'bridge'
    ? (IPAM?.Config ?? []).flatMap(({ Subnet }) => Subnet ?? [])
    : Object.values(Containers).map(({ IPv4Address }) => IPv4Address.replace(/\/\d+$/, ''));
}
