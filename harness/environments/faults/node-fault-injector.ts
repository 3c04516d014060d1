import { invariant } from '#foundation';
import type { Clock, ClusterNode, Interferences, QuorumNode, System } from '#interfaces';
import { ClockFault, clockedNode, type StatedNode } from '../clock/index.ts';
import type { CuttableLinks } from '../links/cuttable-links.ts';
import { LinkFault, type PacketLinks, type TroubledLinks } from '../links/link-fault.ts';
import { PartitionFault } from '../links/partition-fault.ts';
import { ActionFault } from './action-fault.ts';
import { BegunFaults, type Injectors } from './begun-faults.ts';
import { CallFault } from './call-fault.ts';
import { DefinedFault } from './custom-fault.ts';
import { DamagedData } from './damaged-data.ts';
import { DiskFault } from './disk-fault.ts';
import { FullFileTable } from './full-file-table.ts';
import { InterferenceFault } from './interference-fault.ts';
import { KillFault } from './kill-fault.ts';
import { type NodeFaultParts, nodeNamed } from './node-fault.ts';
import { PauseFault } from './pause-fault.ts';
import { PowerFault } from './power-fault.ts';
import { QuorumChangeFault } from './quorum-change-fault.ts';
import { QuorumChanger } from './quorum-changer.ts';
import { RestartFault } from './restart-fault.ts';
import { RollingChangeFault, type RollingNode } from './rolling-change-fault.ts';
import { StarveFault } from './starve-fault.ts';

export type NodeFaultInjectorParts = Readonly<{
  nodes: readonly (RollingNode & StatedNode)[];
  /** Custom faults from the system's definition, and their view of the nodes. */
  system?: Pick<System, 'customFaults' | 'settings' | 'assignQuorums'>;
  places?: () => readonly ClusterNode[];
  /** The nodes, if their quorums can be changed. */
  quorumNodes?: readonly QuorumNode[];
  /** Each environment cuts links in its own way. */
  links: CuttableLinks;
  /** Links that can be bad; null or absent: the run has no such faults. */
  badLinks?: TroubledLinks | null;
  /** Null or absent: bad links affect messages. */
  packets?: PacketLinks | null;
  /** Only a simulation has them. */
  interferences?: Interferences | undefined;
  /** Time limit for a node to answer `/health` after a heal. */
  readyTimeoutMs: number;
  /** The controller's clock, with which those of the nodes are compared. */
  clock: Clock;
}>;

/** As long as `docker stop` waits. */
const stopGraceMs = 10_000;

/** Injects faults into real processes: signals, wrong clocks and cut links. */
export class NodeFaultInjector extends BegunFaults {
  constructor(parts: NodeFaultInjectorParts) {
    super(injectors(parts), injectors({ ...parts, readyTimeoutMs: 0 }));
  }
}

/** The injector of each kind of fault. The compiler reports a kind that has none. */
function injectors(parts: NodeFaultInjectorParts): Injectors {
  const { nodes, links, badLinks = null, packets = null, clock, readyTimeoutMs } = parts;
  const changer = new QuorumChanger(parts.quorumNodes ?? [], clock);
  const on = <F extends Readonly<{ nodes: readonly string[] }>>(fault: F): NodeFaultParts<F> => ({
    fault,
    nodes: fault.nodes.map((name) => nodeNamed(name, nodes)),
    clock,
    readyTimeoutMs,
  });
  return {
    partition: (fault) => new PartitionFault(fault, links),
    kill: (fault) => new KillFault(on(fault)),
    stop: (fault) => new KillFault({ ...on(fault), graceMs: stopGraceMs }),
    pause: (fault) => new PauseFault(on(fault)),
    restart: (fault) => new RestartFault(on(fault)),
    power: (fault) => new PowerFault(on(fault)),
    disk: (fault) => {
      const { variant: trouble } = fault;
      return trouble === 'flipped' || trouble === 'short' || trouble === 'torn'
        ? new DamagedData({ ...on(fault), trouble })
        : new DiskFault({ ...on(fault), trouble });
    },
    starve: (fault) => (fault.variant === 'cpu' ? new StarveFault(on(fault)) : new FullFileTable(on(fault))),
    delay: (fault) => new CallFault(on(fault)),
    crash: (fault) => new CallFault(on(fault)),
    error: (fault) => new CallFault(on(fault)),
    stall: (fault) => new InterferenceFault(fault, parts.interferences, clock),
    connection: (fault) => new InterferenceFault(fault, parts.interferences, clock),
    link: (fault) => {
      invariant(badLinks !== null, 'a run with link faults has links that can be bad');
      return new LinkFault({ fault, links: badLinks, packets, clock });
    },
    action: (fault) => new ActionFault(on(fault)),
    own: (fault) => {
      const { customFaults = {}, settings = {} } = parts.system ?? {};
      const [definition, places] = [customFaults[fault.name], parts.places?.() ?? []];
      return new DefinedFault({ fault, definition, nodes, places, settings, readyTimeoutMs });
    },
    clock: (fault) => new ClockFault({ fault, nodes: nodes.map((node) => clockedNode(node, clock)), clock }),
    quorums: (fault, prepare) => {
      const assign = parts.system?.assignQuorums;
      return assign === undefined
        ? new QuorumChangeFault({ fault, changer, clock, prepare })
        : new RollingChangeFault({ fault, nodes, assign, prepare, clock, readyTimeoutMs });
    },
  };
}
