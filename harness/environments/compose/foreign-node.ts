import { mkdir, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { hiddenSecrets, OperatingError, type Secrets, UsageError, waitUntil } from '#foundation';
import type { NodeAddress, System } from '#ports';
import { type AskedEnd, isAskedEnd } from '../asked-end.ts';
import { NodeClocks, type StatedNode } from '../clock/index.ts';
import { containerLife, exitStatusText } from '../docker/container-life.ts';
import { containerOutput } from '../docker/container-output.ts';
import { unlessRefused } from '../docker/engine.ts';
import { runInContainer } from '../docker/run-in-container.ts';
import type { FaultyNode, NodeLife } from '../faults/faulty-node.ts';
import { logTail } from '../log-file.ts';
import type { NodeFiles } from '../node-files.ts';
import type { NodeNetwork } from './node-network.ts';

export type ForeignNodeParts = Readonly<{
  network: NodeNetwork;
  system: System;
  files: NodeFiles;
  /** Unix time. Earlier output of the container is left out of its log. */
  runBeganAtSeconds: number;
  /** Reapplies the rules of all nodes, because this node's address may have changed. */
  renewRules(): Promise<void>;
  /** Called when the node exits unexpectedly. */
  onUnexpectedExit(end: Readonly<{ node: string; status: string; logTail: string }>): void;
}>;

/** One start of the container. */
type Incarnation = { askedEnd: AskedEnd; status: string | null };

const endTimeoutMs = 2_000;
const statusTimeoutMs = 1_000;
const logTailLines = 5;
/** How long the engine may take to restart a container with a `restart` policy. */
const restartTimeoutMs = 15_000;
const refusedSignal = [404, 409, 500];

/** A node in an externally defined container. */
export class ForeignNode implements FaultyNode, StatedNode {
  readonly node: string;
  readonly network: NodeNetwork;
  readonly files: NodeFiles;
  readonly clocks: NodeClocks;
  readonly #parts: ForeignNodeParts;
  #current: Incarnation | null = null;
  /** The current or last start. Starts of a node run sequentially, and stopping waits for them. */
  #starting: Promise<unknown> = Promise.resolve();
  #isClosed = false;

  constructor(parts: ForeignNodeParts) {
    this.#parts = parts;
    this.network = parts.network;
    this.files = parts.files;
    this.node = parts.network.node;
    this.clocks = new NodeClocks({ node: this.node, interposition: null, directory: parts.files.directory });
  }

  /**
   * Waits until the node serves clients for the first time. Until then it may exit, provided that the engine restarts it.
   * @throws UsageError
   */
  async settle(timeoutMs: number, signal: AbortSignal): Promise<void> {
    const seen: { end: string | null; restarts: number } = { end: null, restarts: 0 };
    const isSettled = await waitUntil(
      async () => {
        const { Running, Restarting, ExitCode, restartCount } = await this.network.locate();
        seen.restarts = restartCount;
        if (!Running && !Restarting) seen.end = exitStatusText(ExitCode);
        if (seen.end !== null || (Running && (await this.isHealthy()))) return true;
        this.network.tryNextAddress();
        return false;
      },
      { timeoutMs, everyMs: 200, signal },
    );
    if (isSettled && seen.end === null) return;
    throw new UsageError(`${this.#parts.system.name}: ${this.node} ${await this.#whyNotSettled(seen, timeoutMs)}`);
  }

  async #whyNotSettled(
    { end, restarts }: Readonly<{ end: string | null; restarts: number }>,
    timeoutMs: number,
  ): Promise<string> {
    const refusal = this.#parts.system.refusal?.(this.node) ?? null;
    const what =
      end === null
        ? `was not ready within ${timeoutMs / 1000} s${refusal === null ? '' : ` (${refusal})`}. Check "port" and "ready" in the definition, or raise "startSeconds".`
        : `${end} before it was ready.`;
    const often = restarts === 0 ? '' : ` It was restarted ${restarts} times.`;
    const said = (await this.#logTail()).replaceAll('\n', ' / ');
    const hint = ' If it is not a node, list the nodes in "services".';
    return `${what}${often}${hint} ${said === '' ? 'Its log is empty' : `Its log ends with: ${said}`} (${this.files.log})`;
  }

  /** Starts filtering and watching the running node. */
  async begin(): Promise<void> {
    const current: Incarnation = { askedEnd: 'none', status: null };
    this.#current = current;
    void this.#watch(current);
    await this.network.join();
    await this.#parts.renewRules();
    await this.network.prove();
  }

  life(): Promise<NodeLife | null> {
    return containerLife(this.network.container);
  }

  openPorts(): Promise<readonly number[]> {
    return this.network.listeningPorts();
  }

  /** The digest of the image. */
  async image(): Promise<string> {
    return (await this.network.container.inspect()).Image;
  }

  runBeside(script: string): Promise<string> {
    return runInContainer(this.network.container, script, this.#secrets);
  }

  get address(): NodeAddress {
    const { clientAddress: client, names } = this.network;
    return { node: this.node, client, ...names, adminPort: null };
  }

  async isHealthy(): Promise<boolean> {
    return this.network.address !== '' && (await this.#parts.system.isReady(this.address));
  }

  async status(): Promise<unknown> {
    return this.network.address === '' ? null : this.#parts.system.status(this.address, statusTimeoutMs);
  }

  async start(timeoutMs: number, signal: AbortSignal): Promise<void> {
    signal.throwIfAborted();
    this.#starting = this.#starting.catch(() => null).then(() => this.#startUnlessRunning());
    await this.#starting;
    await this.ready(timeoutMs, signal);
  }

  async ready(timeoutMs: number, signal: AbortSignal): Promise<void> {
    const hasEnded = (): boolean => this.#current?.status !== null;
    const isReady = await waitUntil(async () => hasEnded() || (await this.isHealthy()), { timeoutMs, signal });
    if (isReady && !hasEnded()) return;
    const reason = this.#current?.status ?? `was not ready within ${timeoutMs} ms`;
    throw new OperatingError('NODE_NOT_READY', `${this.node} ${reason}.`);
  }

  async signal(name: NodeJS.Signals): Promise<void> {
    const { container } = this.network;
    await unlessRefused(refusedSignal, () => {
      if (name === 'SIGSTOP') return container.pause();
      return name === 'SIGCONT' ? container.unpause() : container.kill({ signal: name });
    });
  }

  async kill(): Promise<void> {
    await this.#starting.catch(() => null);
    this.#askForEnd('kill');
    await this.signal('SIGKILL');
    await waitUntil(() => this.#current?.status !== null, { timeoutMs: endTimeoutMs });
  }

  /** Stops the node as the engine does: with its own signal, and with SIGKILL after `timeoutMs`. */
  async stop(timeoutMs: number): Promise<void> {
    await this.#starting.catch(() => null);
    this.#askForEnd('stop');
    await this.signal('SIGCONT');
    await unlessRefused([304, 404], () => this.network.container.stop({ t: Math.ceil(timeoutMs / 1000) }));
  }

  /** Writes the container's output since the run began to the node's log. */
  async writeLog(): Promise<void> {
    const { log } = this.files;
    await mkdir(dirname(log), { recursive: true });
    const printed = await containerOutput(this.network.container, { since: this.#parts.runBeganAtSeconds });
    await writeFile(log, hiddenSecrets(printed, this.#secrets));
  }

  /** Prevents further starts, and marks the node's exit as expected. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#starting.catch(() => null);
  }

  async #startUnlessRunning(): Promise<void> {
    if (this.#isClosed) {
      throw new OperatingError('CLUSTER_CLOSED', `${this.node} cannot be started: its cluster is closed.`);
    }
    if (this.#current?.status === null) return;
    await unlessRefused([304], () => this.network.container.start());
    await this.begin();
  }

  /** Waits for the node to exit, and reports an unexpected exit. The engine may then restart the node. */
  async #watch(current: Incarnation): Promise<void> {
    const { container } = this.network;
    const status = await container.wait().then(
      ({ StatusCode }: Readonly<{ StatusCode: number }>) => exitStatusText(StatusCode),
      (error: unknown) => `is no longer watched: ${error instanceof Error ? error.message : String(error)}`,
    );
    this.network.left();
    current.status = status;
    if (isAskedEnd(current.askedEnd, status, { choosesStatus: true }) || this.#isClosed) return;
    this.#parts.onUnexpectedExit({ node: this.node, status, logTail: await this.#logTail() });
    const isRunning = async (): Promise<boolean> => this.#isClosed || (await this.life()) !== null;
    const isBack = await waitUntil(isRunning, { timeoutMs: restartTimeoutMs, everyMs: 100 }).catch(() => false);
    if (isBack && !this.#isClosed)
      await this.start(restartTimeoutMs, AbortSignal.timeout(restartTimeoutMs)).catch(() => null);
  }

  /** Writes the log, and returns its end; empty when it cannot be read. */
  #logTail(): Promise<string> {
    return this.writeLog()
      .then(() => logTail(this.files.log, logTailLines))
      .catch(() => '');
  }

  get #secrets(): Secrets {
    return this.#parts.system.container?.secrets ?? {};
  }

  #askForEnd(end: 'kill' | 'stop'): void {
    if (this.#current !== null && this.#current.status === null) this.#current.askedEnd = end;
  }
}
