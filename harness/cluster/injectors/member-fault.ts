import { OperatingError } from '#foundation';
import type { ProbeResult } from '#interfaces';
import type { PreparedFault } from './begun-faults.ts';
import { doNotWait } from './faulty-node.ts';
import { MemberChange, type MemberChangeParts } from './member-change.ts';
import type { NodeFaultParts } from './node-fault.ts';
import { waitOnClock } from './wait-on-clock.ts';

/** `begun`: the changes of all faults of the cluster. `patienceMs`: the time for one change, in a heal. */
export type MemberFaultParts = NodeFaultParts<MemberChangeParts['fault']> &
  Pick<MemberChangeParts, 'all' | 'members'> &
  Readonly<{ begun: MemberChange[]; patienceMs: number }>;

/** How long a window waits for each change. After that it goes on in the background, because other faults may have to end first. */
const windowPatienceMs = 10_000;
export const finalPatienceMs = 15_000;

/**
 * Removes a member, or replaces members one by one. The proof is the confirmation of another member; without one, it is idle. A request
 * without an answer may have taken effect, so a heal never turns back: it ends when the node is ready as a new member.
 */
export class MemberFault implements PreparedFault {
  readonly fault: MemberFaultParts['fault'];
  readonly #parts: MemberFaultParts;
  readonly #changes: MemberChange[] = [];
  #work: Promise<void> = Promise.resolve();
  #isHealing = false;

  constructor(parts: MemberFaultParts) {
    this.fault = parts.fault;
    this.#parts = parts;
  }

  async begin(signal: AbortSignal): Promise<void> {
    const { begun, nodes, clock, readyTimeoutMs } = this.#parts;
    const open = begun.find(({ stage }) => stage !== 'joined');
    if (open !== undefined) throw new Error(`the change of ${open.node.node} is incomplete, so no other member leaves`);
    let isOver = false;
    this.#work = this.#change().finally(() => (isOver = true));
    this.#work.catch(() => undefined); // healing reports it
    if (readyTimeoutMs !== doNotWait)
      await waitOnClock(clock, () => isOver, { timeoutMs: windowPatienceMs * nodes.length, signal });
  }

  async probe(): Promise<ProbeResult> {
    const evidence = this.#changes.map((change) => this.#textOf(change)).join('; ');
    if (this.#isHealing) {
      const healed = this.#changes.every(({ stage }) => stage === 'joined');
      return { effective: false, healed, evidence, ...((await this.#onlyHasToCatchUp()) && { isUnready: true }) };
    }
    const isIdle = this.#changes.every(({ removedBy }) => removedBy === null);
    return { effective: true, healed: false, evidence, ...(isIdle && { isIdle }) };
  }

  /** A member that is only removed stays away until the heal. */
  untilDone(): Promise<unknown> {
    return this.fault.kind === 'replace-member' ? this.#work.catch(() => undefined) : new Promise(() => undefined);
  }

  heal(signal: AbortSignal): Promise<void> {
    return this.#complete(this.#parts.patienceMs, signal);
  }

  healForGood(signal: AbortSignal): Promise<void> {
    return this.#complete(finalPatienceMs, signal);
  }

  async #change(): Promise<void> {
    const goal = this.fault.kind === 'remove-member' ? 'removed' : 'joined';
    for (const node of this.#parts.nodes) {
      if (this.#isHealing) return;
      const change = new MemberChange({ ...this.#parts, node });
      this.#changes.push(change);
      this.#parts.begun.push(change);
      while (change.stage !== goal && !this.#isHealing) await change.step();
    }
  }

  async #complete(patienceMs: number, signal: AbortSignal): Promise<void> {
    const { clock } = this.#parts;
    this.#isHealing = true;
    await this.#work;
    const change = this.#changes.at(-1);
    const endNs = clock.nowNs() + patienceMs * 1e6;
    while (change !== undefined && change.stage !== 'joined') {
      signal.throwIfAborted();
      if (clock.nowNs() < endNs) await change.step();
      else {
        await change.giveUp();
        const text = `the change of ${change.node.node} was not completed: ${change.obstacle}`;
        throw (await this.#onlyHasToCatchUp()) ? new OperatingError('NODE_NOT_READY', text) : new Error(text);
      }
    }
  }

  /**
   * Whether the new member was added and runs, so that the rest is up to the system. It is not if a late removal may have taken a member out
   * again, or if a node has met an error and still needs its restart.
   */
  async #onlyHasToCatchUp(): Promise<boolean> {
    const { begun, all } = this.#parts;
    const change = this.#changes.at(-1);
    const needsHelp = begun.some((one) => one.mayBeUndone) || all.some(({ upkeep }) => upkeep?.needsRenewal === true);
    return change?.stage === 'added' && !needsHelp && (await change.node.life()) !== null;
  }

  #textOf({ node: { node }, stage, removedBy, obstacle }: MemberChange): string {
    if (stage === 'joined') return `${removedBy} confirmed the removal of ${node}, which is ready as a new member`;
    if (this.#isHealing) return `${node} has not joined`;
    return removedBy === null
      ? `${node} was not removed: ${obstacle}`
      : `${removedBy} confirmed the removal of ${node}`;
  }
}
