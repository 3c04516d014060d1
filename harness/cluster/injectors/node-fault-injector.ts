import { invariant, UsageError } from '#foundation';
import type {
  ActiveFault,
  Clock,
  ClusterNode,
  CuttableLinks,
  Fault,
  Interferences,
  Membership,
  NotedFault,
  QuorumNode,
  System,
  Traps,
} from '#interfaces';
import { placeRuleOf } from '#nemesis';
import { acrossRestarts, restartingTargets } from './across-restarts.ts';
import { ActionFault } from './action-fault.ts';
import { BegunFaults, type Injectors, type PreparedFault } from './begun-faults.ts';
import { CallFault } from './call-fault.ts';
import { ClockFault } from './clock/clock-fault.ts';
import { clockedNode, type StatedNode } from './clock/node-clocks.ts';
import { DefinedFault } from './custom-fault.ts';
import { DamagedData } from './damaged-data.ts';
import { DiskFault } from './disk-fault.ts';
import { doNotWait } from './faulty-node.ts';
import { FullFileTable } from './full-file-table.ts';
import { InterferenceFault } from './interference-fault.ts';
import { KillFault } from './kill-fault.ts';
import { LinkFault, type PacketLinks, type TroubledLinks } from './links/link-fault.ts';
import { PartitionFault } from './links/partition-fault.ts';
import type { MemberChange } from './member-change.ts';
import { finalPatienceMs, MemberFault } from './member-fault.ts';
import { MoveFault } from './move-fault.ts';
import { type NodeFaultParts, nodeNamed } from './node-fault.ts';
import type { NodeNetworks } from './node-networks.ts';
import { OneNodeChangeFault } from './one-node-change-fault.ts';
import { PauseFault } from './pause-fault.ts';
import { PlaceFault } from './place-fault.ts';
import { PowerFault } from './power-fault.ts';
import { ProcedureFault } from './procedure-fault.ts';
import { QuorumChangeFault } from './quorum-change-fault.ts';
import { QuorumChanger } from './quorum-changer.ts';
import { RecreateFault } from './recreate-fault.ts';
import { ResizeFault } from './resize-fault.ts';
import { RestartFault } from './restart-fault.ts';
import { RollingChangeFault, type RollingNode } from './rolling-change-fault.ts';
import { StarveFault } from './starve-fault.ts';
import { SuspendFault } from './suspend-fault.ts';
import { UpgradeFault } from './upgrade-fault.ts';
import { VanishFault } from './vanish-fault.ts';

export type NodeFaultInjectorParts = Readonly<{
  nodes: readonly (RollingNode & StatedNode)[];
  /** Custom faults from the system's definition, and their view of the nodes. */
  system?: Pick<System, 'customFaults' | 'settings' | 'assignQuorums' | 'members' | 'upgrade' | 'portOf'>;
  membership?: Membership | undefined;
  places?: () => readonly ClusterNode[];
  /** The nodes, if their quorums can be changed. */
  quorumNodes?: readonly QuorumNode[];
  /** Each environment cuts links in its own way. */
  links: CuttableLinks;
  /** Links that can be bad; null or absent: the run has no such faults. */
  badLinks?: TroubledLinks | null;
  /** Null or absent: bad links affect messages. */
  packets?: PacketLinks | null;
  /** Absent: the nodes share one network. */
  networks?: NodeNetworks | undefined;
  /** Only a simulation has them. */
  interferences?: Interferences | undefined;
  traps?: Traps | undefined;
  /** Time limit for a node to answer `/health` after a heal. */
  readyTimeoutMs: number;
  /** The controller's clock, with which those of the nodes are compared. */
  clock: Clock;
}>;

/** As long as `docker stop` waits. */
const stopGraceMs = 10_000;
/** An operator waits at least this long for a new or upgraded member, also in a dense run. */
const patienceMsMin = 60_000;

/** Injects faults into real processes: signals, wrong clocks and cut links. */
export class NodeFaultInjector extends BegunFaults {
  readonly #nodes: NodeFaultInjectorParts['nodes'];
  readonly #clock: Clock;
  readonly #changes: readonly MemberChange[];
  #finalHeals = 0;

  constructor(parts: NodeFaultInjectorParts) {
    const shared = { begun: [], patienceMs: Math.max(patienceMsMin, parts.readyTimeoutMs) };
    super(injectors(parts, shared), injectors({ ...parts, readyTimeoutMs: doNotWait }, shared));
    this.#nodes = parts.nodes;
    this.#changes = shared.begun;
    this.#clock = parts.clock;
  }

