import type { Clock, CuttableLinks, Fault, ProbeResult, QuorumNode } from '#interfaces';
import { type BadLinks, injectedKinds } from '#nemesis';
import { BegunFaults, type Injectors, type PreparedFault } from '../begun-faults.ts';
import { type ClockedNode, ClockFault } from '../clock/clock-fault.ts';
import type { ClockSetting } from '../clock/clock-file.ts';
import { readClocks } from '../clock/clock-reading.ts';
import { LinkFault } from '../links/link-fault.ts';
import { PartitionFault } from '../links/partition-fault.ts';
import { combineObservations, type NodeFaultParts, type NodeObservation } from '../node-fault.ts';
import { QuorumChangeFault } from '../quorum-change-fault.ts';
import { QuorumChanger } from '../quorum-changer.ts';
import { RestartFault } from '../restart-fault.ts';
import { StarveFault } from '../starve-fault.ts';
import { SimFaultyNode, type SimNode } from './sim-faulty-node.ts';

/** The parts of a simulated cluster that faults change. */
export interface SimFaultTarget {
  readonly clock: Clock;
  readonly nodes: readonly string[];
  readonly links: CuttableLinks;
  readonly nodeNamed: (name: string) => SimNode;
  readonly quorumNodes: readonly QuorumNode[];
  readonly badLinks: BadLinks;
  /**
   * Applies a change that the oracles check: a crash may leave a complete record on disk, and a resumed node acts
   * immediately.
   */
  readonly guarded: (act: () => void) => void;
}

const observeMs = 50;
const readyTimeoutMs = 20_000;

const simulatedKinds = ['partition', 'kill', 'pause', 'link', 'restart', 'starve', 'clock', 'quorums'] as const;

/** The kinds of faults that have no injector here. The simulated environment refuses them. */
export const unsimulatedKinds: readonly string[] = injectedKinds.filter(
  (kind) => !simulatedKinds.some((one) => one === kind),
);

/** Injects faults into simulated nodes and links. A probe observes them for some virtual time. */
export class SimFaultInjector extends BegunFaults {
  constructor(target: SimFaultTarget) {
    const { clock } = target;
    const changer = new QuorumChanger(target.quorumNodes, clock);
    super({
      partition: (fault) => new PartitionFault(fault, target.links),
      kill: (fault) => new SimNodeFault(fault, target),
      pause: (fault) => new SimNodeFault(fault, target),
      link: (fault) => new LinkFault({ fault, links: target.badLinks, clock }),
      restart: (fault) => new RestartFault(partsOf(fault, target)),
      starve: (fault) => new StarveFault(partsOf(fault, target)),
      clock: (fault) => new ClockFault({ fault, nodes: target.nodes.map((name) => clocked(name, target)), clock }),
      quorums: (fault, prepare) => new QuorumChangeFault({ fault, changer, clock, prepare }),
    } satisfies Injectors<(typeof simulatedKinds)[number]>);
  }
}

function partsOf<F extends Readonly<{ nodes: readonly string[] }>>(
  fault: F,
  target: SimFaultTarget,
): NodeFaultParts<F> {
  const nodes = fault.nodes.map((name) => new SimFaultyNode(target.nodeNamed(name), target));
  return { fault, nodes, clock: target.clock, readyTimeoutMs };
}

/** Kills or pauses nodes. The proof is the number of steps that they take. */
class SimNodeFault implements PreparedFault {
  readonly fault: Extract<Fault, { kind: 'kill' | 'pause' }>;
  readonly #nodes: readonly Readonly<{ name: string; node: SimNode }>[];
  readonly #clock: Clock;
  readonly #guarded: SimFaultTarget['guarded'];

  constructor(fault: Extract<Fault, { kind: 'kill' | 'pause' }>, { clock, nodeNamed, guarded }: SimFaultTarget) {
    this.fault = fault;
    this.#nodes = fault.nodes.map((name) => ({ name, node: nodeNamed(name) }));
    this.#clock = clock;
    this.#guarded = guarded;
  }

  async begin(): Promise<void> {
    for (const { node } of this.#nodes) {
      if (this.fault.kind === 'kill') this.#guarded(() => node.crash());
      else node.pause();
    }
  }

  async probe(): Promise<ProbeResult> {
    const stepsBefore = this.#nodes.map(({ node }) => node.steps);
    await this.#clock.sleep(observeMs);
    return combineObservations(
      this.#nodes.map(({ name, node }, index): NodeObservation => {
        const steps = node.steps - (stepsBefore[index] ?? 0);
        const inForce = this.fault.kind === 'kill' ? !node.isRunning : node.isRunning && steps === 0;
        return {
          inForce,
          healed: node.isRunning && steps > 0,
          evidence: `${name} ${node.isRunning ? 'runs' : 'is down'} and took ${steps} steps in ${observeMs} ms`,
        };
      }),
    );
  }

  async heal(): Promise<void> {
    for (const { node } of this.#nodes) {
      if (this.fault.kind === 'pause') this.#guarded(() => node.resume());
      else if (!node.isRunning) node.start();
    }
  }
}

function clocked(name: string, { clock, nodeNamed }: SimFaultTarget): ClockedNode {
  const node = (): SimNode => nodeNamed(name);
  return {
    node: name,
    turnClock: (setting) => turn(node(), setting),
    readClocks: () => readClocks(clock, async () => statusOf(node())),
  };
}

function turn({ clock }: SimNode, setting: ClockSetting): void {
  if (setting.kind === 'rate') clock.runAt(setting.rate);
  else clock.setWallOffset(setting.offsetMs);
}

/** The clocks of a node; null when it is down or paused. */
function statusOf({ replicaClocks: clock, status, isPaused }: SimNode): unknown {
  if (status === null || isPaused) return null;
  return { wallMs: clock.wallMs, monotonicNs: clock.monotonicMs * 1e6, leaseReads: status.leaseReads };
}
