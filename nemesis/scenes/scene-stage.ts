import type { Cluster, MessageGate } from '#interfaces';
import type { AddFault } from '../fault-actions.ts';
import type { PlayedStep } from './scene.ts';
import type { SceneRequest } from './scene-policy.ts';

/** A request of a scene. Its outcome changes when the client gets its answer. */
export type SentRequest = Readonly<{ outcome: PlayedStep['outcome']; tookMs: number }>;

/** The clients while scenes are played. */
export interface SceneClients {
  /** Holds the usual operations back, and takes a fresh key. Null: the workload has no registers. */
  begin(): string | null;
  send(node: string, request: SceneRequest): SentRequest;
  /** The number of operations without an answer, also of earlier scenes and of the workload. */
  openCount(): number;
  /** Whether the answers for the key of this scene are not linearizable. */
  isViolated(): boolean;
  /** The usual operations go on. */
  end(): void;
}

export type SceneParts = Readonly<{
  cluster: Pick<Cluster, 'nodes' | 'clock' | 'status' | 'openPorts'>;
  addFault: AddFault;
  gate: MessageGate;
  clients: SceneClients;
  /** Whether the nodes are real (default: false). */
  isRealTime?: boolean;
  signal: AbortSignal;
}>;

/** Long enough for two simulated syncs. */
const hopMsMin = 5;
/** A real node may also have to wait for a processor. */
const realHopMsMin = 12;
/** An operation has at least so many hops: to the node, to an acceptor, and both ways back. */
const hopsPerOperation = 4;
const paceSamples = 16;
const startMsMax = 10_000;
/** Usual programs connect again within this time, and their requests wait longer. */
const reconnectMs = 220;

/** What all steps of scenes need: the cluster, its pace, waits and restarts. */
export class SceneStage {
  readonly cluster: SceneParts['cluster'];
  readonly addFault: AddFault;
  readonly gate: MessageGate;
  readonly clients: SceneClients;
  readonly signal: AbortSignal;
  /** The time in which a node handles a message. */
  hopMs: number;
  readonly #hopMsMin: number;
  readonly #answerTimesMs: number[] = [];

  constructor({ cluster, addFault, gate, clients, signal, isRealTime = false }: SceneParts) {
    this.#hopMsMin = isRealTime ? realHopMsMin : hopMsMin;
    this.hopMs = this.#hopMsMin;
    this.addFault = addFault;
    [this.cluster, this.gate, this.clients, this.signal] = [cluster, gate, clients, signal];
  }

  get nowMs(): number {
    return this.cluster.clock.nowNs() / 1e6;
  }

  /** Learns the pace of the nodes from an operation whose messages were not held. */
  noteAnswerTime(ms: number): void {
    if (this.#answerTimesMs.push(ms) > paceSamples) this.#answerTimesMs.shift();
    const sorted = this.#answerTimesMs.toSorted((one, other) => one - other);
    this.hopMs = Math.max(this.#hopMsMin, Math.ceil((sorted[sorted.length >> 2] ?? 0) / hopsPerOperation));
  }

  sleep(ms: number): Promise<void> {
    return this.cluster.clock.sleep(Math.ceil(ms), this.signal);
  }

  /** Whether the condition came true in time. It is asked less and less often, because each look costs CPU time. */
  async until(
    isTrue: () => boolean | Promise<boolean>,
    limitMs: number,
    everyMs: number = 2 * this.hopMs,
  ): Promise<boolean> {
    const startMs = this.nowMs;
    while (!(await isTrue())) {
      const waitedMs = this.nowMs - startMs;
      if (waitedMs >= limitMs) return false;
      await this.sleep(Math.max(everyMs, Math.min(waitedMs / 2, 10 * this.hopMs)));
    }
    return true;
  }

  async leads(node: string): Promise<boolean> {
    return (await this.cluster.status(node, 20 * this.hopMs))?.leads === true;
  }

  /** Ends the nodes, and waits until they listen again. They may need a quorum to be ready. Returns whether the fault took effect. */
  async restart(kind: 'kill' | 'power', nodes: readonly string[]): Promise<boolean> {
    const { cluster, gate, signal } = this;
    const portCount = async (): Promise<number> =>
      (await Promise.all(nodes.map(async (node) => (await cluster.openPorts?.(node)) ?? []))).flat().length;
    const portsBefore = await portCount();
    const active = await this.addFault({ kind, nodes }, { mayOverlap: true });
    const { effective, isIdle = false } = await active.probe(signal);
    for (const node of nodes) gate.disconnect(node);
    await active.heal(signal);
    await this.until(async () => (await portCount()) >= portsBefore, startMsMax);
    await this.sleep(gate.waiting([]).hasConnections ? reconnectMs : this.hopMs);
    return effective && !isIdle;
  }
}
