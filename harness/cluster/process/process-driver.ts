import { randomUUID } from 'node:crypto';
import { existsSync, readdirSync } from 'node:fs';
import { mkdir, readdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import {
  fileTextOrNull,
  isAlive,
  type ProcessIdentity,
  programRoot,
  readProcessStat,
  waitUntil,
  warnOnce,
} from '#foundation';
import type { NodeFiles } from '#harness/stored';
import type { Exit, Installation, LineRouter, NodeAddress, NodeFile, ProcessSetup, StartAs, System } from '#interfaces';
import { sdkLibraryPath } from '#simulator';
import { withAssertionVariables } from '../assertion-files.ts';
import type { NodeDriver, SignalledProcess, Started } from '../drivers.ts';
import type { ClockAgent } from '../injectors/clock/clock-agent.ts';
import { removeFaketimeMemory } from '../injectors/clock/faketime.ts';
import { type ClockInterposition, NodeClocks } from '../injectors/clock/node-clocks.ts';
import { PatchedClocks } from '../injectors/clock/patched-clocks.ts';
import { stoppedCommand } from '../injectors/clock/start-catcher.ts';
import { NodeDisk } from '../injectors/disk/node-disk.ts';
import type { NodeLife } from '../injectors/faulty-node.ts';
import type { ProxyNetwork } from '../injectors/links/proxy-network.ts';
import { withDescendants } from '../injectors/with-descendants.ts';
import type { OwnedProcesses } from '../left-overs/owned-processes.ts';
import type { NodeFolders } from '../node-folders.ts';
import { preparedCommand } from '../prepared-command.ts';
import { type Daemon, daemonsOf } from './daemons.ts';
import { DataWitness } from './data-witness.ts';
import { listeningPorts } from './listening-ports.ts';
import { freePort, isPortOpen, localHost } from './local-ports.ts';
import type { NamedPort } from './named-port.ts';
import { NodeLimits } from './node-limits.ts';
import { copyData, processOnce } from './process-once.ts';
import { watchSigterm } from './sigterm-watch.ts';
import { type SpawnedNode, signalProcess, spawnNode } from './spawn-node.ts';

export type ProcessDriverParts = Readonly<{
  node: string;
  system: System;
  setup: ProcessSetup;
  folders: NodeFolders;
  network: ProxyNetwork;
  /** The further ports of all nodes, by name. */
  namedPorts: ReadonlyMap<string, NamedPort>;
  owned: OwnedProcesses;
  /** How the node's clocks can be changed; null: they cannot. */
  interposition: ClockInterposition | null;
  /** Changes the clocks of a system that hides them; null or absent: the run needs none. */
  clockAgent?: ClockAgent | null;
  /** Whether the node's data is on a dedicated disk. */
  hasDisk: boolean;
  router?: LineRouter | undefined;
}>;

type Ports = Readonly<{ peer: number; client: number; admin?: number }>;

/** One process of a node. */
type Process = {
  readonly spawned: SpawnedNode;
  /** Null when the process ended before it could be identified. */
  readonly identity: ProcessIdentity | null;
  /** Null until the process has printed them. */
  ports: Ports | null;
  hasExited: boolean;
  wasSignalled?: boolean;
  /** Whether it has exited with status 0 although nobody asked it to, as a command does that starts a daemon. */
  hasReturned?: boolean;
  /** The limit for which it was killed. */
  memoryLimitBytes?: number;
  /** Whether its port was seen closed after its end. Another program may get the port then. */
  isPortClosed: boolean;
};

const endTimeoutMs = 2_000;
const daemonMs = 1_000;
/** The Node binary and the sources of the controller. */
const installedHere: Installation = { node: process.execPath, sources: fileURLToPath(programRoot) };

/** A node as a child process. All its starts have the same data directory, and each has new ports. */
export class ProcessDriver implements NodeDriver {
  readonly kind = 'program';
  readonly node: string;
  readonly files: NodeFiles;
  readonly dataDirectory: string;
  readonly clocks: NodeClocks;
  readonly serverClocks: PatchedClocks | null;
  disk: NodeDisk | null = null;
  readonly #parts: ProcessDriverParts;
  /** Identifies the processes of the node in their environment, until their pid is recorded and after they have left its session. */
  readonly #mark = randomUUID();
  readonly #dataWitness: DataWitness | null;
  readonly #limits: NodeLimits;
  readonly #givenPorts = new Set<number>();
  #sinceTicks: number | undefined;
  #latest: Process | null = null;
  /** The result of `once`. */
  #firstData: string | null = null;

  constructor(parts: ProcessDriverParts) {
    this.#parts = parts;
    this.node = parts.node;
    this.files = parts.folders.filesOf(parts.node);
    this.dataDirectory = this.files.data;
    this.#dataWitness = parts.system.records === undefined ? new DataWitness(this.files) : null;
    this.clocks = new NodeClocks({ ...parts, directory: this.files.directory });
    this.serverClocks = parts.clockAgent ? new PatchedClocks(parts.node, parts.clockAgent) : null;
    const { logBytes, memoryBytes } = parts.system;
    this.#limits = new NodeLimits({
      logBytes,
      memoryBytes,
      log: this.files.log,
      pids: () => this.pids(),
      onOutOfMemory: (limitBytes) => this.#killForMemory(limitBytes),
    });
  }

  /** The latest process if it is alive, running or stopped. */
  get living(): ProcessIdentity | null {
    const identity = this.#latest?.identity ?? null;
    return identity !== null && isAlive(identity) ? identity : null;
  }

  async pid(): Promise<number | null> {
    return this.living?.pid ?? null;
  }

  /** All its processes, also those that have left the session of its command. */
  pids(): readonly number[] {
    return nodePids({ session: this.living?.pid ?? null, mark: this.#mark });
  }

  async processes(): Promise<readonly number[]> {
    return this.pids();
  }

  async life(): Promise<NodeLife | null> {
    const { living } = this;
    if (living === null) return null;
    const { pid, startTicks } = living;
    return { key: `${pid}/${startTicks}`, process: `pid ${pid}`, state: readProcessStat(pid)?.state ?? null };
  }

  get address(): NodeAddress {
    const { network, node } = this.#parts;
    const client = network.clientAddress(node);
    const ports = this.#latest?.ports;
    // Its peers may send a client to any of these ports.
    const known = [...network.portsTo(node), ports?.client ?? client.port];
    const published = Object.fromEntries([
      ...known.map((port) => [port, client.port] as const),
      ...[...this.#parts.namedPorts.values()].map(
        (named) => [named.advertisedPort(node), named.network.clientAddress(node).port] as const,
      ),
    ]);
    const namedPorts = this.#byName((port) => port.network.clientAddress(node).port);
    const advertisedPorts = this.#byName((port) => port.advertisedPort(node));
    return {
      node,
      client,
      adminPort: ports?.admin ?? null,
      hasGivenPort: true,
      dialInside: network.dialInside,
      published,
      namedPorts,
      advertisedPorts,
    };
  }

  async start(_occasion?: unknown, as: StartAs = 'restart'): Promise<Started> {
    const { node, system, setup, network, owned, folders, hasDisk } = this.#parts;
    if (hasDisk) this.disk ??= await NodeDisk.create(this.files.data);
    await mkdir(this.files.data, { recursive: true });
    const port = setup.portsIn === undefined ? await freePort() : 0;
    const namedPorts: Record<string, number> = {};
    for (const name of this.#parts.namedPorts.keys()) namedPorts[name] = await freePort();
    const command = preparedCommand(setup, {
      filesFolder: join(folders.temporary, node),
      node,
      installation: installedHere,
      ...this.files.forStart,
      mayEndFile: this.files.mayEnd,
      peers: network.peersOf(node),
      isFirst: this.#latest === null,
      as,
      listen: { host: localHost, port },
      namedPorts,
      advertised: this.#byName(({ advertised }) => advertised),
    });
    const hasSameData = this.#dataWitness?.isSame(command) ?? true;
    await this.#watchClocks();
    for (const one of [port, ...Object.values(namedPorts)]) this.#givenPorts.add(one);
    const catcher = (await this.serverClocks?.catchStart()) ?? null;
    const spawned = await spawnNode({
      ...(catcher === null ? command : stoppedCommand(command)),
      node,
      env: {
        ...withAssertionVariables(this.files.assertions, command.env),
        ...owned.environment,
        ...this.clocks.variables,
        [nodeVariable]: this.#mark,
      },
      secrets: system.secrets ?? {},
      logPath: this.files.log,
      router: this.#parts.router,
      isGroup: system.isOneProcess !== true,
    });
    this.clocks.processBegan(0);
    void this.#watchClocks({ session: spawned.pid });
    const identity = owned.add(node, spawned.pid);
    this.#sinceTicks ??= (identity ?? readProcessStat(process.pid))?.startTicks;
    const latest: Process = { spawned, identity, ports: null, hasExited: false, isPortClosed: false };
    this.#latest = latest;
    if (setup.portsIn === undefined) this.#link(latest, { peer: port, client: port });
    for (const [name, own] of Object.entries(namedPorts)) {
      this.#parts.namedPorts.get(name)?.network.retarget(node, localHost, { peer: own, client: own });
    }
    void spawned.exited.then((exit) => {
      latest.hasReturned = 'code' in exit && exit.code === 0 && latest.wasSignalled !== true;
    });
    if (catcher !== null) await catcher.follow(spawned.pid).finally(() => spawned.signal('SIGCONT'));
    const endSigtermWatch = watchSigterm(() => this.pids());
    return {
      exited: spawned.exited
        .then((exit) => withCause(exit, latest, endSigtermWatch()))
        .finally(() => this.#onExit(latest)),
      ...(!hasSameData && {
        deviation: `${node} was restarted with another data directory than the one it had before`,
      }),
    };
  }

  async fillData(signal?: AbortSignal): Promise<void> {
    const { data } = this.files;
    const parts = { ...this.#parts, data, marks: { [nodeVariable]: this.#mark }, pids: () => this.pids() };
    this.#firstData ??= await processOnce(parts, signal);
    if (this.#firstData === null) return;
    if (parts.hasDisk) this.disk ??= await NodeDisk.create(data);
    await mkdir(data, { recursive: true });
    await copyData(this.#firstData, data);
    await this.disk?.sync();
  }

  async erase(): Promise<void> {
    const { data } = this.files;
    await mkdir(data, { recursive: true }); // a new member has never started
    for (const name of await readdir(data)) await rm(join(data, name), { recursive: true, force: true });
    await this.disk?.sync();
  }

  async saveData(): Promise<() => Promise<void>> {
    const copy = join(this.#parts.folders.temporary, '.old-data', this.node);
    await rm(copy, { recursive: true, force: true });
    await mkdir(copy, { recursive: true, mode: 0o700 });
    await copyData(this.files.data, copy);
    return async () => {
      await this.erase();
      await copyData(copy, this.files.data);
      await this.disk?.sync();
    };
  }

  /** Looks for the ports in the log, if the node prints them. */
  async isReachable(): Promise<boolean> {
    const latest = this.#latest;
    if (latest?.ports !== null) return latest !== null;
    const lines = await latest.spawned.lines();
    const [ports] = lines.flatMap((line) => this.#parts.setup.portsIn?.(line) ?? []);
    if (ports === undefined || latest.hasExited) return false;
    this.#link(latest, ports);
    return true;
  }

  async openPorts(): Promise<readonly number[]> {
    const latest = this.#latest;
    const port = this.#latest?.ports?.client;
    if (latest === null || port === undefined) return [];
    if (this.living === null) latest.isPortClosed ||= !(await isPortOpen(port));
    return latest.isPortClosed ? [] : [port];
  }

  async triedPorts(): Promise<readonly number[]> {
    const [port] = await this.openPorts();
    return port !== undefined && (await isPortOpen(port)) ? [port] : [];
  }

  async listeningPorts(): Promise<readonly number[] | null> {
    return listeningPorts([...this.pids(), ...this.#daemons().flatMap((one) => (one.isProved ? one.process.pid : []))]);
  }

  /** A daemon may leave the session and overwrite its environment. Then only its port or its folder shows it. */
  async hasSurvivors(): Promise<true | undefined> {
    const port = this.#latest?.ports?.client;
    const isSeen = async (): Promise<boolean> =>
      this.pids().length + this.#daemons().length > 0 || (port !== undefined && (await isPortOpen(port)));
    return (await waitUntil(isSeen, { timeoutMs: daemonMs, everyMs: 100 })) || undefined;
  }

  signal(name: NodeJS.Signals): void {
    if (this.#latest === null) return;
    this.#latest.wasSignalled = true;
    this.#latest.spawned.signal(name);
  }

  signalled(): readonly SignalledProcess[] {
    return (this.#parts.system.isOneProcess === true ? [] : this.pids()).flatMap((pid) => {
      const { group, parentPid = 0 } = readProcessStat(pid) ?? {};
      const [name = '', commandLine = ''] = ['comm', 'cmdline'].map(
        (file) => fileTextOrNull(`/proc/${pid}/${file}`) ?? '',
      );
      return group === this.#latest?.spawned.pid ? { pid, parentPid, name: name.trim(), commandLine } : [];
    });
  }

  async saveLog(): Promise<void> {
    if (this.#latest?.hasExited === true) await this.#latest.spawned.logged;
    this.#limits.limitLog();
  }

  async hasOtherSdkLibrary(): Promise<boolean> {
    return existsSync(sdkLibraryPath);
  }

  expectEnd(isExpected: boolean): void {
    if (this.#parts.setup.hasNamedProcesses === true) this.files.expectEnd(isExpected);
  }

  readFile({ inData }: NodeFile): Promise<Buffer> {
    return readFile(join(this.dataDirectory, inData));
  }

  async close(): Promise<void> {
    this.signal('SIGKILL');
    await waitUntil(() => this.#latest?.hasExited !== false, { timeoutMs: endTimeoutMs });
    for (const pid of this.#parts.system.isOneProcess === true ? [] : this.pids()) signalProcess(pid, 'SIGKILL');
    this.#limits[Symbol.dispose]();
    if (this.#parts.system.isOneProcess !== true) await this.#endDaemons();
  }

  #daemons(): readonly Daemon[] {
    const latest = this.#latest;
    if (latest === null || this.#sinceTicks === undefined) return [];
    return daemonsOf({
      sinceTicks: this.#sinceTicks,
      folder: this.files.directory,
      givenPorts: this.#givenPorts,
      port: latest.ports?.client,
      isKnown: (pid) =>
        pid === process.pid ||
        readProcessStat(pid)?.session === latest.spawned.pid ||
        fileTextOrNull(`/proc/${pid}/environ`)?.includes(`${nodeVariable}=`) === true,
    });
  }

  async #endDaemons(): Promise<void> {
    // It may not listen yet.
    if (this.#latest?.hasReturned === true)
      await waitUntil(() => this.#daemons().length > 0, { timeoutMs: daemonMs, everyMs: 100 });
    for (const { process: daemon, name, ports, isProved } of this.#daemons()) {
      if (isProved) {
        for (const pid of isAlive(daemon) ? withDescendants([daemon.pid]) : []) signalProcess(pid, 'SIGKILL');
        if (await waitUntil(() => !isAlive(daemon), { timeoutMs: endTimeoutMs })) continue;
      }
      const fact = `process ${daemon.pid} (${name}) still listens on port ${ports.join(', ')}`;
      warnOnce(this.node, `${fact}. If this node has started it, end it with "kill ${daemon.pid}".`);
    }
  }

  #killForMemory(limitBytes: number): void {
    if (this.#latest !== null) this.#latest.memoryLimitBytes = limitBytes;
    const pids = this.pids();
    this.signal('SIGKILL');
    for (const pid of pids) signalProcess(pid, 'SIGKILL');
  }

  /** If the agent has failed, the next reading of the clocks says so. */
  async #watchClocks(known: Readonly<{ session?: number }> = {}): Promise<void> {
    await this.serverClocks
      ?.watch({ file: 'environ', text: `${nodeVariable}=${this.#mark}`, ...known })
      .catch(() => null);
  }

  #byName<Value>(valueOf: (port: NamedPort) => Value): Readonly<Record<string, Value>> {
    return Object.fromEntries([...this.#parts.namedPorts].map(([name, port]) => [name, valueOf(port)]));
  }

  #link(process: Process, ports: Ports): void {
    process.ports = ports;
    this.#parts.network.retarget(this.node, localHost, ports);
    removeFaketimeMemory(process.spawned.pid);
  }

  #onExit(process: Process): void {
    process.hasExited = true;
    if (this.#parts.setup.hasNamedProcesses === true) process.spawned.signal('SIGKILL');
    removeFaketimeMemory(process.spawned.pid);
    if (process !== this.#latest) return;
    void this.#watchClocks(); // its pid may become the session of somebody else
    for (const { network } of [this.#parts, ...this.#parts.namedPorts.values()]) network.disconnect(this.node);
    if (this.disk === null) this.#dataWitness?.nodeEnded();
  }
}

function withCause(exit: Exit, { memoryLimitBytes }: Process, lacksSigtermHandler: boolean): Exit {
  if (memoryLimitBytes !== undefined) return { signal: 'SIGKILL', memoryLimitBytes };
  return lacksSigtermHandler && 'code' in exit && exit.code === 0 ? { ...exit, lacksSigtermHandler } : exit;
}

/** The environment variable that marks every process of a node. */
const nodeVariable = 'BALLOTPROOF_NODE';

/**
 * The living processes of a node: those in the session of its command, and those that have left it but carry `mark` in their environment.
 * `session`: null if the command has ended, because its pid may then belong to another process.
 */
function nodePids({ session, mark }: Readonly<{ session: number | null; mark: string }>): readonly number[] {
  return readdirSync('/proc')
    .map(Number)
    .filter((pid) => {
      const stat = Number.isInteger(pid) ? readProcessStat(pid) : null;
      if (stat === null || stat.state === 'Z') return false;
      return (
        stat.session === session ||
        fileTextOrNull(`/proc/${pid}/environ`)?.includes(`${nodeVariable}=${mark}\0`) === true
      );
    });
}
