import { errorMessage, invariant } from '#foundation';
import type { Fault, ProbeResult } from '#interfaces';
import type { PreparedFault } from './begun-faults.ts';
import type { FaultyNode } from './faulty-node.ts';
import type { NodeFaultParts } from './node-fault.ts';

type ActionFaultParts = NodeFaultParts<Extract<Fault, { kind: 'action' }>>;

const againAfterMs = 500;

/**
 * Tries an operator action on each node until it succeeds or is healed. `begin` does not wait for it, so that other faults can hit the node
 * meanwhile. Until it has succeeded on all nodes it is idle, and does not count.
 */
export class ActionFault implements PreparedFault {
  readonly fault: ActionFaultParts['fault'];
  readonly #parts: ActionFaultParts;
  /** Why the action has not succeeded on a node so far. */
  readonly #open = new Map<string, string>();
  readonly #over = new AbortController();
  #work: Promise<unknown> = Promise.resolve();

  constructor(parts: ActionFaultParts) {
    this.fault = parts.fault;
    this.#parts = parts;
  }

  async begin(): Promise<void> {
    this.#work = Promise.all(this.#parts.nodes.map((node) => this.#tryOn(node)));
  }

  async probe(): Promise<ProbeResult> {
    const { name, nodes } = this.fault;
    const isOver = this.#over.signal.aborted;
    const evidence = nodes.map((node) => {
      const reason = this.#open.get(node);
      return reason === undefined ? `${name} succeeded on ${node}` : `${name} did not succeed on ${node}: ${reason}`;
    });
    return {
      effective: !isOver,
      healed: isOver,
      evidence: evidence.join('; '),
      ...(this.#open.size > 0 && { isIdle: true }),
    };
  }

  untilDone(): Promise<unknown> {
    return this.#work;
  }

  /** Lets the last attempt end, because a script that is cut off may leave a node in a state that no operator would. */
  async heal(): Promise<void> {
    this.#over.abort();
    await this.#work;
  }

  async #tryOn(node: FaultyNode): Promise<void> {
    invariant(node.act !== undefined, 'a run with actions has nodes that can perform them');
    const { signal } = this.#over;
    this.#open.set(node.node, 'it has not answered');
    for (let number = 0; !signal.aborted; number += 1) {
      try {
        await node.act(this.fault.name, number, { other: this.fault.other });
        this.#open.delete(node.node);
        return;
      } catch (error) {
        this.#open.set(node.node, errorMessage(error));
      }
      await this.#parts.clock.sleep(againAfterMs, signal).catch(() => undefined);
    }
  }
}
