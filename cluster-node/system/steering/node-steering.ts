import { OperatingError } from '#foundation';
import type { HeldMessages, Steering } from '#interfaces';
import { type QuorumSystem, systemJson } from '#quorums';
import { postAdmin } from '../admin-client.ts';

export type NodeSteeringParts = Readonly<{
  nodes: readonly string[];
  gate: HeldMessages;
  /** The administration port of a node; null until the node has reported it. */
  adminPort: (node: string) => number | null;
}>;

const answerTimeoutMs = 5_000;

/** Steers real processes. The gate of their links controls their messages, and their administration ports control their rounds. */
export class NodeSteering implements Steering {
  readonly gate: HeldMessages;
  readonly #parts: NodeSteeringParts;

  constructor(parts: NodeSteeringParts) {
    this.gate = parts.gate;
    this.#parts = parts;
  }

  async beginRound(node: string, kind: 'classic' | 'fast'): Promise<void> {
    const status = await this.#post(node, { begin: kind });
    if (status === 200) return;
    const what = status === null ? `did not answer within ${answerTimeoutMs} ms` : `answered with status ${status}`;
    throw new OperatingError(
      'ROUND_NOT_BEGUN',
      `${node} was asked to begin a ${kind} round and ${what}. Start it with --rounds-by request --unsafe-quorums.`,
    );
  }

  async recover(node: string, instance: number): Promise<void> {
    await this.#post(node, { recover: instance });
  }

  async changeQuorums(node: string, quorums: QuorumSystem): Promise<void> {
    await this.#post(node, systemJson(quorums), '/quorums');
  }

  /** Ignores a node that has stopped, for example after an alarm. */
  async leaveToTimeouts(node: string): Promise<void> {
    await this.#post(node, { by: 'timeouts' });
  }

  async letGo(): Promise<void> {
    this.gate.open();
    await Promise.all(this.#parts.nodes.map((node) => this.leaveToTimeouts(node)));
  }

  /** The status of the response; null without one. */
  async #post(node: string, request: object, path = '/rounds'): Promise<number | null> {
    const port = this.#parts.adminPort(node);
    if (port === null) return null;
    const answer = await postAdmin({ host: '127.0.0.1', port }, path, request, answerTimeoutMs);
    return answer?.status ?? null;
  }
}
