import type { Clock, Cluster, Completion, NodesInRoles, PlannedOp, Rng } from '#interfaces';
import { clientNodes } from '#nemesis';
import { accessOf, planAttempts } from '#workloads';
import { withoutPadding, withPadding } from './padded-values.ts';
import { ProcessClient } from './process-client.ts';

export type ClientsOptions = Readonly<{
  runId: string;
  cluster: Pick<Cluster, 'nodes' | 'roles' | 'connect' | 'membership'> & Readonly<{ clock: Clock }>;
  /** As in the plan. The clients then spread over the nodes that are members at the time (default: each keeps its node). */
  everyNode?: NodesInRoles | undefined;
  /** Decides which operations are sent more than once, and to which nodes. */
  rng: Rng;
  resendFraction: number;
  opTimeoutMs: number;
  /** Whether a process abandons its operations early (default: false). */
  isImpatient?: (process: number) => boolean;
  /** The time after which it does (default: 1000). */
  impatientMs?: number;
  /**
   * Whether a client fails over to the next node when its own refuses connections, as database drivers do (default: its
   * operations fail until the node is back).
   */
  findsOtherNodes?: boolean;
  /** The size of the values that the system gets for registers (default: numbers as they are). */
  valueBytes?: number;
  /** The client that performs the operations of a process (default: each process has its own). */
  clientOf?: (process: number) => number;
}>;

const impatientTimeoutMs = 1000;

/** The clients of a run, each created for its first operation and with a home node. */
export class Clients implements AsyncDisposable {
  /** The time at which the writes that begin now give up at the latest. */
  writeDeadlineNs: number = Number.POSITIVE_INFINITY;
  readonly #options: ClientsOptions;
  readonly #clients = new Map<number, ProcessClient>();
  /** The current node of each client that has failed over. */
  readonly #moved = new Map<number, string>();
  /** An open operation keeps its node when the members change. */
  readonly #sentTo = new WeakMap<object, string>();
  /** The nodes whose roles serve clients. Each operation needs them four times. */
  #serving: readonly string[] | undefined;

  constructor(options: ClientsOptions) {
    this.#options = options;
  }

  /** The node that receives `op`. */
  home(op: Pick<PlannedOp, 'process' | 'node'>): string {
    const nodes = this.#homes;
    const client = this.#clientOf(op.process);
    return op.node ?? this.#moved.get(client) ?? this.#sentTo.get(op) ?? nodes[client % nodes.length] ?? '';
  }

  /** Performs one operation of an idle process. An operation that names a node is sent once, to that node. */
  perform(op: PlannedOp): Promise<Completion> {
    if (this.#options.cluster.membership !== undefined) this.#sentTo.set(op, this.home(op));
    return this.#sendPadded(op);
  }

  get #homes(): readonly string[] {
    const { cluster, everyNode } = this.#options;
    this.#serving ??=
      everyNode === undefined ? clientNodes(cluster) : [...new Set([cluster, everyNode].flatMap(clientNodes))];
    return everyNode === undefined
      ? this.#serving
      : this.#serving.filter((node) => cluster.membership?.present.has(node));
  }

  #sendPadded(op: PlannedOp): Promise<Completion> {
    const { valueBytes } = this.#options;
    if (valueBytes === undefined || op.rules?.takesValueSize !== true) return this.#send(op);
    return this.#send(withPadding(op, valueBytes)).then((completion) => withoutPadding(completion, op));
  }

  #send(op: PlannedOp): Promise<Completion> {
    const { rng, resendFraction, opTimeoutMs, isImpatient, findsOtherNodes = false } = this.#options;
    const givesUp = op.node === undefined && isImpatient?.(op.process) === true;
    const usualMs = givesUp ? Math.min(opTimeoutMs, this.#options.impatientMs ?? impatientTimeoutMs) : opTimeoutMs;
    const timeoutMs = Math.min(usualMs, this.#leftMs(op));
    const home = this.home(op);
    const attempts =
      op.node === undefined
        ? planAttempts({ home, nodes: this.#homes, resendFraction, timeoutMs }, rng)
        : [{ node: home, afterMs: 0 }];
    const client = this.#client(this.#clientOf(op.process));
    if (!findsOtherNodes || op.node !== undefined) return client.perform(op, attempts, timeoutMs);
    const nextNode = (failed: string): string => this.#nodeInstead(op, failed);
    return client.perform(op, attempts, timeoutMs, nextNode).then((completion) => {
      if (completion.kind === 'rejected' && op.rules?.refusedBy === 'node') nextNode(home);
      return completion;
    });
  }

  #leftMs(op: PlannedOp): number {
    const { writeDeadlineNs: endNs } = this;
    if (endNs === Number.POSITIVE_INFINITY || !accessOf(op).writes) return Number.POSITIVE_INFINITY;
    return Math.max(1, Math.floor((endNs - this.#options.cluster.clock.nowNs()) / 1e6) - 1);
  }

  /** The new home of a client whose node `failed`: the next node, unless another of its operations has already found one. */
  #nodeInstead({ process }: PlannedOp, failed: string): string {
    const nodes = this.#homes;
    const home = this.home({ process });
    if (home !== failed) return home;
    const next = nodes[(nodes.indexOf(failed) + 1) % nodes.length] ?? '';
    this.#moved.set(this.#clientOf(process), next);
    return next;
  }

  /** Ends `process`, which is never used again, and its client unless that also serves other processes. */
  async retire(process: number): Promise<void> {
    if (this.#options.clientOf === undefined) await this.#close(process);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([...this.#clients.keys()].map((number) => this.#close(number)));
  }

  async #close(number: number): Promise<void> {
    const client = this.#clients.get(number);
    this.#clients.delete(number);
    await client?.[Symbol.asyncDispose]();
  }

  #clientOf(process: number): number {
    return this.#options.clientOf?.(process) ?? process;
  }

  #client(number: number): ProcessClient {
    const known = this.#clients.get(number);
    if (known !== undefined) return known;
    const { runId, cluster } = this.#options;
    const client = new ProcessClient({
      client: `${runId}/${number}`,
      connect: (node) => cluster.connect(node),
      clock: cluster.clock,
    });
    this.#clients.set(number, client);
    return client;
  }
}
