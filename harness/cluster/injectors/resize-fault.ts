import { invariant } from '#foundation';
import type { Membership, ProbeResult, QuorumsFault } from '#interfaces';
import { becomesHealthy } from './becomes-healthy.ts';
import type { PreparedFault } from './begun-faults.ts';
import { ChangeCuts, cutMs } from './change-cuts.ts';
import { leaderAmong } from './leader-among.ts';
import { MemberChange, type MemberChangeParts } from './member-change.ts';
import { finalPatienceMs } from './member-fault.ts';
import type { RollingChangeParts, RollingNode } from './rolling-change-fault.ts';

/** `patienceMs`: the time for each stage of the member. */
export type ResizeParts = RollingChangeParts &
  Pick<MemberChangeParts, 'members'> &
  Readonly<{ membership: Membership; patienceMs: number }>;

/** A cluster may refuse changes for some seconds after an election. */
const removalCutMs = 10_000;

/**
 * Changes the quorums by adding or removing one member; healing does the opposite. The leader is cut off while a new member starts. A member
 * that leaves is cut off during its removal, and then comes back without knowing of it.
 */
export class ResizeFault implements PreparedFault {
  readonly fault: QuorumsFault;
  readonly #parts: ResizeParts;
  readonly #cuts: ChangeCuts;
  readonly #change: MemberChange;
  /** The nodes that stay. */
  readonly #others: readonly RollingNode[];
  readonly #grows: boolean;
  readonly #evidence: string[] = [];
  #state: 'first' | 'changing' | 'changed' = 'first';

  constructor(parts: ResizeParts) {
    const { fault, nodes, membership } = parts;
    const node = nodes.find((one) => one.node === fault.procedure?.member);
    invariant(node !== undefined, 'the plan has checked that one member joins or leaves');
    this.fault = fault;
    this.#parts = parts;
    this.#cuts = new ChangeCuts(parts);
    this.#others = nodes.filter((one) => one !== node);
    this.#grows = !(fault.procedure?.before ?? membership.first).includes(node.node);
    const removal = { kind: 'remove-member', variant: 'alive', nodes: [node.node] } as const;
    this.#change = new MemberChange({ ...parts, fault: removal, node, all: nodes, isNew: this.#grows });
  }

  async begin(signal: AbortSignal): Promise<void> {
    this.#assign('to');
    await (this.#grows ? this.#addUnderFaults(signal) : this.#removeUnderFaults(signal));
    await this.#settle('changed', signal);
  }

  async heal(signal: AbortSignal): Promise<void> {
    this.#assign('from');
    await (this.#grows ? this.#removeUnderFaults(signal) : this.#addUnderFaults(signal));
    await this.#settle('first', signal);
  }

  async healForGood(signal: AbortSignal): Promise<void> {
    this.#assign('from');
    if (this.#grows) this.#change.stage = 'member'; // an addition without an answer may have taken effect
    await this.#reach(this.#grows ? 'removed' : 'joined', signal, finalPatienceMs);
    if (this.#grows) await this.#end();
    await this.#settle('first', signal);
  }

  async probe(): Promise<ProbeResult> {
    const nodes = this.#present;
    const areReady = await Promise.all(nodes.map((node) => becomesHealthy(node, this.#parts.clock)));
    const unready = nodes.filter((_, place) => areReady[place] !== true).map(({ node }) => `${node} is not ready`);
    return {
      effective: this.#state === 'changed' && unready.length === 0,
      healed: this.#state === 'first' && unready.length === 0,
      ...(this.#state === 'first' && unready.length > 0 && { isUnready: true }),
      evidence: [...this.#evidence, ...unready].join('; '),
    };
  }

  async #addUnderFaults(signal: AbortSignal): Promise<void> {
    const { nodes, clock } = this.#parts;
    await this.#reach('added', signal);
    const leader = await leaderAmong(this.#others, clock, signal);
    const victim = leader ?? this.#others.at(-1);
    const sides = [true, false].map((isCut) =>
      nodes.filter((one) => (one === victim) === isCut).map(({ node }) => node),
    );
    await this.#cuts.split(sides, signal);
    if (this.fault.during !== null) await this.#cuts.disturb(this.fault.during, signal);
    await this.#reach('joined', signal);
    const cut = `${leader === null ? '' : 'the leader '}${victim?.node}`;
    this.#evidence.push(`${this.#change.node.node} was added, and ${cut} was cut off while it started`);
  }

  async #removeUnderFaults(signal: AbortSignal): Promise<void> {
    const { clock } = this.#parts;
    const change = this.#change;
    const { node } = change.node;
    change.stage = 'member';
    let when = 'while';
    await this.#cuts.split([[node], this.#others.map((one) => one.node)], signal, async () => {
      // The others may be no quorum without it.
      if (!(await this.#approach('removed', signal, removalCutMs))) when = 'after';
      await clock.sleep(cutMs, signal);
    });
    await this.#reach('removed', signal);
    await (this.fault.during === null ? clock.sleep(cutMs, signal) : this.#cuts.disturb(this.fault.during, signal));
    await this.#end();
    this.#evidence.push(`${node} was removed ${when} it was cut off`);
  }

  /** @throws Error if the member does not get there in time */
  async #reach(stage: MemberChange['stage'], signal: AbortSignal, timeoutMs = this.#parts.patienceMs): Promise<void> {
    const change = this.#change;
    if (!(await this.#approach(stage, signal, timeoutMs)))
      throw new Error(`the change of ${change.node.node} was not completed: ${change.obstacle}`);
    if (stage === 'joined') this.#parts.membership.present.add(change.node.node);
  }

  async #approach(stage: MemberChange['stage'], signal: AbortSignal, timeoutMs: number): Promise<boolean> {
    const { clock } = this.#parts;
    const endNs = clock.nowNs() + timeoutMs * 1e6;
    while (this.#change.stage !== stage && clock.nowNs() < endNs) {
      signal.throwIfAborted();
      await this.#change.step();
    }
    return this.#change.stage === stage;
  }

  async #end(): Promise<void> {
    this.#parts.membership.present.delete(this.#change.node.node);
    await this.#change.retire();
  }

  /** The nodes that stay get the new list at their next start, as an operator would edit their files. */
  #assign(setting: 'from' | 'to'): void {
    const { nodes, membership } = this.#parts;
    const { procedure } = this.fault;
    const members = setting === 'from' ? (procedure?.before ?? membership.first) : procedure?.nodes;
    this.#state = 'changing';
    for (const { node } of nodes) this.#parts.assign(node, this.fault[setting], members);
  }

  async #settle(state: 'first' | 'changed', signal: AbortSignal): Promise<void> {
    this.#state = state;
    await Promise.all(this.#present.map((node) => node.ready(this.#parts.readyTimeoutMs, signal)));
  }

  get #present(): readonly RollingNode[] {
    return this.#parts.nodes.filter(({ node }) => this.#parts.membership.present.has(node));
  }
}
