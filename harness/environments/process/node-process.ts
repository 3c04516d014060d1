import { randomUUID } from 'node:crypto';
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { OperatingError, waitUntil } from '#foundation';
import type { NodeAddress, System } from '#ports';
import type { AdminPorts } from '../admin-ports.ts';
import { type AskedEnd, isAskedEnd } from '../asked-end.ts';
import { type ClockInterposition, NodeClocks, removeFaketimeMemory } from '../clock/index.ts';
import { OwnDisk } from '../disk/index.ts';
import type { FaultyNode, NodeLife } from '../faults/faulty-node.ts';
import { isAlive, type OwnedProcesses, type ProcessIdentity, readProcessStat } from '../left-overs/index.ts';
import type { ProxyNetwork } from '../links/proxy-network.ts';
import { logTail } from '../log-file.ts';
import { NodeFiles } from '../node-files.ts';
import { DataWitness } from './data-witness.ts';
import { isPortOpen, type KnownPorts, launchOf } from './launch.ts';
import { nodePids, nodeVariable } from './node-pids.ts';
import { type SpawnedNode, signalProcess, spawnNode } from './spawn-node.ts';

export type NodeProcessParts = Readonly<{
  node: string;
  system: System;
  /** The run's directory. The node's files are in `nodes/<node>/` below it. */
  runDirectory: string;
  network: ProxyNetwork;
  owned: OwnedProcesses;
  /** How the node's clocks can be changed; null: they cannot. */
  interposition: ClockInterposition | null;
  /** Whether the node's data is on a dedicated disk (default: false). */
  hasOwnDisk?: boolean;
  /** Records the administration port; absent if it is not needed. */
  adminPorts?: AdminPorts;
  /** Called when the node exits unexpectedly. */
  onUnexpectedExit(end: Readonly<{ node: string; status: string; logTail: string }>): void;
  /** Called when a kill or a restart did not happen as planned. */
  onMishap?(sentence: string): void;
}>;

/** One start of a node: its process, with its identity, and its ports once they are known. */
type Incarnation = {
  readonly spawned: SpawnedNode;
  /** Null when the process ended before it could be identified. */
  readonly identity: ProcessIdentity | null;
  ports: KnownPorts | null;
  askedEnd: AskedEnd;
  status: string | null;
  /** Whether its port was still open after a kill. */
  hasSurvivor: boolean;
};

const endTimeoutMs = 2_000;
const statusTimeoutMs = 1_000;
const logTailLinesMax = 5;

/** A node as a child process. All its starts have the same data directory, and each has new ports. */
export class NodeProcess implements FaultyNode {
  readonly node: string;
  readonly files: NodeFiles;
  readonly clocks: NodeClocks;
  readonly #parts: NodeProcessParts;
  readonly #mark = randomUUID();
  readonly #dataWitness: DataWitness;
  #current: Incarnation | null = null;
  /** The current or last start. Starts of a node run sequentially, and stopping waits for them. */
  #spawning: Promise<unknown> = Promise.resolve();
  #isClosed = false;
  #mayEnd = false;
  #disk: OwnDisk | null = null;

  constructor(parts: NodeProcessParts) {
    this.#parts = parts;
    this.node = parts.node;
    this.files = new NodeFiles(join(parts.runDirectory, 'nodes', parts.node));
    this.#dataWitness = new DataWitness(this.files.directory);
    this.clocks = new NodeClocks({ ...parts, directory: this.files.directory });
  }

  get disk(): OwnDisk | null {
    return this.#disk;
  }

  get dataDirectory(): string {
    return this.files.data;
  }

  async pid(): Promise<number | null> {
    return this.isRunning ? (this.identity?.pid ?? null) : null;
  }

