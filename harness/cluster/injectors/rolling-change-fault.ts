import type { Membership, ProbeResult, QuorumSystem, QuorumsFault, StatusReport, System } from '#interfaces';
import { type NamedQuorums, quorumsOn, rivalSide } from '#nemesis';
import { systemText } from '#quorums';
import { becomesHealthy } from './becomes-healthy.ts';
import type { PreparedFault } from './begun-faults.ts';
import { ChangeCuts, type ChangeCutsParts, cutMs } from './change-cuts.ts';
import { doNotWait, type FaultyNode } from './faulty-node.ts';
import { leaderAmong } from './leader-among.ts';
import { waitOnClock } from './wait-on-clock.ts';

export type RollingNode = FaultyNode & Readonly<{ status(): Promise<StatusReport | null> }>;

export type RollingChangeParts = ChangeCutsParts &
  Readonly<{
    fault: QuorumsFault;
    /** Those of both settings. */
    nodes: readonly RollingNode[];
    assign: NonNullable<System['assignQuorums']>;
    /** As in `Cluster`. */
    membership?: Membership | undefined;
    readyTimeoutMs: number;
  }>;

/** A node may stay unready until more nodes have its setting, so the next restart waits no longer than this. */
const mixedReadyMs = 10_000;
/** Clients that wait for the other side have to give up first, and each side needs an election. */
const rivalsMs = 4 * cutMs;

/**
 * Restarts the nodes one by one with other quorums; healing restarts them with the first ones. New nodes start first, and those that leave
 * end last. While nodes with both settings run, the leader, or else any coordinator, is cut off once with exactly a classic quorum. If old
 * and new quorums need not intersect, both sides then decide. The proof is a new process of each node.
 *
 * With a membership, the changed nodes are also cut off from the others once.
 */
export class RollingChangeFault implements PreparedFault {
  readonly fault: QuorumsFault;
  readonly #parts: RollingChangeParts;
  readonly #cuts: ChangeCuts;
  /** The setting of each node, which runs only if it is a member in that. Null: it was killed and has not started yet. */
  readonly #settings: Map<RollingNode, QuorumSystem | null>;
  readonly #evidence: string[] = [];

  constructor(parts: RollingChangeParts) {
    this.fault = parts.fault;
    this.#parts = parts;
    this.#cuts = new ChangeCuts(parts);
    this.#settings = new Map(parts.nodes.map((node) => [node, parts.fault.from]));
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
    const down = this.#without(from).filter(
      (node) => this.#settings.get(node) === null || !this.#present.includes(node),
    );
    for (const node of down) await this.#restart(node, from, signal);
    for (const node of this.#without(from)) await this.#restart(node, from, signal);
    await this.#settle(signal);
  }

