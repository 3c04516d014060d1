import type { Answer, PlainCluster } from './plain-cluster.ts';
import type { Definition } from './rollout-stores.ts';

const [key, value] = ['/kv/witness', '7'];
/** A node answers within 1.5 s. So on a busy machine a request may fail although it has its quorum. */
const triesMax = 3;

/** Takes the steps of a runbook on a cluster, and keeps track of one write. */
export class Operator {
  /** A read has missed the write after it was acknowledged. */
  hasSeenLoss = false;
  #isAcknowledged = false;
  readonly cluster: PlainCluster;
  readonly #definition: Definition;

  constructor(cluster: PlainCluster, definition: Definition) {
    this.cluster = cluster;
    this.#definition = definition;
  }

  /** Starts all nodes that do not run. */
  async start(quorums: string): Promise<void> {
    for (const node of membersOf(quorums))
      if (!this.cluster.nodes.includes(node)) await this.cluster.start(node, quorums);
  }

  /** A whole step, as `quorum check` prints it. */
  async step(quorums: string): Promise<void> {
    await this.roll(quorums);
    await this.finish(quorums);
  }

  /** Starts the new members, and restarts the others one by one. Each has to serve before the next. */
  async roll(quorums: string, from = 1): Promise<void> {
    const old = membersOf(quorums).filter((node) => node >= from && this.cluster.nodes.includes(node));
    await this.start(quorums);
    for (const node of old) {
      await this.cluster.start(node, quorums);
      await this.awaitService([node]);
    }
  }

  /** Stops the removed members. Then the nodes catch up, or without `catchesUp` the key is both read and written again at `node`. */
  async finish(quorums: string, node = 1): Promise<void> {
    for (const one of this.cluster.nodes) if (!membersOf(quorums).includes(one)) await this.cluster.stop(one);
    if (this.#definition !== 'registers') return this.awaitService(this.cluster.nodes);
    const found = await this.read(node);
    const isRewritten = found?.status === 404 || (found && (await this.#insist(node, key, found.body)));
    if (!isRewritten) throw new Error(`n${node} cannot copy the key`);
  }

  /** In the store with a log, a node that answers a read has all earlier entries. */
  async awaitService(nodes: readonly number[]): Promise<void> {
    for (const node of nodes) if (!(await this.serves(node))) throw new Error(`n${node} does not serve`);
  }

  async serves(node: number): Promise<boolean> {
    if (this.#definition === 'log' && !(await this.#hasLeader())) await this.elect(this.cluster.nodes);
    return (await this.#insist(node, '/kv/other')) !== null;
  }

  /** Lets the election timers of these nodes expire one after the other, until one of them wins. */
  async elect(candidates: readonly number[]): Promise<void> {
    for (const node of candidates) if (await this.#insist(node, '/campaign')) return;
  }

  /** Cuts these nodes off from the others. Without any, it heals the network. */
  cutOff(...nodes: readonly number[]): void {
    this.cluster.network = (from, to) => nodes.includes(from) === nodes.includes(to);
  }

  /** It may fail: a correct store has to refuse some of the writes of the witnesses. */
  async write(node: number): Promise<void> {
    if (await this.#insist(node, key, value)) this.#isAcknowledged = true;
  }

  /** Null: the node has no quorum. */
  async read(node: number): Promise<Answer | null> {
    const answer = await this.#insist(node, key);
    if (answer !== null && this.#isAcknowledged && answer.body !== value) this.hasSeenLoss = true;
    return answer;
  }

  async #hasLeader(): Promise<boolean> {
    const answers = await Promise.all(this.cluster.nodes.map((node) => this.cluster.ask(node, '/status')));
    return answers.some(({ body }) => body.includes('true'));
  }

  async #insist(node: number, path: string, body?: string): Promise<Answer | null> {
    for (let tries = 0; tries < triesMax; tries += 1) {
      const answer = await this.cluster.ask(node, path, body);
      if (answer.status === 200 || answer.status === 404) return answer;
    }
    return null;
  }
}

function membersOf(quorums: string): readonly number[] {
  return Array.from({ length: Number.parseInt(quorums, 10) }, (_, index) => index + 1);
}
