import { isDeepStrictEqual } from 'node:util';
import type { Clock, KnownQuorums, QuorumNode, QuorumSystem } from '#interfaces';

/** The quorums reported by the responding nodes. `latest`: the node with the latest quorums; `leader`: the one that leads with them. */
export type SeenQuorums = Readonly<{
  nodes: readonly QuorumNode[];
  latest: KnownQuorums | null;
  leader: Seen | null;
}>;

type Seen = Readonly<{ node: QuorumNode; known: KnownQuorums }>;

const statusTimeoutMs = 500;
const requestTimeoutMs = 2_000;
const lookAgainMs = 50;
/** How long the background change continues after the last request. */
const patienceMs = 30_000;

/**
 * Changes the quorums of a running cluster in the background, for as long as that takes: a change waits until enough nodes
 * are up and connected. Only the latest request counts.
 */
export class QuorumChanger {
  readonly #nodes: readonly QuorumNode[];
  readonly #clock: Clock;
  #wanted: QuorumSystem | null = null;
  #endNs = 0;
  #isWorking = false;
  #isStopped = false;
  /** A request without an outcome may still take effect until the number of quorum changes reaches this value. */
  #openNumber = 0;
  #turn = 0;

  constructor(nodes: readonly QuorumNode[], clock: Clock) {
    this.#nodes = nodes;
    this.#clock = clock;
  }

  /** Begins to change the quorums to `wanted`, and returns immediately. */
  begin(wanted: QuorumSystem): void {
    this.#wanted = wanted;
    this.#endNs = this.#clock.nowNs() + patienceMs * 1e6;
    this.#isStopped = false;
    if (this.#isWorking) return;
    this.#isWorking = true;
    void this.#work();
  }

  /** Like `begin` and `isDone`, but no node is contacted afterwards, because the cluster may be closed next. */
  async finish(wanted: QuorumSystem, timeoutMs: number, signal: AbortSignal): Promise<boolean> {
    this.begin(wanted);
    try {
      return await this.isDone(timeoutMs, signal);
    } finally {
      this.#isStopped = true;
    }
  }

  /** Waits until a node leads with the wanted quorums and the change is complete; false: not within `timeoutMs`. */
  async isDone(timeoutMs: number, signal: AbortSignal): Promise<boolean> {
    const untilNs = this.#clock.nowNs() + timeoutMs * 1e6;
    for (;;) {
      if (this.#areWanted(await this.look())) return true;
      if (this.#clock.nowNs() >= untilNs) return false;
      await this.#clock.sleep(lookAgainMs, signal);
    }
  }

  async look(): Promise<SeenQuorums> {
    const seen = await this.#askAll();
    const number = Math.max(...seen.map(({ known }) => known.number));
    return {
      nodes: seen.map(({ node }) => node),
      latest: seen.find(({ known }) => known.number === number)?.known ?? null,
      leader: seen.find(({ known }) => known.leads && known.numberInUse === number) ?? null,
    };
  }

  async #work(): Promise<void> {
    for (;;) {
      const seen = this.#isStopped ? null : await this.look();
      // no await between the last check and the return, because `begin` relies on `#isWorking`
      if (seen === null || this.#isStopped || this.#areWanted(seen) || this.#clock.nowNs() >= this.#endNs) {
        this.#isWorking = false;
        return;
      }
      const isUnderWay = seen.latest === null || !seen.latest.isSettled || this.#isWanted(seen.latest);
      if (isUnderWay) await this.#clock.sleep(lookAgainMs);
      else await this.#ask(seen);
    }
  }

  /** Tries the nodes in sequence, because some of them may be cut off. */
  async #ask({ nodes, latest }: SeenQuorums): Promise<void> {
    const node = nodes[this.#turn % nodes.length];
    this.#turn += 1;
    if (this.#wanted === null || node === undefined) return;
    const { kind } = await node.change(this.#wanted, requestTimeoutMs);
    if (kind === 'unknown') {
      const numbers = this.#isStopped ? [latest?.number ?? 0] : (await this.#askAll()).map(({ known }) => known.number);
      this.#openNumber = Math.max(this.#openNumber, ...numbers.map((number) => number + 1));
    }
    await this.#clock.sleep(lookAgainMs);
  }

  async #askAll(): Promise<readonly Seen[]> {
    const answers = await Promise.all(
      this.#nodes.map(async (node) => ({ node, known: await node.known(statusTimeoutMs) })),
    );
    return answers.flatMap(({ node, known }) => (known === null ? [] : [{ node, known }]));
  }

  #areWanted({ latest, leader }: SeenQuorums): boolean {
    return latest !== null && leader !== null && latest.isSettled && this.#isWanted(latest);
  }

  #isWanted({ system, number }: KnownQuorums): boolean {
    return number >= this.#openNumber && isDeepStrictEqual(system, this.#wanted);
  }
}
