import { errorMessage, invariant, OperatingError } from '#foundation';
import type { Clock, Fault, System } from '#interfaces';
import { doNotWait, type FaultyNode } from './faulty-node.ts';

export type MemberChangeParts = Readonly<{
  fault: Extract<Fault, { kind: 'remove-member' | 'replace-member' }>;
  node: FaultyNode;
  /** Whether it is no member yet (default: false). */
  isNew?: boolean;
  /** All nodes of the cluster. */
  all: readonly FaultyNode[];
  members: NonNullable<System['members']>;
  clock: Clock;
  readyTimeoutMs: number;
}>;

const againAfterMs = 500;
const lookEveryMs = 200;
/** A removal that has failed only after this time may still be under way, for up to `lateMs`. */
const slowMs = 1000;
const lateMs = 10_000;
const lateFactor = 1.5;

/**
 * The way of one node out of the cluster and back in, in short steps that can be repeated. Its data is erased only after the cluster has
 * confirmed the removal, because a member that forgets its votes breaks every protocol. Until it has joined, the node may exit.
 */
export class MemberChange {
  /** `member`: also if a removal had no known outcome. `added` includes the start. */
  stage: 'member' | 'removed' | 'erased' | 'added' | 'joined' = 'member';
  /** Why the next stage has not been reached. */
  obstacle = 'no member has answered';
  /** The member that has confirmed the first removal; null: none has. */
  removedBy: string | null = null;
  readonly node: FaultyNode;
  readonly #parts: MemberChangeParts;
  #attempts = 0;
  /** The latest refusal of each node. */
  readonly #refusals = new Map<string, string>();
  /** 0: no removal can be under way. */
  #doubtUntilNs = 0;
  #addedNs = 0;
  #isAbsent: boolean;
  /** Whether the new member has served clients, so that it may lead by now. */
  #hasServed = false;

  constructor(parts: MemberChangeParts) {
    this.node = parts.node;
    this.#parts = parts;
    this.#isAbsent = parts.isNew === true;
    if (this.#isAbsent) this.stage = 'removed';
  }

  /** Whether a late removal may have undone the finished change. */
  get isInDoubt(): boolean {
    return this.stage === 'joined' && this.mayBeUndone;
  }

  /** Whether a late removal may still undo the change, or have undone it. */
  get mayBeUndone(): boolean {
    return this.#doubtUntilNs > 0;
  }

  /** Makes one attempt to reach the next stage. @throws Error if the node cannot be killed, erased or started */
  async step(): Promise<void> {
    if (this.stage === 'member') await this.#remove();
    else if (this.stage === 'removed') await this.#erase();
    else if (this.stage === 'erased') await this.#add();
    else if (this.stage === 'added') await this.#look();
  }

  /** Starts a node whose removal was never confirmed, because the others may need it. */
  async giveUp(): Promise<void> {
    if (this.removedBy === null) await this.node.start(0, new AbortController().signal);
  }

  /** Ends a removed node that does not come back. */
  async retire(): Promise<void> {
    await this.#kill();
    this.#isAbsent = true;
    this.node.expectEnd?.(this.#parts.fault, false);
  }

  /** Call it when all faults have ended, because one of them may have held a removal for longer than expected. @throws Error if no member confirms it */
  async addAgain(patienceMs: number): Promise<void> {
    const { clock } = this.#parts;
    const endNs = clock.nowNs() + patienceMs * 1e6;
    await clock.sleep(slowMs);
    while ((await this.#ask('add')) === null)
      if (clock.nowNs() > endNs)
        throw new OperatingError('NODE_NOT_READY', `${this.node.node} may no longer be a member: ${this.obstacle}`);
  }

  async #remove(): Promise<void> {
    const { fault, node } = this.#parts;
    node.expectEnd?.(fault, true);
    if (fault.variant === 'dead') await this.#kill();
    const by = await this.#ask('remove');
    if (by === null) return;
    this.removedBy ??= by;
    this.stage = 'removed';
  }

  async #erase(): Promise<void> {
    const { fault, node, members } = this.#parts;
    if (this.#isAbsent) node.expectEnd?.(fault, true);
    this.#isAbsent = false;
    this.#hasServed = false;
    await this.#kill();
    members.assignJoin(node.node);
    await node.erase?.();
    this.stage = 'erased';
  }

  async #add(): Promise<void> {
    const start = (): Promise<void> => this.node.start(0, new AbortController().signal, 'join');
    if (this.#parts.members.startsFirst(this.node.node)) await start();
    this.#addedNs = this.#parts.clock.nowNs();
    if ((await this.#ask('add')) === null) return;
    await start();
    this.stage = 'added';
  }

  /** A new member may exit if it reaches no peer, or if a late request removes it. Then it is replaced again. If it stays, it is added again. */
  async #look(): Promise<void> {
    const { fault, node, clock } = this.#parts;
    await clock.sleep(lookEveryMs);
    if ((await node.life()) === null) {
      [this.stage, this.obstacle] = ['member', 'the new member has exited'];
      return clock.sleep(againAfterMs);
    }
    this.obstacle = 'the new member serves no clients';
    if (clock.nowNs() < this.#doubtUntilNs || !(await node.isHealthy())) return;
    this.#hasServed = true;
    if (this.#addedNs < this.#doubtUntilNs) return void (this.stage = 'erased');
    node.expectEnd?.(fault, false);
    this.stage = 'joined';
  }

  /**
   * Asks the next node of the role, and pauses after each round. Returns its name; null: it has not confirmed the change. A member that runs is the last
   * one to be asked for its own removal, or to add itself again, because it may be the leader.
   */
  async #ask(name: 'remove' | 'add'): Promise<string | null> {
    const { fault, node, all, clock } = this.#parts;
    const asksItself = name === 'remove' ? fault.variant === 'alive' : this.#hasServed;
    const round = [
      ...all.filter((other) => other !== node && other.role?.name === node.role?.name),
      ...(asksItself ? [node] : []),
    ];
    const first = Math.max(
      0,
      round.findIndex((one) => one.node === fault.other),
    );
    const asked = round[(first + this.#attempts) % round.length];
    const startNs = clock.nowNs();
    invariant(asked?.act !== undefined, 'a change of members has other nodes that can perform it');
    try {
      await asked.act(name, this.#attempts, { member: node.node });
      this.#refusals.clear();
      return asked.node;
    } catch (error) {
      this.#refusals.set(asked.node, `at ${asked.node}: ${errorMessage(error)}`);
      // With its own refusal alone, the member would hide those of the others.
      this.obstacle = `"${name}" failed ${asksItself ? [...this.#refusals.values()].join('; ') : this.#refusals.get(asked.node)}`;
    }
    const tookMs = (clock.nowNs() - startNs) / 1e6;
    // The faults of a dense run are short, and so are the delays that they cause.
    const doubtMs = this.#parts.readyTimeoutMs === doNotWait ? Math.min(lateMs, lateFactor * tookMs) : lateMs;
    if (name === 'remove' && tookMs >= slowMs)
      this.#doubtUntilNs = Math.max(this.#doubtUntilNs, clock.nowNs() + doubtMs * 1e6);
    if (++this.#attempts % round.length === 0) await clock.sleep(againAfterMs);
    return null;
  }

  async #kill(): Promise<void> {
    const { node } = this;
    if ((await node.life()) !== null) await node.kill();
    if ((await node.life()) !== null) throw new Error(`${node.node} did not end, so it cannot be replaced`);
  }
}