  override inject(fault: Fault, signal: AbortSignal, how?: Readonly<{ mayOverlap: boolean }>): Promise<ActiveFault> {
    const inject = (): Promise<ActiveFault> => super.inject(fault, signal, how);
    const nodes = restartingTargets(fault, this.#nodes);
    if (nodes.length === 0) return inject();
    const before = this.#finalHeals;
    const wereAllHealed = (): boolean => this.#finalHeals > before;
    return acrossRestarts(inject, { fault, nodes, clock: this.#clock, signal, wereAllHealed });
  }

  override async healAll(signal: AbortSignal, noted: NotedFault = (_fault, act) => act()): Promise<void> {
    this.#finalHeals += 1;
    await super.healAll(signal);
    for (const { node, upkeep } of this.#nodes)
      if (upkeep?.needsRenewal === true) await noted({ kind: 'kill', nodes: [node] }, () => upkeep.renew());
    const doubtful = new Map(this.#changes.filter(({ isInDoubt }) => isInDoubt).map((change) => [change.node, change]));
    for (const change of doubtful.values()) await change.addAgain(finalPatienceMs);
  }
}

/** The injector of each kind of fault. The compiler reports a kind that has none. */
function injectors(
  parts: NodeFaultInjectorParts,
  shared: Readonly<{ begun: MemberChange[]; patienceMs: number }>,
): Injectors {
  const { links, badLinks = null, packets = null, clock, readyTimeoutMs, membership } = parts;
  const nodes = parts.nodes.filter(({ node }) => membership?.first.includes(node) !== false);
  const changer = new QuorumChanger(parts.quorumNodes ?? [], clock);
  const on = <F extends Readonly<{ nodes: readonly string[] }>>(fault: F): NodeFaultParts<F> => ({
    fault,
    nodes: fault.nodes.map((name) => nodeNamed(name, parts.nodes)),
    clock,
    readyTimeoutMs,
  });
  const { members, upgrade } = parts.system ?? {};
  const changeMember = (fault: MemberFault['fault']): MemberFault => {
    invariant(members !== undefined, 'the plan has checked that the members can change');
    return new MemberFault({ ...on(fault), ...shared, all: nodes, members });
  };
  const atCalls = (fault: CallFault['fault']): PreparedFault => {
    const rule = placeRuleOf(fault);
    return rule === null ? new CallFault(on(fault)) : new PlaceFault({ ...on(fault), rule, traps: parts.traps });
  };
  return {
    partition: (fault) => new PartitionFault(fault, links, parts.system?.portOf),
    kill: (fault) => {
      const { silence, move } = parts.networks ?? {};
      if (fault.variant === undefined) return new KillFault(on(fault));
      if (fault.variant === 'vanish' && silence !== undefined) return new VanishFault(on(fault), silence);
      if (fault.variant === 'move' && move !== undefined) return new MoveFault(on(fault), move);
      if (fault.variant === 'vanish-move' && silence !== undefined && move !== undefined)
        return new MoveFault(on(fault), move, new VanishFault(on(fault), silence));
      // A stored plan may come from another environment.
      throw new UsageError(`these nodes cannot get "kill:${fault.variant}"; use --environment sim.`);
    },
    stop: (fault) => new KillFault({ ...on(fault), graceMs: stopGraceMs }),
    recreate: (fault) => new RecreateFault({ ...on(fault), graceMs: stopGraceMs }),
    pause: (fault) => new PauseFault(on(fault)),
    suspend: (fault) => new SuspendFault(on(fault)),
    restart: (fault) => new RestartFault(on(fault)),
    power: (fault) => new PowerFault(on(fault)),
    disk: (fault) => {
      const { variant: trouble } = fault;
      return trouble === 'flipped' || trouble === 'short' || trouble === 'torn'
        ? new DamagedData({ ...on(fault), trouble })
        : new DiskFault({ ...on(fault), trouble });
    },
    starve: (fault) => (fault.variant === 'cpu' ? new StarveFault(on(fault)) : new FullFileTable(on(fault))),
    delay: atCalls,
    crash: atCalls,
    error: atCalls,
    stall: (fault) => new InterferenceFault(fault, parts.interferences, clock),
    connection: (fault) => new InterferenceFault(fault, parts.interferences, clock),
    link: (fault) => {
      invariant(badLinks !== null, 'a run with link faults has links that can be bad');
      return new LinkFault({ fault, links: badLinks, packets, clock });
    },
    action: (fault) => new ActionFault(on(fault)),
    'remove-member': changeMember,
    'replace-member': changeMember,
    upgrade: (fault) => {
      invariant(upgrade !== undefined, 'the plan has checked that there is an upgrade');
      return new UpgradeFault({ ...on(fault), ...shared, upgrade, graceMs: stopGraceMs });
    },
    own: (fault) => {
      const { customFaults = {}, settings = {} } = parts.system ?? {};
      const definition = customFaults[fault.name];
      const places = parts.places?.() ?? [];
      return new DefinedFault({ fault, definition, nodes, places, settings, readyTimeoutMs });
    },
    clock: (fault) => new ClockFault({ fault, nodes: nodes.map((node) => clockedNode(node, clock)), clock }),
    quorums: (fault, prepare) => {
      const assign = parts.system?.assignQuorums;
      if (assign === undefined) return new QuorumChangeFault({ fault, changer, clock, prepare });
      if (fault.only !== undefined)
        return new OneNodeChangeFault({ fault, ...fault.only, node: nodeNamed(fault.only.node, nodes), assign, clock });
      const { before, nodes: after = [] } = fault.procedure ?? {};
      const involved = parts.nodes.filter(({ node }) => before === undefined || [...before, ...after].includes(node));
      const change = { fault, nodes: involved, assign, prepare, clock, readyTimeoutMs, membership };
      const { name: procedure } = fault.procedure?.stated ?? {};
      if (procedure !== undefined && membership !== undefined)
        return new ProcedureFault({ ...change, procedure, members, membership, patienceMs: shared.patienceMs });
      if (fault.procedure?.member === undefined) return new RollingChangeFault(change);
      invariant(members !== undefined && membership !== undefined, 'the plan has checked that the members can change');
      return new ResizeFault({ ...change, members, membership, patienceMs: shared.patienceMs });
    },
  };
}
