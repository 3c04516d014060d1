import type { BasicFault, Clock, ProbeResult, QuorumSystem, QuorumsFault, StatusReport } from '#interfaces';
import { cutOff, NamedQuorums } from '#nemesis';
import { nodeNames, quorumFamily, systemText, withFrontNodes } from '#quorums';
import { becomesHealthy } from './becomes-healthy.ts';
import type { PreparedFault } from './begun-faults.ts';
import type { FaultyNode } from './faulty-node.ts';
import { waitOnClock } from './wait-on-clock.ts';

export type RollingNode = FaultyNode & Readonly<{ status(): Promise<StatusReport | null> }>;

export type RollingChangeParts = Readonly<{
  fault: QuorumsFault;
  nodes: readonly RollingNode[];
  /** Sets the quorums for the next starts of a node. */
  assign(node: string, quorums: QuorumSystem): void;
  prepare(fault: BasicFault): PreparedFault;
  clock: Clock;
  readyTimeoutMs: number;
}>;

/** Enough for an election and some decisions. */
const mixedFaultMs = 3_000;
const leaderTimeoutMs = 3_000;

/**
 * Restarts the nodes one by one with other quorums; healing restarts them with the first ones. While nodes with both settings run, the
 * leader, or else any coordinator, is cut off once with exactly a classic quorum. If old and new quorums need not intersect, both sides then decide. The proof is a
 * new process of each node.
 */
export class RollingChangeFault implements PreparedFault {
  readonly fault: QuorumsFault;
  readonly #parts: RollingChangeParts;
  /** The quorums of the latest start of each node; null: it was killed and is not ready yet. */
  readonly #running: Map<RollingNode, QuorumSystem | null>;
  readonly #cuts: string[] = [];

  constructor(parts: RollingChangeParts) {
    this.fault = parts.fault;
    this.#parts = parts;
    this.#running = new Map(parts.nodes.map((node) => [node, parts.fault.from]));
  }

  begin(signal: AbortSignal): Promise<void> {
    return this.#roll(this.fault.from, this.fault.to, signal);
  }

  heal(signal: AbortSignal): Promise<void> {
    return this.#roll(this.fault.to, this.fault.from, signal);
  }

