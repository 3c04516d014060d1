import { existsSync } from 'node:fs';
import { chmod, mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type Docker from 'dockerode';
import { OperatingError, type Secrets, type UsageError, waitUntil } from '#foundation';
import type { ClockMode, ClusterNode, NodeAddress, StartOccasion } from '#ports';
import { type AskedEnd, isAskedEnd } from '../asked-end.ts';
import { faketimeInImage, NodeClocks, type StatedNode } from '../clock/index.ts';
import type { OwnDisk } from '../disk/index.ts';
import type { FaultyNode, NodeLife } from '../faults/faulty-node.ts';
import { logTail } from '../log-file.ts';
import { NodeFiles } from '../node-files.ts';
import { imageId } from './build-image.ts';
import { containerLife, containerState, exitStatusText } from './container-life.ts';
import {
  type ContainerParts,
  createContainer,
  diskFor,
  explainedRefusal,
  type NodeResources,
  replaceContainer,
} from './create-container.ts';
import { type Engine, unlessRefused } from './engine.ts';
import { failedStart } from './failed-start.ts';
import type { Holder } from './holder.ts';
import { directoryInside, engineKeepsOutput, writeScript } from './own-image.ts';
import { runInContainer } from './run-in-container.ts';
import { SavedOutput } from './saved-output.ts';
import { pulledImage } from './system-image.ts';

export type NodeContainerParts = ContainerParts &
  Readonly<{
    engine: Engine;
    /** The run's directory. The node can access only `nodes/<node>/` below it. */
    runDirectory: string;
    /** How the node's clocks can be changed; null: they cannot. */
    clockMode: ClockMode | null;
    /** Whether the node has a dedicated disk, which can lose power. */
    hasDisk: boolean;
    /** Called when the node exits unexpectedly. */
    onUnexpectedExit(end: Readonly<{ node: string; status: string; logTail: string }>): void;
    /** The reason for this start. Resolves when the node may start. */
    occasion(): Promise<StartOccasion>;
  }>;

/** One start of the container. */
type Incarnation = { askedEnd: AskedEnd; status: string | null };

const stopTimeoutMs = 10_000;
const answerName = 'answer.txt';
/** Shell lines that pass on only the last line, and only if it is a number: other output may contain secrets. */
const lastNumber =
  'last=; while read -r line || [ -n "$line" ]; do [ -z "$line" ] || last=$line; done; case $last in *[!0-9-]*) ;; *) echo "$last" ;; esac';
const endTimeoutMs = 2_000;
const statusTimeoutMs = 1_000;
const logTailLinesMax = 5;

/**
 * A node in an unprivileged container, which uses the network of its holder and is kept for all starts. The node is the first
 * process of the container, without an init, so that it receives the signals to the container.
 */
export class NodeContainer implements FaultyNode, StatedNode {
  readonly node: string;
  readonly files: NodeFiles;
  readonly holder: Holder;
  readonly clocks: NodeClocks;
  readonly #parts: NodeContainerParts;
  #container: Docker.Container;
  readonly disk: OwnDisk | null;
  /** Null: the node writes its log itself. */
  readonly #output: SavedOutput | null;
  #current: Incarnation | null = null;
  /** The current or last start. Starts of a node run sequentially, and stopping waits for them. */
  #starting: Promise<unknown> = Promise.resolve();
  #startsPending = 0;
  #isClosed = false;
  #mayEnd = false;
  /** Whether the log is complete, because the container has not run since it was stopped. */
  #isSaved = false;

  private constructor(parts: NodeContainerParts, { files, clocks, disk }: NodeResources, container: Docker.Container) {
    this.#parts = parts;
    this.disk = disk;
    this.clocks = clocks;
    this.node = parts.holder.node;
    this.holder = parts.holder;
    this.files = files;
    this.#container = container;
    const { container: setup } = parts.system;
    const isKept = setup !== undefined && engineKeepsOutput(setup, parts.place);
    this.#output = isKept ? new SavedOutput(files.log, this.#secrets) : null;
  }

  /** Creates the container without starting it. */
  static async create(parts: NodeContainerParts): Promise<NodeContainer> {
    const files = new NodeFiles(join(parts.runDirectory, 'nodes', parts.holder.node));
    await mkdir(files.data, { recursive: true });
    const { clockMode: mode } = parts;
    const interposition = mode === null ? null : { mode, library: faketimeInImage };
    const clocks = new NodeClocks({
      node: parts.holder.node,
      interposition,
      directory: files.directory,
      directoryInside,
    });
    const resources = { files, clocks, disk: parts.hasDisk ? await diskFor(parts, files) : null };
    return new NodeContainer(parts, resources, await createContainer(parts, resources));
  }

  /** The digest of the image. */
  async image(): Promise<string> {
    return (await this.#container.inspect()).Image;
  }

  runBeside(script: string): Promise<string> {
    return runInContainer(this.#container, script, this.#secrets);
  }

  async hasFirstImage(): Promise<boolean> {
    return (await this.image()) === (await imageId(this.#parts.docker, this.#parts.image));
  }

  async replaceImage(name: string | null): Promise<void> {
    const image = name === null ? this.#parts.image : await pulledImage(this.#parts.engine, name);
    await this.stop(stopTimeoutMs);
    if (this.#isClosed) return;
    const replaced = replaceContainer(this.#container, { ...this.#parts, image }, this);
    this.#starting = replaced; // so that `close` waits, and the new container is removed with the cluster
    this.#container = await replaced;
  }

  life(): Promise<NodeLife | null> {
    return containerLife(this.#container);
  }

  async start(timeoutMs: number, signal: AbortSignal, as: 'restart' | 'replacement' = 'restart'): Promise<void> {
    signal.throwIfAborted();
    this.#startsPending += 1;
    this.#starting = this.#starting
      .catch(() => null)
      .then(() => this.#startUnlessRunning(as))
      .finally(() => {
        this.#startsPending -= 1;
      });
    await this.#starting;
    await this.ready(timeoutMs, signal);
  }

  async ready(timeoutMs: number, signal: AbortSignal): Promise<void> {
    const hasEnded = (): boolean => this.#current?.status !== null;
    const isReady = await waitUntil(async () => hasEnded() || (await this.isHealthy()), { timeoutMs, signal });
    if (isReady && !hasEnded()) return;
    const reason = this.#current?.status ?? `was not ready within ${timeoutMs} ms`;
    await this.#saveOutput();
    throw new OperatingError('NODE_NOT_READY', `${this.node} ${reason}. ${this.#advice()}`);
  }

  /** Why the first start failed, as an error of the system's definition. */
  async failedStart(readyTimeoutMs: number): Promise<UsageError> {
    const { system } = this.#parts;
    const { log: path } = this.files;
    return failedStart({
      system: system.name,
      node: this.node,
      exit: this.exitStatus,
      readyTimeoutMs,
      refusal: system.refusal?.(this.node) ?? null,
      ports: await this.holder.listeningPorts().catch(() => null),
      log: { path, tail: await this.#logTail() },
    });
  }

  /** Whether the node is running, according to this controller's last information. */
  get isRunning(): boolean {
    return this.#current !== null && this.#current.status === null;
  }

  /** Whether a caller is waiting for the node to start. */
  get isStarting(): boolean {
    return this.#startsPending > 0;
  }

  /** Runs a script in the container while the node is down, and returns its last line if that is a number. Its errors go to the node's log. */
  async progress(script: string, timeoutMs: number): Promise<string> {
    const answer = join(this.files.directory, answerName);
    await writeFile(answer, '');
    await chmod(answer, 0o666); // for any user of the container
    await this.#writeScript(`{ ${script}\n} | { ${lastNumber}; } >${directoryInside}/${answerName}`);
    await this.#startInEngine();
    const timer = setTimeout(() => void this.signal('SIGKILL'), timeoutMs);
    try {
      await this.#container.wait();
    } finally {
      clearTimeout(timer);
    }
    return readFile(answer, 'utf8');
  }

  /** Null before the first start. */
  get exitStatus(): string | null {
    return this.#current?.status ?? null;
  }

  /** A container opens its log before anything else. */
  #advice(): string {
    const { directory, log } = this.files;
    if (existsSync(log)) return `Read ${log}.`;
    return `It wrote no log, so its container may be unable to write to ${directory}: use another --store, or --environment process.`;
  }

  get place(): ClusterNode {
    return this.#parts.place;
  }

  get address(): NodeAddress {
    const { clientAddress: client, adminPort, address } = this.holder;
    return { node: this.node, client, adminPort, ...(address !== client.host && { aliases: [address] }) };
  }

  isHealthy(): Promise<boolean> {
    return this.#parts.system.isReady(this.address);
  }

  status(): Promise<unknown> {
    return this.#parts.system.status(this.address, statusTimeoutMs);
  }

  async kill(): Promise<void> {
    await this.#started();
    this.#askForEnd('kill');
    await this.signal('SIGKILL');
    await this.#waitForEnd(endTimeoutMs);
  }

  get dataDirectory(): string | null {
    return this.#parts.system.container === undefined ? this.files.data : (this.disk?.mountPoint ?? null);
  }

  async pid(): Promise<number | null> {
    const state = await containerState(this.#container);
    return state?.Running === true ? state.Pid : null;
  }

  openPorts(): Promise<readonly number[]> {
    return this.holder.listeningPorts();
  }

  expectEnd(isExpected: boolean): void {
    this.#mayEnd = isExpected;
  }

  /** Sends SIGTERM, and SIGKILL if the node has not ended after `timeoutMs`. */
  async stop(timeoutMs: number): Promise<void> {
    await this.#started();
    this.#askForEnd('stop');
    await this.signal('SIGCONT');
    await this.signal('SIGTERM');
    if (!(await this.#waitForEnd(timeoutMs))) {
      await this.signal('SIGKILL');
      await this.#waitForEnd(endTimeoutMs);
    }
    await this.#saveOutput();
    this.#isSaved = true;
  }

  /** Prevents further starts, marks the node's exit as expected, and saves the output of a node that was not stopped. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#started();
    this.#askForEnd('kill');
    if (!this.#isSaved) await this.#saveOutput().catch(() => undefined); // the container has to be removed in any case
  }

  /** A server with a custom image may have several processes. All of them are frozen, not only the first. */
  async signal(name: NodeJS.Signals): Promise<void> {
    const isFrozenWhole = this.#parts.system.container !== undefined && (name === 'SIGSTOP' || name === 'SIGCONT');
    await unlessRefused([404, 409, 500], () => {
      if (!isFrozenWhole) return this.#container.kill({ signal: name });
      return name === 'SIGSTOP' ? this.#container.pause() : this.#container.unpause();
    });
  }

  async #startUnlessRunning(as: 'restart' | 'replacement'): Promise<void> {
    if (this.#isClosed)
      throw new OperatingError('CLUSTER_CLOSED', `${this.node} cannot be started: its cluster is closed.`);
    const isRunning = (await containerState(this.#container))?.Running === true;
    if (isRunning && this.#current?.status === null) return;
    // Otherwise it was started externally, and is watched from now on.
    if (!isRunning) await this.#startContainer(as);
    this.clocks.processBegan(await this.#ageMs());
    const current: Incarnation = { askedEnd: 'none', status: null };
    this.#current = current;
    void this.#watch(current);
  }

  async #startContainer(as: 'restart' | 'replacement'): Promise<void> {
    const { system, place, occasion } = this.#parts;
    if (system.container !== undefined) {
      const script = system.container.script(place, as === 'replacement' ? as : await occasion());
      if (typeof script === 'string') await this.#writeScript(script);
    }
    await this.#startInEngine();
  }

  async #writeScript(script: string): Promise<void> {
    const { container: setup } = this.#parts.system;
    if (setup !== undefined) await writeScript(this.#container, { setup, files: this.files, script });
  }

  async #startInEngine(): Promise<void> {
    this.#isSaved = false;
    await this.#container.start().catch((error: unknown) => {
      throw explainedRefusal(error, this.#parts);
    });
  }

  /** Empty without a log. A log never contains secrets. */
  #logTail(): Promise<string> {
    return logTail(this.files.log, logTailLinesMax).catch(() => '');
  }

  get #secrets(): Secrets {
    return this.#parts.system.container?.secrets ?? {};
  }

  async #saveOutput(): Promise<void> {
    await this.#output?.save(this.#container);
  }

  /** Waits for the node to exit, and reports an unexpected exit. */
  async #watch(current: Incarnation): Promise<void> {
    current.status = await this.#container.wait().then(
      ({ StatusCode }: Readonly<{ StatusCode: number }>) => exitStatusText(StatusCode),
      (error: unknown) => `is no longer watched: ${error instanceof Error ? error.message : String(error)}`,
    );
    const choosesStatus = this.#parts.system.container !== undefined;
    if (isAskedEnd(current.askedEnd, current.status, { choosesStatus }) || this.#isClosed || this.#mayEnd) return;
    await this.#saveOutput().catch(() => undefined);
    this.#parts.onUnexpectedExit({ node: this.node, status: current.status, logTail: await this.#logTail() });
  }

  /** Resolves when no start is in progress, whether it succeeded or not. */
  async #started(): Promise<void> {
    await this.#starting.catch(() => null);
  }

  #askForEnd(end: 'kill' | 'stop'): void {
    if (this.#current !== null && this.#current.status === null) this.#current.askedEnd = end;
  }

  async #waitForEnd(timeoutMs: number): Promise<boolean> {
    return waitUntil(() => this.#current === null || this.#current.status !== null, { timeoutMs });
  }

  /** Time since the engine started the node. The clocks of the engine and of this machine have to agree. */
  async #ageMs(): Promise<number> {
    const startedAtMs = Date.parse((await containerState(this.#container))?.StartedAt ?? '');
    return Number.isNaN(startedAtMs) ? 0 : Math.max(0, Date.now() - startedAtMs);
  }
}
