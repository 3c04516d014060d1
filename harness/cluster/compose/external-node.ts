import type Docker from 'dockerode';
import { OperatingError, waitUntil } from '#foundation';
import { exitText, type NodeFiles } from '#harness/stored';
import type { Endpoint, NodeAddress, NodeFile, Role, StartOccasion, System } from '#interfaces';
import { type LogMark } from '#interfaces';
import { roleOfNode } from '#nemesis';
import { copyDirectories } from '../docker/container-data.ts';
import { changedPaths, containerFile } from '../docker/container-file.ts';
import { containerExit, containerLife, containerStopRule, exitOf, signalContainer } from '../docker/container-life.ts';
import { containerProcess, dropsSignal } from '../docker/container-process.ts';
import { unlessRefused } from '../docker/engine.ts';
import type { FollowedOutput } from '../docker/followed-output.ts';
import { ownRequests, requestOwn } from '../docker/own-requests.ts';
import { runInContainer } from '../docker/run-in-container.ts';
import { SavedOutput } from '../docker/saved-output.ts';
import { hasOtherSdkLibrary } from '../docker/sdk-library-mount.ts';
import { writtenVolumes } from '../docker/written-volumes.ts';
import type { NodeDriver, Started, StopRule } from '../drivers.ts';
import { FollowingEndpoint } from '../following-endpoint.ts';
import type { ClockAgent } from '../injectors/clock/clock-agent.ts';
import { NodeClocks } from '../injectors/clock/node-clocks.ts';
import { PatchedClocks } from '../injectors/clock/patched-clocks.ts';
import type { NodeDisk } from '../injectors/disk/node-disk.ts';
import type { NodeLife, Recreation } from '../injectors/faulty-node.ts';
import { savedLogTail } from '../node-log.ts';
import type { ContainerVariant } from './container-variants.ts';
import { containerFiles, hasNewFile, newContainer } from './new-container.ts';
import type { NodeNetwork } from './node-network.ts';
import type { NodeVolumes } from './node-volumes.ts';
import type { UserProject } from './read-project.ts';
import { variantKey } from './service-variants.ts';
import { promisedVolumes } from './state-volumes.ts';
import { storedFiles } from './stored-files.ts';

/** What the run has prepared for a Compose service. `variants`: as `containerVariants`. */
export type ComposedNode = Readonly<{
  project: UserProject;
  volumes: NodeVolumes;
  variants: ReadonlyMap<string, ContainerVariant>;
}>;

export type ExternalNodeParts = Readonly<{
  docker: Docker;
  /** Null: the container ran before. */
  composed: ComposedNode | null;
  /** Null: no packets are relayed. */
  tunnel: Readonly<{ join(): Promise<void>; leave(): void }> | null;
  network: NodeNetwork;
  system: System;
  files: NodeFiles;
  isAttached: boolean;
  /** Null or absent: the run changes no clocks. */
  clockAgent?: ClockAgent | null;
  /** The prefix of this run's keys, because an attached container may hold data from earlier runs. */
  keyPrefix: string;
  /** Unix time. Earlier output of the container is left out of its log. */
  runBeganAtSeconds: number;
  /** Absent: the engine keeps the whole log. */
  followed?: FollowedOutput | undefined;
  /** Reapplies the rules of all nodes, because this node's address may have changed. */
  renewRules(): Promise<void>;
}>;

/** The engine notices an exit within this time. */
const exitSeenMs = 2000;
/** A program that retries a connection seldom pauses for longer. */
const retrySeenMs = 6000;

/** The driver of a node in an externally defined container. */
export class ExternalNode implements NodeDriver {
  readonly kind = 'external';
  readonly copiesLog = true;
  /** The engine restarts a container with a `restart` policy. */
  readonly restartTimeoutMs = 15_000;
  readonly node: string;
  readonly isAttached: boolean;
  readonly files: NodeFiles;
  readonly clocks: NodeClocks;
  readonly processes?: NonNullable<NodeDriver['processes']>;
  readonly pid?: NonNullable<NodeDriver['pid']>;
  readonly recreate?: NonNullable<NodeDriver['recreate']>;
  readonly reconfigure?: NonNullable<NodeDriver['reconfigure']>;
  readonly erase?: NonNullable<NodeDriver['erase']>;
  readonly saveData?: NonNullable<NodeDriver['saveData']>;
  readonly disk: NodeDisk | null;
  readonly dataDirectory: string | null;
  readonly serverClocks: PatchedClocks | null;
  readonly #role: Role | undefined;
  readonly #network: NodeNetwork;
  readonly #parts: ExternalNodeParts;
  /** Its addresses in the rules of the others. */
  #ruledSources: string | null = null;
  readonly #output: SavedOutput;
  /** Undefined until its output is first saved. */
  #hasTerminal: boolean | undefined;
  /** The `variantKey` with which its container was created. */
  #variant: string;