  async healForGood(signal: AbortSignal): Promise<void> {
    const { from } = this.fault;
    // A node that is down starts first, because the others may need it to become ready.
    const down = this.#parts.nodes.filter((node) => this.#running.get(node) === null);
    for (const node of down) await this.#restart(node, from, signal);
    for (const node of this.#without(from)) await this.#restart(node, from, signal);
  }

  async probe(): Promise<ProbeResult> {
    const { nodes, clock } = this.#parts;
    const { from, to } = this.fault;
    const areReady = await Promise.all(nodes.map((node) => becomesHealthy(node, clock)));
    const unready = nodes.filter((_, place) => areReady[place] !== true).map(({ node }) => `${node} is not ready`);
    const changed = nodes.length - this.#without(to).length;
    const restarts = `${changed} of ${nodes.length} nodes were restarted with ${systemText(to)}`;
    return {
      effective: changed === nodes.length && unready.length === 0,
      healed: this.#without(from).length === 0 && unready.length === 0,
      ...(this.#without(from).length === 0 && unready.length > 0 && { isUnready: true }),
      evidence: [restarts, ...this.#cuts, ...unready].join('; '),
    };
  }

  async #roll(old: QuorumSystem, next: QuorumSystem, signal: AbortSignal): Promise<void> {
    const { nodes } = this.#parts;
    const { during } = this.fault;
    // The leader with the smaller classic quorum makes the decisions that are the easiest to miss.
    const risky = this.#voters(next, null).length < this.#voters(old, null).length ? next : old;
    let isCut = false;
    for (let waiting = this.#without(next); waiting.length > 0; waiting = this.#without(next)) {
      const leader = this.fault.isLeaderless === true ? this.#coordinator(risky) : await this.#leader(signal);
      const changed = nodes.length - waiting.length;
      if (!isCut && changed > 0 && leader !== null && (this.#running.get(leader) === risky || waiting.length === 1)) {
        isCut = true;
        await this.#cutOff(leader, signal);
      }
      if (during !== null && changed === Math.floor(nodes.length / 2)) await this.#disturb(during, signal);
      // Restarts of the leader continue until a changed node leads.
      const movesLeader = risky === next && !isCut;
      const node = waiting.find((one) => (one === leader) === movesLeader) ?? waiting[0];
      if (node !== undefined) await this.#restart(node, next, signal);
    }
  }

  async #restart(node: RollingNode, quorums: QuorumSystem, signal: AbortSignal): Promise<void> {
    signal.throwIfAborted();
    this.#running.set(node, null);
    await node.kill();
    if ((await node.life()) !== null) throw new Error(`${node.node} did not end, so it cannot get other quorums`);
    this.#parts.assign(node.node, quorums);
    await node.reconfigure?.();
    await node.start(this.#parts.readyTimeoutMs, signal);
    this.#running.set(node, quorums);
  }

  async #cutOff(leader: RollingNode, signal: AbortSignal): Promise<void> {
    const quorums = this.#running.get(leader) ?? this.fault.from;
    const voters = this.#voters(quorums, leader);
    const names = this.#parts.nodes.map(({ node }) => node);
    if (voters.length === names.length) return;
    if (
      !(await this.#disturb({ kind: 'partition', variant: 'tight-classic', grudge: cutOff(names, voters) }, signal))
    ) {
      throw new Error(`${voters.join(', ')} could not be cut off during the change`);
    }
    const role = this.fault.isLeaderless === true ? 'proposed' : 'led';
    this.#cuts.push(`${leader.node} ${role} with ${systemText(quorums)} when ${voters.join(', ')} were cut off`);
  }

  /** Returns whether the fault took effect. */
  async #disturb(fault: BasicFault, signal: AbortSignal): Promise<boolean> {
    const prepared = this.#parts.prepare(fault);
    try {
      await prepared.begin(signal);
      await this.#parts.clock.sleep(mixedFaultMs, signal);
      return (await prepared.probe(signal)).effective;
    } finally {
      await prepared.heal(new AbortController().signal);
    }
  }

  /** A smallest classic quorum around `leader`. Nodes with other quorums are left out first, so that one of them can be elected. */
  #voters(quorums: QuorumSystem, leader: RollingNode | null): readonly string[] {
    const names = this.#parts.nodes.map(({ node }) => node);
    const spared = [...new Set([...this.#without(quorums).map(({ node }) => node), ...names])];
    const others = spared.filter((node) => node !== leader?.node);
    const family = withFrontNodes(quorumFamily(quorums), names.length - nodeNames(quorums).length);
    return new NamedQuorums(names, family).smallest('classic', names, others);
  }

  /** Without a leader, any node that runs with these quorums decides with them. */
  #coordinator(quorums: QuorumSystem): RollingNode | null {
    return this.#parts.nodes.find((node) => this.#running.get(node) === quorums) ?? null;
  }

  /** Null: no node leads in time, or the system does not report it. */
  async #leader(signal: AbortSignal): Promise<RollingNode | null> {
    const { nodes, clock } = this.#parts;
    let reports: readonly (StatusReport | null)[] = [];
    const isSettled = async (): Promise<boolean> => {
      reports = await Promise.all(nodes.map((node) => node.status()));
      return reports.every((report) => report === null) || reports.some((report) => report?.leads);
    };
    await waitOnClock(clock, isSettled, { timeoutMs: leaderTimeoutMs, everyMs: 100, signal });
    return nodes.find((_, place) => reports[place]?.leads) ?? null;
  }

  #without(quorums: QuorumSystem): readonly RollingNode[] {
    return this.#parts.nodes.filter((node) => this.#running.get(node) !== quorums);
  }
}
