/**
 * The instances that may be executed when reads do not go through the log (`index`, `lease`): those that a leader is
 * certain to know. Otherwise a client could see a write that the leader does not know, and the next client, with a read
 * index from that leader, could miss it. `ReadIndex` has the proof.
 */
export class Vouching {
  readonly #vouched = new Set<number>();
  #through = 0;

  /** Records that a coordinator counted the decision of `instance` in its own round. */
  vouch(instance: number): void {
    if (instance > this.#through) this.#vouched.add(instance);
  }

  /** Records a read index: a confirmed leader has named `instance`, and this node already knew all decisions up to it. */
  vouchThrough(instance: number): void {
    this.#through = Math.max(this.#through, instance);
    for (const vouched of this.#vouched) if (vouched <= this.#through) this.#vouched.delete(vouched);
  }

  isVouched(instance: number): boolean {
    return instance <= this.#through || this.#vouched.has(instance);
  }

  /** Records that everything up to `instance` is executed. */
  executed(instance: number): void {
    this.#through = Math.max(this.#through, instance);
    this.#vouched.delete(instance);
  }
}
