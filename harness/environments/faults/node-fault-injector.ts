import { assertNever, invariant } from '#foundation';
import type { Clock, ClusterNode, Fault, NodeFault, QuorumNode, System } from '#ports';
import { ClockFault, clockedNode, type StatedNode } from '../clock/index.ts';
import type { BadLinks } from '../links/bad-links.ts';
import type { CuttableLinks } from '../links/cuttable-links.ts';
import { LinkFault, type PacketLinks } from '../links/link-fault.ts';
import { PartitionFault } from '../links/partition-fault.ts';
import { BegunFaults, type PreparedFault } from './begun-faults.ts';
import { DamagedData } from './damaged-data.ts';
import { DiskFault } from './disk-fault.ts';
import type { FaultyNode } from './faulty-node.ts';
import { FullFileTable } from './full-file-table.ts';
import { KillFault } from './kill-fault.ts';
import { DefinedFault } from './own-fault.ts';
import { PauseFault } from './pause-fault.ts';
import { PowerFault } from './power-fault.ts';
import { QuorumChangeFault } from './quorum-change-fault.ts';
import { QuorumChanger } from './quorum-changer.ts';
import { RestartFault } from './restart-fault.ts';
import { StarveFault } from './starve-fault.ts';

export type NodeFaultInjectorParts = Readonly<{
  nodes: readonly (FaultyNode & StatedNode)[];
  /** Custom faults from the system's definition, and their view of the nodes. */
  system?: Pick<System, 'ownFaults' | 'settings'>;
  places?: () => readonly ClusterNode[];
  /** The nodes, if their quorums can be changed. */
  quorumNodes?: readonly QuorumNode[];
  /** Each environment cuts links in its own way. */
  links: CuttableLinks;
  /** Links that can be bad; null or absent: the run has no such faults. */
  badLinks?: BadLinks | null;
  /** Null or absent: bad links affect messages. */
  packets?: PacketLinks | null;
  /** Time limit for a node to answer `/health` after a heal. */
  readyTimeoutMs: number;
  /** The controller's clock, with which those of the nodes are compared. */
  clock: Clock;
}>;

/** Injects faults into real processes: signals, wrong clocks and cut links. */
export class NodeFaultInjector extends BegunFaults {
  constructor(parts: NodeFaultInjectorParts) {
    const changer = new QuorumChanger(parts.quorumNodes ?? [], parts.clock);
    super((fault) => prepareFault(fault, parts, changer));
  }
}

function prepareFault(fault: Fault, parts: NodeFaultInjectorParts, changer: QuorumChanger): PreparedFault {
  const { links, clock } = parts;
  switch (fault.kind) {
    case 'partition':
      return new PartitionFault(fault, links);
    case 'link': {
      const { badLinks = null, packets = null } = parts;
      invariant(badLinks !== null, 'a run with link faults has links that can be bad');
      return new LinkFault({ fault, links: badLinks, packets, clock });
    }
    case 'clock':
      return new ClockFault({ fault, nodes: parts.nodes.map((node) => clockedNode(node, clock)), clock });
    case 'quorums':
      return new QuorumChangeFault({
        fault,
        changer,
        clock,
        prepare: (during) => prepareFault(during, parts, changer),
      });
    case 'own':
    case 'kill':
    case 'pause':
    case 'power':
    case 'restart':
    case 'starve':
    case 'disk':
      return prepareNodeFault(fault, parts);
    default:
      return assertNever(fault);
  }
}

function prepareNodeFault(
  fault: NodeFault | Extract<Fault, { kind: 'own' }>,
  parts: NodeFaultInjectorParts,
): PreparedFault {
  const { readyTimeoutMs, readyTimeoutMs: startTimeoutMs, clock } = parts;
  const nodes = nodesNamed(fault.nodes, parts.nodes);
  switch (fault.kind) {
    case 'kill':
      return new KillFault({ fault, nodes, startTimeoutMs });
    case 'power':
      return new PowerFault({ fault, nodes, startTimeoutMs });
    case 'pause':
      return new PauseFault({ fault, nodes, readyTimeoutMs });
    case 'restart':
      return new RestartFault({ fault, nodes, clock, startTimeoutMs });
    case 'starve':
      return fault.variant === 'cpu'
        ? new StarveFault({ fault, nodes, clock, readyTimeoutMs })
        : new FullFileTable({ fault, nodes, clock, readyTimeoutMs });
    case 'disk': {
      const { variant: trouble } = fault;
      return trouble === 'flipped' || trouble === 'short' || trouble === 'torn'
        ? new DamagedData({ fault, trouble, nodes, startTimeoutMs })
        : new DiskFault({ fault, trouble, nodes, startTimeoutMs });
    }
    case 'own': {
      const { ownFaults = {}, settings = {} } = parts.system ?? {};
      const [definition, places] = [ownFaults[fault.name], parts.places?.() ?? []];
      return new DefinedFault({ fault, definition, nodes: parts.nodes, places, settings, startTimeoutMs });
    }
    default:
      return assertNever(fault);
  }
}

function nodesNamed(names: readonly string[], nodes: readonly FaultyNode[]): readonly FaultyNode[] {
  return names.map((name) => {
    const node = nodes.find((candidate) => candidate.node === name);
    invariant(node !== undefined, 'a fault names nodes that exist', { name });
    return node;
  });
}