  constructor(parts: ExternalNodeParts) {
    this.#parts = parts;
    this.#network = parts.network;
    this.node = parts.network.node;
    this.#role = roleOfNode(parts.system, this.node);
    this.isAttached = parts.isAttached;
    this.files = parts.files;
    this.#output = new SavedOutput(parts.files.log, parts.system.secrets ?? {});
    if (!parts.isAttached) this.processes = () => containerProcess(this.#network.container, this.node);
    if (!parts.isAttached) this.pid = async () => (await this.processes?.())?.[0] ?? null;
    const { composed } = parts;
    if (composed !== null) {
      this.recreate = () => this.#recreate(composed);
      this.reconfigure = () => this.#reconfigure(composed);
      this.erase = () => this.#erase(composed);
      this.saveData = () => this.#saveData(composed);
    }
    this.#variant = variantKey(parts.system.container?.variables?.first ?? {});
    this.disk = composed?.volumes.disk ?? null;
    this.dataDirectory = this.disk?.mountPoint ?? null;
    this.clocks = new NodeClocks({ node: this.node, interposition: null, directory: parts.files.directory });
    this.serverClocks = parts.clockAgent ? new PatchedClocks(this.node, parts.clockAgent) : null;
  }

  /** Waits until the node serves clients for the first time. Until then it may exit, provided that the engine restarts it. */
  async settle(all: readonly ExternalNode[], readyTimeoutMs: number, signal: AbortSignal): Promise<void> {
    // Its lives may be too short to be seen here.
    if (this.#role?.restarts === true && this.#role.isPortless === true) return;
    const { system } = this.#parts;
    const seen: { exit: string | null; restarts: number } = { exit: null, restarts: 0 };
    const isSettled = await waitUntil(
      async () => {
        const { Running, Restarting, ExitCode, restartCount } = await this.#network.locate();
        seen.restarts = restartCount;
        if (!Running && !Restarting) seen.exit = exitText(exitOf(ExitCode));
        const at = { ...this.address, cluster: all.map(({ address }) => address) };
        if (seen.exit !== null || (this.isReachable() && (await system.isReady(at)))) return true;
        this.#network.tryNextAddress();
        return false;
      },
      { timeoutMs: readyTimeoutMs, everyMs: 200, signal },
    );
    if (isSettled && seen.exit === null) return;
    const log = { path: this.files.log, tail: await savedLogTail(this) };
    const ports = seen.exit === null ? await this.#lookInside(signal).catch(() => null) : null;
    const failure = { node: this.node, driver: this.kind, ...seen, readyTimeoutMs, ports, log } as const;
    throw (
      system.failedStart?.(failure) ??
      new OperatingError('NODE_NOT_READY', `${this.node} did not start. Read ${log.path}.`)
    );
  }

  /** The open ports of a node that has not become ready. No agent is in its network yet, and it needs time to see a blocked connection. */
  async #lookInside(signal: AbortSignal): Promise<readonly number[]> {
    await this.#network.join();
    const isWaiting = async (): Promise<boolean> => (await this.#network.unanswered()).length > 0;
    await waitUntil(isWaiting, { timeoutMs: retrySeenMs, everyMs: 500, signal });
    return this.openPorts();
  }

  get address(): NodeAddress {
    const { clientAddress: client, names, sources } = this.#network;
    const [nextHost] = client.host === '' ? sources : [];
    return { node: this.node, client, ...names, ...(nextHost !== undefined && { nextHost }), adminPort: null };
  }

  isReachable(): boolean {
    return this.#network.address !== '';
  }

  connect(address: () => NodeAddress): Endpoint {
    const { system, keyPrefix } = this.#parts;
    return new FollowingEndpoint({
      node: this.node,
      address,
      connect: (at) => system.connect(at),
      keyPrefix,
    });
  }

  life(): Promise<NodeLife | null> {
    return containerLife(this.#network.container);
  }

  openPorts(): Promise<readonly number[]> {
    return this.#network.listeningPorts();
  }

  async listening(): Promise<Readonly<{ host: string; ports: readonly number[] }>> {
    const open = await this.openPorts();
    // Ports from the Compose file come first: clients use the first port if the definition names none.
    const known = this.#network.names.ports.filter((port) => open.includes(port));
    return { host: this.#network.clientAddress.host, ports: [...new Set([...known, ...open])] };
  }

  /** The digest of the image. */
  async image(): Promise<string> {
    return (await this.#network.container.inspect()).Image;
  }

  runBeside(script: string): Promise<string> {
    return runInContainer(this.#network.container, script, this.#parts.system.secrets ?? {});
  }

  signal(name: NodeJS.Signals): Promise<void> {
    return signalContainer(this.#network.container, name, this.#parts.system);
  }

  /** The first start only takes the container over, so that a crash since `settle` stays visible. */
  async start(occasion: () => Promise<StartOccasion>): Promise<Started> {
    const { container } = this.#network;
    await this.serverClocks?.watch({ file: 'cgroup', text: container.id });
    const isFirst = (await occasion()) === 'first';
    const restarts = this.#role?.restarts === true;
    // The engine would start it behind the back of faults, and without the rules of a partition.
    if (restarts && isFirst && !this.isAttached) await container.update({ RestartPolicy: { Name: 'no' } });
    if (restarts && (await container.inspect()).State.Restarting) await this.stop(0);
    if (restarts || !isFirst) await unlessRefused([304], () => container.start());
    return { exited: containerExit(container).finally(() => this.#left()) };
  }

  /** Starts filtering the packets of the new network. */
  async afterStart(): Promise<void> {
    const life = await this.life();
    try {
      await this.#network.join();
      await this.#renewRules();
      await this.#parts.tunnel?.join();
    } catch (error) {
      // A container that has already ended has no network. Its exit is judged like any other.
      const hasEnded = async (): Promise<boolean> => life === null || (await this.life())?.key !== life.key;
      if (await waitUntil(hasEnded, { timeoutMs: exitSeenMs, everyMs: 100 })) return this.#left();
      throw error;
    }
    await this.#network.prove();
  }

  async syncDisk(): Promise<void> {
    await this.disk?.sync();
  }

  writtenVolumes(): Promise<readonly string[]> {
    return writtenVolumes(this.#network.container, this.#parts.composed?.volumes.sparedPaths() ?? []);
  }

  changedFiles(): Promise<readonly string[]> {
    return changedPaths(this.#network.container);
  }

  stopRule(): Promise<StopRule> {
    return containerStopRule(this.#network.container);
  }

  async ignoresStop(): Promise<boolean> {
    return dropsSignal(this.#network.container, (await this.stopRule()).signal);
  }

  /** Stops the node as the engine does, with its own signal. */
  stop(timeoutMs: number): Promise<void> {
    const { container } = this.#network;
    return requestOwn(container, 'stop', [304, 404], () => container.stop({ t: Math.ceil(timeoutMs / 1000) }));
  }

  hasOtherSdkLibrary(): Promise<boolean> {
    return hasOtherSdkLibrary(this.#network.container);
  }

  readFile({ inContainer }: NodeFile): Promise<Buffer> {
    return containerFile(this.#network.container, inContainer);
  }

  /** Writes the container's output since the run began to the node's log. */
  async saveLog(): Promise<void> {
    const { container } = this.#network;
    this.#hasTerminal ??= (await container.inspect()).Config.Tty;
    const { runBeganAtSeconds: since, followed } = this.#parts;
    await this.#output.save(container, { since, hasTerminal: this.#hasTerminal, followed });
  }

  get logStamps(): readonly LogMark[] {
    return this.#output.stamps;
  }

  /** A volume that cannot be read in time gets no warning. */
  async unusedVolumes(): Promise<readonly string[]> {
    const { composed, runBeganAtSeconds } = this.#parts;
    const paths = composed === null ? [] : promisedVolumes(composed.project, this.node);
    for (const path of paths)
      if (await hasNewFile(this.#network.container, path, runBeganAtSeconds).catch(() => true)) return [];
    return paths;
  }

  #left(): void {
    this.#network.left();
    this.#parts.tunnel?.leave();
  }

  /** New rules reset the counters that prove a partition. */
  async #renewRules(): Promise<void> {
    const sources = this.#network.sources.join();
    if (sources !== this.#ruledSources) await this.#parts.renewRules();
    this.#ruledSources = sources;
  }

  async #recreate(composed: ComposedNode): Promise<Recreation> {
    const before = await containerFiles(this.#network.container);
    await composed.volumes.forgetAdded();
    await this.#replace(composed);
    return { before, after: await containerFiles(this.#network.container) };
  }

  async #reconfigure(composed: ComposedNode): Promise<void> {
    if (this.#nextVariant === this.#variant) return;
    const giveTo = await copyDirectories(this.#network.container, await composed.volumes.pathsInContainer());
    await this.#renew(composed);
    await giveTo(this.#network.container);
  }

  async #erase(composed: ComposedNode): Promise<void> {
    await composed.volumes.erase(this.#network.container);
    await this.#renew(composed);
  }

  async #saveData(composed: ComposedNode): Promise<() => Promise<void>> {
    const giveTo = await copyDirectories(this.#network.container, await composed.volumes.paths());
    return async () => {
      await this.#erase(composed);
      await giveTo(this.#network.container);
      await this.syncDisk();
    };
  }

  get #nextVariant(): string {
    return variantKey(this.#parts.system.container?.variables?.next(this.node) ?? {});
  }

  /** Gives the stopped node a container with the variables of its next start. */
  async #renew(composed: ComposedNode): Promise<void> {
    const variant = this.#nextVariant;
    await this.#replace(composed, composed.variants.get(variant) ?? {});
    this.#variant = variant;
  }

  async #replace({ project: { file } }: ComposedNode, changed?: ContainerVariant): Promise<void> {
    const old = this.#network.container;
    await this.saveLog();
    const copied = storedFiles(file, this.node).flatMap(([path, stored]) => (stored.file === undefined ? path : []));
    this.#network.container = await newContainer(this.#parts.docker, old, { copied, changed });
    ownRequests.removed.add(old.id);
    await old.remove({ force: true });
  }
}