  async probe(): Promise<ProbeResult> {
    const { from, to } = this.fault;
    const nodes = this.#present;
    const areReady = await Promise.all(nodes.map((node) => becomesHealthy(node, this.#parts.clock)));
    const unready = nodes.filter((_, place) => areReady[place] !== true).map(({ node }) => `${node} is not ready`);
    const changed = nodes.filter((node) => this.#settings.get(node) === to).length;
    const restarts = `${changed} of ${nodes.length} nodes were restarted with ${systemText(to)}`;
    return {
      effective: this.#without(to).length === 0 && unready.length === 0,
      healed: this.#without(from).length === 0 && unready.length === 0,
      ...(this.#without(from).length === 0 && unready.length > 0 && { isUnready: true }),
      evidence: [restarts, ...this.#evidence, ...unready].join('; '),
    };
  }

  /** An election may give a node the quorums that its restart has not. So the leader goes first, and nothing else causes an election. */
  async #rollCalmly(old: QuorumSystem, next: QuorumSystem, signal: AbortSignal): Promise<void> {
    const [before, after] = [this.#named(old).nodes, this.#named(next).nodes];
    for (let waiting = this.#without(next); waiting.length > 0; waiting = this.#without(next)) {
      const leader = await leaderAmong(this.#present, this.#parts.clock, signal);
      const staying = waiting.filter(({ node }) => after.includes(node));
      const joining = staying.find(({ node }) => !before.includes(node));
      const node = joining ?? staying.find((one) => one === leader) ?? staying[0] ?? waiting[0];
      if (node !== undefined) await this.#restart(node, next, signal);
    }
    await this.#settle(signal);
  }

  async #roll(old: QuorumSystem, next: QuorumSystem, signal: AbortSignal): Promise<void> {
    if (this.fault.variant === 'calm') return this.#rollCalmly(old, next, signal);
    const { nodes, membership, clock } = this.#parts;
    const { during, procedure, isLeaderless = false } = this.fault;
    const [before, after] = [this.#named(old), this.#named(next)];
    const joining = after.nodes.filter((node) => !before.nodes.includes(node));
    const rivals = membership === undefined ? null : rivalSide({ old: before, next: after });
    const splitAt = rivals?.length ?? Math.min(after.nodes.length, Math.ceil(nodes.length / 2));
    // The leader with the smaller classic quorum makes the decisions that are the easiest to miss.
    const risky = this.#voters(next, null).length < this.#voters(old, null).length ? next : old;
    let [hasAimed, isCut, hasCutLeaving] = [false, false, false];
    for (let waiting = this.#without(next); waiting.length > 0; waiting = this.#without(next)) {
      const changed = nodes.length - waiting.length;
      const isLast = changed > 0 && waiting.length === 1;
      if (membership !== undefined && changed === splitAt) isCut = await this.#split(next, rivals !== null, signal);
      if (during !== null && changed === Math.floor(nodes.length / 2)) await this.#cuts.disturb(during, signal);
      const leader = isLeaderless ? this.#coordinator(risky) : await leaderAmong(this.#present, clock, signal);
      if (
        !hasAimed &&
        leader !== null &&
        (isLast || (changed > joining.length && this.#settings.get(leader) === risky))
      ) {
        hasAimed = true;
        if (await this.#cutOff(leader, next, signal)) isCut = true;
        if (this.#without(next).length < waiting.length) continue;
      }
      if (isLast && !isCut && procedure !== undefined) await this.#split(next, false, signal);
      const onlyLeave = waiting.every(({ node }) => !after.nodes.includes(node));
      if (onlyLeave && !hasCutLeaving && waiting.some((node) => this.#present.includes(node))) {
        hasCutLeaving = true;
        await this.#cutWithLeaving(after, leader, signal);
      }
      const due =
        [rivals ?? [], joining, after.nodes]
          .map((names) => waiting.filter(({ node }) => names.includes(node)))
          .find((group) => group.length > 0) ?? waiting;
      // Restarts of the leader continue until a changed node leads.
      const movesLeader = risky === next && !hasAimed;
      const node = due.find((one) => (one === leader) === movesLeader) ?? due[0];
      if (node !== undefined) await this.#restart(node, next, signal);
    }
    await this.#settle(signal);
  }

  async #restart(node: RollingNode, quorums: QuorumSystem, signal: AbortSignal): Promise<void> {
    await this.#end(node, signal);
    await this.#start(node, quorums, signal);
  }

  async #end(node: RollingNode, signal: AbortSignal): Promise<void> {
    signal.throwIfAborted();
    this.#settings.set(node, null);
    await node.kill();
    if ((await node.life()) !== null) throw new Error(`${node.node} did not end, so it cannot get other quorums`);
  }

  /** `around` gets the start itself, and the wait for the node begins when it returns. */
  async #start(
    node: RollingNode,
    quorums: QuorumSystem,
    signal: AbortSignal,
    around?: (start: () => Promise<void>) => Promise<void>,
  ): Promise<void> {
    const { membership, clock, readyTimeoutMs } = this.#parts;
    const members = this.#named(quorums).nodes;
    this.#parts.assign(node.node, quorums, members);
    if (members.includes(node.node)) {
      const start = async (waitMs: number): Promise<void> => {
        await node.reconfigure?.();
        await node.start(waitMs, signal);
      };
      if (around === undefined) await start(membership === undefined ? readyTimeoutMs : doNotWait);
      else await around(() => start(doNotWait));
      if (membership !== undefined) {
        await waitOnClock(clock, () => node.isHealthy(), { timeoutMs: mixedReadyMs, everyMs: 200, signal });
        if ((await node.life()) === null) await node.ready(readyTimeoutMs, signal); // it says why the node has ended
        membership.present.add(node.node);
      } else if (around !== undefined) await node.ready(readyTimeoutMs, signal);
    } else membership?.present.delete(node.node);
    this.#settings.set(node, quorums);
  }

  /** Waits for the nodes that their restarts have not waited for. */
  async #settle(signal: AbortSignal): Promise<void> {
    const { membership, readyTimeoutMs } = this.#parts;
    if (membership !== undefined) await Promise.all(this.#present.map((node) => node.ready(readyTimeoutMs, signal)));
  }

  /**
   * One of its voters then gets the `next` quorums, and is the only node that can tell the others what was chosen meanwhile. False: its
   * quorum needs all nodes.
   */
  async #cutOff(leader: RollingNode, next: QuorumSystem, signal: AbortSignal): Promise<boolean> {
    const quorums = this.#settings.get(leader) ?? this.fault.from;
    const voters = this.#voters(quorums, leader);
    const sides = this.#sides(({ node }) => voters.includes(node));
    if (sides === null) return false;
    const { clock } = this.#parts;
    const staying = this.#named(next).nodes.filter((node) => node !== leader.node && voters.includes(node));
    const witness = this.#without(next).find((node) => staying.includes(node.node) && this.#present.includes(node));
    const later = this.#sides((node) => node !== witness && voters.includes(node.node));
    await this.#cuts.split(sides, signal, async () => {
      await clock.sleep(cutMs, signal);
      if (witness !== undefined && later !== null) await this.#end(witness, signal);
    });
    if (witness !== undefined && later !== null)
      await this.#start(witness, next, signal, (start) =>
        this.#cuts.split(later, signal, () => start().then(() => clock.sleep(2 * cutMs, signal))),
      );
    const role = this.fault.isLeaderless === true ? 'proposed' : 'led';
    this.#evidence.push(`${leader.node} ${role} with ${systemText(quorums)} when ${sides[0].join(', ')} were cut off`);
    return true;
  }

  /** A node that has not been stopped yet must no longer count. So it gets all members that the next leader can do without. */
  async #cutWithLeaving(members: NamedQuorums, leader: RollingNode | null, signal: AbortSignal): Promise<void> {
    const spared = [...new Set([leader?.node ?? [], members.nodes].flat())];
    const electors = members.smallest('leader-change', members.nodes, spared);
    const sides = this.#sides(({ node }) => !electors.includes(node));
    if (sides === null) return;
    await this.#cuts.split(sides, signal, () => this.#parts.clock.sleep(rivalsMs, signal));
    this.#evidence.push(`${sides[0].join(', ')} were cut off while the nodes that leave still ran`);
  }

  /** Cuts the changed nodes off from the others. False: all have the same setting. `areRivals`: each side can elect a leader. */
  async #split(next: QuorumSystem, areRivals: boolean, signal: AbortSignal): Promise<boolean> {
    const { clock } = this.#parts;
    const sides = this.#sides((node) => this.#settings.get(node) === next);
    if (sides === null) return false;
    const leader = areRivals ? await leaderAmong(this.#present, clock, signal) : null;
    await this.#cuts.split(sides, signal, async () => {
      // Without their leader, both sides vote on the same round.
      if (leader !== null) await this.#restart(leader, this.#settings.get(leader) ?? next, signal);
      await clock.sleep(areRivals ? rivalsMs : cutMs, signal);
    });
    if (areRivals) await clock.sleep(cutMs, signal); // two leaders may need each other's followers to do harm
    this.#evidence.push(
      `${sides[0].join(', ')} had ${systemText(next)} when they were cut off from ${sides[1].join(', ')}`,
    );
    return true;
  }

  /** Null: one side is empty. */
  #sides(isInFirst: (node: RollingNode) => boolean): readonly [readonly string[], readonly string[]] | null {
    const [first = [], second = []] = [true, false].map((side) =>
      this.#present.filter((node) => isInFirst(node) === side).map(({ node }) => node),
    );
    return first.length === 0 || second.length === 0 ? null : [first, second];
  }

