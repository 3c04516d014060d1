import type { JournalRecord } from '#cluster-node';
import { InstanceWindow } from './instance-window.ts';

type Vote = Readonly<{ round: number; value: string }>;

const none: readonly Vote[] = [];

/** The records on the disk of one node that its messages depend on, tracked independently of the node. */
export class DurableMemory {
  readonly #began = new Set<number>();
  /** The highest promise for one instance alone. */
  readonly #raised = new InstanceWindow<number>();
  readonly #votes = new InstanceWindow<Vote[]>();
  #promised = 0;
  #votedInstances = 0;
  #highestVoted = 0;
  #highestPromised = 0;
  #highestInstance = 0;
  #incarnation = 0;
  #recordedThrough = 0;
  /** The instances above `#recordedThrough` whose chosen value is on disk. */
  readonly #recorded = new Set<number>();

  /** The promise for all instances; 0: none. */
  get promised(): number {
    return this.#promised;
  }

  /** The highest round of any promise or vote. */
  get highestPromised(): number {
    return this.#highestPromised;
  }

  /** The highest round that the node has begun; 0: none. */
  get highestBegun(): number {
    return Math.max(0, ...this.#began);
  }

  /** The highest instance with a vote or a promise of its own. */
  get highestInstance(): number {
    return Math.max(this.#highestInstance, this.#highestVoted);
  }

  /** The number of the latest start. */
  get incarnation(): number {
    return this.#incarnation;
  }

  /** The number of instances in which the node has voted. */
  get votedInstances(): number {
    return this.#votedInstances;
  }

  /** The highest instance with a vote. */
  get highestVoted(): number {
    return this.#highestVoted;
  }

  /** The chosen value of every instance up to this one is on disk. */
  get recordedThrough(): number {
    return this.#recordedThrough;
  }

  hasBegun(round: number): boolean {
    return this.#began.has(round);
  }

  /** True for instances that have been forgotten. */
  isForgotten(instance: number): boolean {
    return this.#votes.isForgotten(instance);
  }

  /** The highest round that the node takes part in for this instance. */
  promisedIn(instance: number): number {
    const raised = this.#raised.get(instance) ?? 0;
    let highest = raised > this.#promised ? raised : this.#promised;
    for (const { round } of this.votesIn(instance)) if (round > highest) highest = round;
    return highest;
  }

  /** The votes in `instance`, in their order. */
  votesIn(instance: number): readonly Vote[] {
    return this.#votes.get(instance) ?? none;
  }

  add(record: JournalRecord): void {
    if (record.kind !== 'began' && 'round' in record && record.round > this.#highestPromised)
      this.#highestPromised = record.round;
    switch (record.kind) {
      case 'began':
        this.#began.add(record.round);
        return;
      case 'promise':
        this.#promised = Math.max(this.#promised, record.round);
        return;
      case 'promise-instance':
        return this.#raise(record.instance, record.round);
      case 'vote': {
        const { instance } = record;
        const votes = this.#votes.get(instance);
        if (instance > this.#highestVoted) this.#highestVoted = instance;
        if (votes !== undefined) {
          votes.push(record);
        } else {
          this.#votes.set(instance, [record]);
          if (!this.isForgotten(instance)) this.#votedInstances += 1;
        }
        return;
      }
      case 'chosen':
        if (record.instance === this.#recordedThrough + 1) this.#recordedThrough += 1;
        else this.#recorded.add(record.instance);
        while (this.#recorded.size > 0 && this.#recorded.delete(this.#recordedThrough + 1)) this.#recordedThrough += 1;
        return;
      case 'start':
        this.#incarnation = record.incarnation;
        return;
      case 'snapshot':
        this.#recordedThrough = Math.max(this.#recordedThrough, record.instance);
        return;
    }
  }

  forgetThrough(instance: number): void {
    this.#raised.forgetThrough(instance);
    this.#votes.forgetThrough(instance);
  }

  #raise(instance: number, round: number): void {
    if (instance > this.#highestInstance) this.#highestInstance = instance;
    if (round > (this.#raised.get(instance) ?? 0)) this.#raised.set(instance, round);
  }
}
