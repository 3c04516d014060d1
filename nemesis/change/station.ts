import type { ChangeStation } from '#interfaces';
import { without } from '../grudge.ts';
import { quorumsOn } from '../quorum/change-sets.ts';
import type { NamedQuorums } from '../quorum/named-quorums.ts';
import type { QuorumProbe } from './measured-step.ts';

type Nodes = readonly string[];

/** The sets of nodes that tell some quorums from others. */
export class QuorumSets {
  readonly nodes: Nodes;
  readonly voters: Nodes;
  readonly #quorums: NamedQuorums;

  constructor(quorums: NamedQuorums) {
    this.nodes = quorums.nodes;
    this.voters = quorums.nodes.filter((node) => quorums.isAcceptor(node));
    this.#quorums = quorums;
  }

  get hasFast(): boolean {
    return this.#quorums.has('fast');
  }

  /** Those of the nodes that serve clients. */
  fronts(nodes: Nodes = this.nodes): Nodes {
    return nodes.filter((node) => this.#quorums.frontNodes.includes(node));
  }

  holds(phase: QuorumProbe['phase'], nodes: Nodes): boolean {
    return this.#quorums.hold(phase === 'phase1' ? 'leader-change' : phase, nodes);
  }

  holdsBoth(nodes: Nodes): boolean {
    return this.holds('phase1', nodes) && this.holds('classic', nodes);
  }

  /** Leaves out each node of `spared`, in that order, unless `isEnough` needs it. Null: all nodes are not enough. */
  shrunk(spared: Nodes, isEnough: (nodes: Nodes) => boolean, from: Nodes = this.nodes): Nodes | null {
    if (!isEnough(from)) return null;
    return spared.reduce((kept, node) => (isEnough(without(kept, [node])) ? without(kept, [node]) : kept), from);
  }

  /** Takes each of the `wanted` nodes, in that order, unless the set would then be enough. Null: it has no node that serves clients. */
  grown(wanted: Nodes, isEnough: (nodes: Nodes) => boolean): Nodes | null {
    // Without a node for clients, no set is a quorum.
    const order = [...new Set([...this.fronts(wanted).slice(0, 1), ...wanted])];
    const taken = order.reduce<Nodes>((set, node) => (isEnough([...set, node]) ? set : [...set, node]), []);
    return this.fronts(taken).length === 0 ? null : this.nodes.filter((node) => taken.includes(node));
  }

  probe(phase: QuorumProbe['phase'], nodes: Nodes, seen: Pick<QuorumProbe, 'hasWorked' | 'isCertain'>): QuorumProbe {
    const voters = this.voters.filter((node) => nodes.includes(node));
    return { phase, nodes: voters, isQuorum: this.holds(phase, nodes), ...seen };
  }

  /** The probes of a smallest set that has both quorums. It says something only about a phase that needs all its nodes. */
  probesOfBoth(nodes: Nodes, hasWorked: boolean): readonly QuorumProbe[] {
    const needsAll = (phase: QuorumProbe['phase']): boolean =>
      this.voters.every((node) => !nodes.includes(node) || !this.holds(phase, without(nodes, [node])));
    const tight = (['phase1', 'classic'] as const).filter(needsAll);
    return (tight.length === 0 ? (['classic'] as const) : tight).map((phase) =>
      this.probe(phase, nodes, { hasWorked, isCertain: true }),
    );
  }
}

/** One setting of a change. */
export class Station extends QuorumSets {
  readonly setting: ChangeStation;

  constructor(setting: ChangeStation) {
    super(quorumsOn(setting.nodes, setting.quorums));
    this.setting = setting;
  }
}
