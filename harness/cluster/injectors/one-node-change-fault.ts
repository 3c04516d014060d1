import type { Clock, ProbeResult, QuorumSystem, QuorumsFault, System } from '#interfaces';
import type { PreparedFault } from './begun-faults.ts';
import { doNotWait, type FaultyNode } from './faulty-node.ts';
import { waitOnClock } from './wait-on-clock.ts';

/** `members`: the nodes of the new quorums. */
export type OneNodeChangeParts = Readonly<{
  fault: QuorumsFault;
  node: FaultyNode;
  members: readonly string[];
  assign: NonNullable<System['assignQuorums']>;
  clock: Clock;
}>;

/** A node may stay unready until more nodes have its setting. */
const readyMsMax = 10_000;

/** Restarts one node with other quorums; healing restarts it with the first ones. */
export class OneNodeChangeFault implements PreparedFault {
  readonly fault: QuorumsFault;
  readonly #parts: OneNodeChangeParts;
  /** Null: it was killed and has not started yet. */
  #quorums: QuorumSystem | null;

  constructor(parts: OneNodeChangeParts) {
    [this.fault, this.#parts, this.#quorums] = [parts.fault, parts, parts.fault.from];
  }

  begin(signal: AbortSignal): Promise<void> {
    return this.#restart(this.fault.to, this.#parts.members, signal);
  }

  heal(signal: AbortSignal): Promise<void> {
    return this.#restart(this.fault.from, undefined, signal);
  }

  async probe(): Promise<ProbeResult> {
    const { from, to, text } = this.fault;
    const effective = this.#quorums === to;
    const evidence = `${this.#parts.node.node} ${effective ? 'was restarted' : 'does not run'} with ${text}`;
    return { effective, healed: this.#quorums === from, evidence };
  }

  async #restart(quorums: QuorumSystem, members: readonly string[] | undefined, signal: AbortSignal): Promise<void> {
    const { node, assign, clock } = this.#parts;
    this.#quorums = null;
    await node.kill();
    if ((await node.life()) !== null) throw new Error(`${node.node} did not end, so it cannot get other quorums`);
    assign(node.node, quorums, members);
    await node.reconfigure?.();
    await node.start(doNotWait, signal);
    await waitOnClock(clock, () => node.isHealthy(), { timeoutMs: readyMsMax, everyMs: 100, signal });
    this.#quorums = quorums;
  }
}