  /** All its processes, also those that have left the session of its command. */
  pids(): readonly number[] {
    return nodePids({ session: this.isRunning ? (this.identity?.pid ?? null) : null, mark: this.#mark });
  }

  async openPorts(): Promise<readonly number[]> {
    const { ports, hasSurvivor = false } = this.#current ?? {};
    return ports !== undefined && ports !== null && (hasSurvivor || this.isRunning) ? [ports.clientPort] : [];
  }

  expectEnd(isExpected: boolean): void {
    this.#mayEnd = isExpected;
  }

  /** The identity of the latest process; null before the first start. */
  get identity(): ProcessIdentity | null {
    return this.#current?.identity ?? null;
  }

  /** The administration port of the latest process; null until the process has printed it. */
  get adminPort(): number | null {
    return this.#current?.ports?.adminPort ?? null;
  }

  get address(): NodeAddress {
    const { network, system } = this.#parts;
    const address = { node: this.node, client: network.clientAddress(this.node), adminPort: this.adminPort };
    if (system.process === undefined) return address;
    // Its peers may send a client to any of these ports.
    const known = [...network.portsTo(this.node), this.#current?.ports?.clientPort ?? address.client.port];
    const published = Object.fromEntries(known.map((port) => [port, address.client.port]));
    return { ...address, hasGivenPort: true, published };
  }

  /** Whether the latest process is alive, running or stopped. */
  get isRunning(): boolean {
    return this.identity !== null && isAlive(this.identity);
  }

  async life(): Promise<NodeLife | null> {
    const { identity } = this;
    if (identity === null || !isAlive(identity)) return null;
    const { pid, startTicks } = identity;
    return { key: `${pid}/${startTicks}`, process: `pid ${pid}`, state: readProcessStat(pid)?.state ?? null };
  }

  /** How the latest process ended, for example `exited with status 1`; null while it runs. */
  get exitStatus(): string | null {
    return this.#current?.status ?? null;
  }

  /**
   * Starts the node with its old data, unless it runs, and waits until it answers `/health`.
   * @throws OperatingError
   */
  async start(timeoutMs: number, signal: AbortSignal): Promise<void> {
    signal.throwIfAborted();
    const spawning = this.#spawning.catch(() => null).then(() => this.#runningOrSpawned());
    this.#spawning = spawning;
    const current = await spawning;
    if (current.ports === null) {
      const ports = await current.spawned.listening(timeoutMs, signal);
      current.ports = ports;
      this.#parts.adminPorts?.add(this.node, ports.adminPort);
    }
    this.#parts.network.retarget(this.node, { host: '127.0.0.1', ...current.ports });
    removeFaketimeMemory(current.spawned.pid);
    await this.ready(timeoutMs, signal);
  }

  /** Waits until the node answers `/health`. @throws OperatingError NODE_NOT_READY */
  async ready(timeoutMs: number, signal: AbortSignal): Promise<void> {
    const hasEnded = (): boolean => this.exitStatus !== null;
    const isReady = await waitUntil(async () => hasEnded() || (await this.isHealthy()), { timeoutMs, signal });
    if (isReady && !hasEnded()) return;
    const what = this.exitStatus ?? `was not ready within ${timeoutMs} ms`;
    const { system } = this.#parts;
    if (system.process === undefined) {
      throw new OperatingError('NODE_NOT_READY', `${this.node} ${what}. Read ${this.files.log}.`);
    }
    const refusal = hasEnded() ? null : (system.refusal?.(this.node) ?? null);
    if (hasEnded()) await this.#current?.spawned.logged;
    const tail = await logTail(this.files.log, logTailLinesMax).catch(() => '');
    const end = tail === '' ? 'It wrote no log.' : `The end of its log: ${tail.replaceAll('\n', ' | ')}`;
    throw new OperatingError(
      'NODE_NOT_READY',
      `${this.node} ${what}${refusal === null ? '' : ` (${refusal})`}. ${end}`,
    );
  }

  isHealthy(): Promise<boolean> {
    return this.#parts.system.isReady(this.address);
  }

  /** The status of the node; null without a response. */
  status(): Promise<unknown> {
    return this.#parts.system.status(this.address, statusTimeoutMs);
  }

  /** Sends SIGKILL and waits a limited time for the exit. The caller must check that the node exited. */
  async kill(): Promise<void> {
    await this.#spawned();
    const [current, [port]] = [this.#current, await this.openPorts()];
    this.#askForEnd('kill');
    this.signal('SIGKILL');
    await this.#waitForEnd(endTimeoutMs);
    if (current === null || port === undefined || this.#isClosed) return;
    current.hasSurvivor = !(await waitUntil(async () => !(await isPortOpen(port)), { timeoutMs: endTimeoutMs }));
    if (!current.hasSurvivor) return;
    this.#parts.onMishap?.(
      `${this.node} was killed, but its port stayed open. Its command must run the server in the foreground, and in the same process group`,
    );
  }

  /** Sends SIGTERM, and SIGKILL if the node has not ended after `timeoutMs`. */
  async stop(timeoutMs: number): Promise<void> {
    await this.#spawned();
    this.#askForEnd('stop');
    this.signal('SIGCONT');
    this.signal('SIGTERM');
    if (!(await this.#waitForEnd(timeoutMs))) this.signal('SIGKILL');
    if (await this.#waitForEnd(endTimeoutMs)) await this.#current?.spawned.logged;
  }

  /** Kills the node and prevents further starts. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await this.kill();
    for (const pid of this.#parts.system.process === undefined ? [] : this.pids()) signalProcess(pid, 'SIGKILL');
  }

  /** Sends SIGKILL without waiting, because the controller is exiting. */
  killAtOnce(): void {
    this.#askForEnd('kill');
    this.signal('SIGKILL');
  }

  /** Sends a signal to the latest process. Does nothing when that has ended. */
  signal(name: NodeJS.Signals): void {
    this.#current?.spawned.signal(name);
  }

  async #runningOrSpawned(): Promise<Incarnation> {
    if (this.#isClosed)
      throw new OperatingError('CLUSTER_CLOSED', `${this.node} cannot be started: its cluster is closed.`);
    return this.#current !== null && this.isRunning ? this.#current : this.#spawn();
  }

  /** Resolves when no start is in progress, whether it succeeded or not. */
  async #spawned(): Promise<void> {
    await this.#spawning.catch(() => null);
  }

  /** The mark in its environment identifies the process until its pid is recorded. */
  async #spawn(): Promise<Incarnation> {
    const { node, system, network, owned } = this.#parts;
    if (this.#parts.hasOwnDisk === true) this.#disk ??= await OwnDisk.create(this.files.data);
    await mkdir(this.files.data, { recursive: true });
    const launch = await launchOf(system, {
      node,
      dataDirectory: this.files.data,
      traceFile: this.files.trace,
      peers: network.peersOf(node),
      isFirst: this.#current === null,
    });
    // The built-in node counts its starts in its journal, and the judge reads that.
    if (system.process !== undefined && !this.#dataWitness.isSame(launch)) {
      this.#parts.onMishap?.(`${node} was restarted with another data directory than the one it had before`);
    }
    const { file, args, env, ports } = launch;
    const spawned = await spawnNode({
      node,
      file,
      args,
      env: { ...env, ...owned.environment, ...this.clocks.variables, [nodeVariable]: this.#mark },
      secrets: system.process?.secrets ?? {},
      logPath: this.files.log,
      isGroup: system.process !== undefined,
    });
    this.clocks.processBegan(0);
    const identity = owned.add(node, spawned.pid);
    const current: Incarnation = { spawned, identity, ports, askedEnd: 'none', status: null, hasSurvivor: false };
    this.#current = current;
    void spawned.ended.then((status) => this.#onEnd(current, status));
    return current;
  }

  async #onEnd(current: Incarnation, status: string): Promise<void> {
    current.status = status;
    if (current === this.#current) this.#parts.network.disconnect(this.node);
    if (current === this.#current && this.#disk === null) this.#dataWitness.nodeEnded();
    removeFaketimeMemory(current.spawned.pid);
    const choosesStatus = this.#parts.system.process !== undefined;
    if (this.#mayEnd || isAskedEnd(current.askedEnd, status, { choosesStatus })) return;
    await current.spawned.logged;
    const tail = await logTail(this.files.log, logTailLinesMax).catch(() => '');
    this.#parts.onUnexpectedExit({ node: this.node, status, logTail: tail });
  }

  #askForEnd(end: 'kill' | 'stop'): void {
    if (this.#current !== null && this.#current.status === null) this.#current.askedEnd = end;
  }

  async #waitForEnd(timeoutMs: number): Promise<boolean> {
    return waitUntil(() => this.#current === null || this.#current.status !== null, { timeoutMs });
  }
}