  /** A smallest classic quorum around `leader`. Nodes with other quorums are left out first, so that one of them can be elected. */
  #voters(quorums: QuorumSystem, leader: RollingNode | null): readonly string[] {
    const named = this.#named(quorums);
    const spared = [...new Set([...this.#without(quorums).map(({ node }) => node), ...named.nodes])];
    const others = spared.filter((node) => node !== leader?.node);
    return named.smallest('classic', named.nodes, others);
  }

  #named(quorums: QuorumSystem): NamedQuorums {
    const { nodes, membership } = this.#parts;
    const { to, procedure } = this.fault;
    const members = quorums === to ? procedure?.nodes : (procedure?.before ?? membership?.first);
    return quorumsOn(members ?? nodes.map(({ node }) => node), quorums);
  }

  /** Without a leader, any node that runs with these quorums decides with them. */
  #coordinator(quorums: QuorumSystem): RollingNode | null {
    return this.#present.find((node) => this.#settings.get(node) === quorums) ?? null;
  }

  get #present(): readonly RollingNode[] {
    return this.#parts.nodes.filter(({ node }) => this.#parts.membership?.present.has(node) !== false);
  }

  #without(quorums: QuorumSystem): readonly RollingNode[] {
    return this.#parts.nodes.filter((node) => this.#settings.get(node) !== quorums);
  }
}
