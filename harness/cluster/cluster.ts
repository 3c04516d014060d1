import { allOrFirstFailure, invariant, SystemClock, UsageError } from '#foundation';
import { LogTimer, runFiles } from '#harness/stored';
import type {
  BlockedAttempt,
  Clock,
  Cluster,
  ClusterNode,
  CollectedAssertions,
  CollectedNode,
  Endpoint,
  FaultInjector,
  FirstStartFaults,
  NodeActivity,
  NodeEvents,
  NodeRestarts,
  StateDigest,
  StatusReport,
  Steering,
  StopNote,
  System,
  UnexpectedExit,
} from '#interfaces';
import { AdminPorts } from './admin-ports.ts';
import { explainRefusal, type SeenAttempt, searchedLines } from './blocked-attempts.ts';
import { ClusterAssertions } from './cluster-assertions.ts';
import { CostSampler } from './costs/cost-sampler.ts';
import { EngineError } from './docker/engine-error.ts';
import type { ClusterDriver, ClusterResources, NodeDriver } from './drivers.ts';
import { FirstStart } from './first-start.ts';
import { NodeFaultInjector } from './injectors/node-fault-injector.ts';
import { logTail } from './log-file.ts';
import { Node } from './node.ts';
import { NodeFolders } from './node-folders.ts';
import { NodeListeners } from './node-listeners.ts';
import { RefusedCluster } from './refused-cluster.ts';
import { SideCrashes } from './side-crashes.ts';
import { StartOrder } from './start-order.ts';

export type NodeClusterParts = Readonly<{
  driver: ClusterDriver;
  system: System;
  runDirectory: string;
  readyTimeoutMs: number;
  /** Default: false. */
  isSimulated?: boolean;
  /** As in `NodeParts`. */
  intervalMs?: number | undefined;
  firstStartFaults?: FirstStartFaults | undefined;
  /** Awaited before the driver removes anything. It does not fail. */
  beforeRemoval?: (() => Promise<void>) | undefined;
}>;

/** `remove`: all that the nodes had, when they have ended. */
type StartedParts = NodeClusterParts & Readonly<{ remove: () => Promise<void> }>;

const stopTimeoutMs = 5_000;

/** Starts all nodes and waits until each is ready. Removes everything when that fails. @throws OperatingError, UsageError */
export async function startCluster(parts: NodeClusterParts, signal: AbortSignal): Promise<Cluster> {
  let cluster: NodeCluster | null = null;
  const { driver, runDirectory, system, isSimulated = false } = parts;
  // A simulation has made the folders of its nodes private already.
  const secrets = isSimulated ? {} : system.secrets;
  const folders = new NodeFolders({ runDirectory, secrets, needsDisk: driver.keepsDataHere === true });
  const assertions = new ClusterAssertions({ ...parts, folders });
  const remove = async (): Promise<void> => {
    try {
      await driver.remove();
    } finally {
      assertions[Symbol.dispose]();
      await folders[Symbol.asyncDispose]();
    }
  };
  parts.system.firstSteps?.expect();
  try {
    cluster = new NodeCluster({ ...parts, remove }, await driver.create(signal, assertions, folders), assertions);
    parts.system.onStage?.('process');
    await cluster.firstStart.perform(signal);
    return cluster;
  } catch (error) {
    if (error instanceof UsageError && !(error instanceof RefusedCluster))
      explainRefusal(error, await (cluster?.blockedAttempts() ?? attemptsOf(parts.driver, [])).catch(() => []));
    if (cluster === null) await parts.beforeRemoval?.();
    await (cluster?.[Symbol.asyncDispose]() ?? remove());
    throw error;
  }
}

/** If a container is missing, the watch of the engine tells that. @throws EngineError, because an unseen attempt could explain a crash */
async function attemptsOf(driver: ClusterDriver, nodes: readonly Node[]): Promise<readonly SeenAttempt[]> {
  const logOf = async (name: string): Promise<string> => {
    const node = nodes.find((one) => one.node === name);
    if (node === undefined) return '';
    await node.logTail(); // it saves the log
    return logTail(node.driver.files.log, searchedLines).catch(() => ''); // a node that never ran has none
  };
  const unlessOfEngine = (error: unknown): readonly SeenAttempt[] => {
    if (error instanceof EngineError && ![404, 409].includes(error.statusCode ?? 0)) throw error;
    return [];
  };
  return (await driver.blockedAttempts?.(logOf).catch(unlessOfEngine)) ?? [];
}

/** A cluster of real nodes, for every driver. */
class NodeCluster implements Cluster {
  readonly nodes: readonly string[];
  readonly roles: Cluster['roles'];
  readonly clock: Clock = new SystemClock();
  readonly faults: FaultInjector;
  readonly membership: Cluster['membership'];
  readonly steering: Steering | null;
  readonly listen: NodeEvents;
  readonly hosts: Cluster['hosts'];
  readonly lost: Cluster['lost'];
  readonly traps: Cluster['traps'];
  readonly calls: Cluster['calls'];
  readonly gate: Cluster['gate'];
  readonly firstStart: FirstStart;
  readonly #listeners: NodeListeners;
  readonly #parts: StartedParts;
  readonly #resources: ClusterResources;
  readonly #members: readonly Node[];
  /** Without the nodes that only a change of the quorums starts. */
  readonly #first: readonly Node[];
  readonly #logTimers: readonly LogTimer[];
  /** Null: the simulator counts. */
  readonly #costs: CostSampler | null;
  readonly #order: StartOrder;
  readonly #adminPorts: AdminPorts;
  readonly #assertions: ClusterAssertions;
  readonly #unexpectedExits: UnexpectedExit[] = [];
  readonly #sideCrashes: SideCrashes;
  readonly #deviations = new Set<string>();
  /** Null until `collect`. */
  #blocked: readonly BlockedAttempt[] | null = null;
  #isRemoved = false;

  constructor(parts: StartedParts, resources: ClusterResources, assertions: ClusterAssertions) {
    const { system, runDirectory, readyTimeoutMs } = parts;
    const { drivers, links, badLinks = null, packets = null, steering, startsFirstAlone = false } = resources;
    this.#parts = parts;
    this.#resources = resources;
    this.#assertions = assertions;
    const { nodes, roles } = system.firstMembers ?? system;
    this.nodes = nodes;
    this.roles = roles;
    this.membership = system.firstMembers && { first: nodes, present: new Set(nodes) };
    this.hosts = resources.hosts;
    this.traps = resources.traps;
    this.calls = resources.calls;
    this.gate = resources.gate;
    this.#listeners = resources.listeners ?? new NodeListeners();
    this.listen = this.#listeners.listen;
    this.#sideCrashes = new SideCrashes({
      clock: this.clock,
      allowedExits: system.allowedExits ?? [],
      onCrash: (exit) => void this.#unexpectedExits.push(exit),
    });
    this.#adminPorts = new AdminPorts(runDirectory);
    this.#members = drivers.map((driver) => this.#member(driver));
    this.#first = this.#members.filter(({ node }) => nodes.includes(node));
    this.#order = new StartOrder(this.#members, {
      roles,
      startsFirstAlone,
      timeoutMs: readyTimeoutMs,
    });
    this.firstStart = new FirstStart({
      ...parts,
      cluster: this,
      resources,
      members: this.#members,
      first: this.#first,
      order: this.#order,
      exits: this.#unexpectedExits,
      sideCrashes: this.#sideCrashes,
    });
    const losses = [resources.lost, resources.router?.broken, this.firstStart.refused].flatMap((one) => one ?? []);
    this.lost = losses.length === 0 ? undefined : AbortSignal.any(losses);
    this.faults = new NodeFaultInjector({
      nodes: this.#members,
      system,
      membership: this.membership,
      places: () => this.#places,
      links,
      badLinks,
      packets,
      networks: resources.networks,
      interferences: resources.interferences,
      traps: resources.traps,
      readyTimeoutMs,
      clock: this.clock,
      quorumNodes: drivers.flatMap((driver) => system.quorumControl?.nodeAt(driver.node, () => driver.address) ?? []),
    });
    const adminPort = (node: string): number | null => this.#named(node).driver.address.adminPort;
    this.steering = steering?.support.steer(this.nodes, steering.gate, adminPort) ?? null;
    this.#logTimers = [...drivers, ...(resources.sideServices ?? [])].map((one) => new LogTimer(one, this.clock));
    this.#costs = parts.isSimulated === true ? null : new CostSampler(resources, this.clock);
  }

  connect(node: string): Endpoint {
    const member = this.#named(node);
    return member.driver.connect?.(() => member.address) ?? this.#parts.system.connect(member.address);
  }

  addressOf(node: string): Node['address'] {
    return this.#named(node).address;
  }

  status(node: string, timeoutMs: number): Promise<StatusReport | null> {
    return this.#named(node).status(timeoutMs);
  }

  digest(node: string, timeoutMs: number): Promise<StateDigest | null> {
    return this.#named(node).ask((at) => this.#parts.system.digest?.(at, timeoutMs));
  }

  saveData(node: string): Promise<() => Promise<void>> {
    return this.#named(node).saveData();
  }

  openPorts(node: string): Promise<readonly number[]> {
    const { driver } = this.#named(node);
    return driver.triedPorts?.() ?? driver.openPorts();
  }

  async listening(node: string): ReturnType<NonNullable<Cluster['listening']>> {
    return this.#named(node).driver.listening?.(node);
  }

  async ready(timeoutMs: number, signal: AbortSignal, only: readonly string[] = this.nodes): Promise<void> {
    const asked = this.#first.filter(({ node }) => only.includes(node));
    await Promise.all(asked.map((node) => node.ready(timeoutMs, signal)));
    await this.#resources.proxies?.ready(timeoutMs, signal);
  }

  logTail(node: string): Promise<string> {
    return this.#named(node).logTail();
  }

  unexpectedExits(): readonly UnexpectedExit[] {
    return this.#unexpectedExits;
  }

  async restartCrashed(nodes: readonly string[], signal: AbortSignal): Promise<void> {
    const exits = this.#unexpectedExits;
    const restart = async (node: Node): Promise<void> => {
      const [restartedAtNs, count] = [this.clock.nowNs(), exits.length];
      if (!(await node.startAfterCrash())) return;
      for (const [place, exit] of exits.slice(0, count).entries())
        if (exit.node === node.node) exits[place] = { ...exit, restartedAtNs };
      // The recovery of the run waits for it again, and tells why it is not ready.
      await node.ready(this.#parts.readyTimeoutMs, signal).catch(() => undefined);
    };
    await allOrFirstFailure(nodes.map((node) => restart(this.#named(node))));
  }

  hasExitedForGood(node: string): boolean {
    return this.#named(node).hasExitedForGood;
  }

  restarts(): readonly NodeRestarts[] {
    return this.#members.flatMap(({ lives }) => lives.restarts ?? []);
  }

  stopNotes(): readonly StopNote[] {
    return this.#members.flatMap(({ stopNotes }) => stopNotes);
  }

  activity(): readonly NodeActivity[] {
    return this.#first.map(({ lives, driver }) => ({
      ...lives.activity,
      ...(driver.traffic && { traffic: driver.traffic() }),
    }));
  }

  deviations(): readonly string[] {
    return [...this.#deviations, ...this.#members.flatMap(({ serverClocks }) => serverClocks?.deviation?.() ?? [])];
  }

  async blockedAttempts(): Promise<readonly BlockedAttempt[]> {
    if (this.#blocked !== null) return this.#blocked;
    return (await attemptsOf(this.#parts.driver, this.#members)).map(({ firstAgoMs, ...attempt }) =>
      firstAgoMs === undefined
        ? attempt
        : { ...attempt, firstAtMs: Math.round(this.clock.nowNs() / 1e6 - firstAgoMs()) },
    );
  }

  assertions(): CollectedAssertions {
    return this.#assertions.read();
  }

  offDisk(): ReturnType<NonNullable<Cluster['offDisk']>> {
    return this.#members.flatMap(({ node, offDisk }) => (offDisk?.path ? [{ node, path: offDisk.path }] : []));
  }

  runningCode(): ReturnType<NonNullable<Cluster['runningCode']>> {
    return this.#members.flatMap((node) => node.runningCode ?? []);
  }

  async collect(signal: AbortSignal): Promise<readonly CollectedNode[]> {
    await this.firstStart.refuseDatagrams();
    this.#costs?.save(runFiles(this.#parts.runDirectory).costs);
    const restarting = this.#members.filter(({ comesBack }) => comesBack);
    if (restarting.length > 0) await Promise.all(restarting.map(({ lives }) => lives.staysUp(signal)));
    const { sideServices = [] } = this.#resources;
    if (sideServices.length > 0) await this.#sideCrashes.end();
    for (const service of sideServices) await service.saveLog();
    this.#blocked = await this.blockedAttempts();
    this.#resources.router?.end();
    for (const { driver, offDisk } of this.#members.filter(({ driver }) => driver.processes !== undefined)) {
      await offDisk?.look();
      await this.#assertions.findUnheardSdk(driver);
    }
    for (const { driver } of this.#members) driver.beginEnd?.();
    await allOrFirstFailure(this.#members.map((node) => node.stop(stopTimeoutMs)));
    await this.#assertions.findOtherLibraries(this.#resources.drivers);
    const { system, runDirectory } = this.#parts;
    const claims = await system.claims?.collect(
      await Promise.all(this.#members.map((node) => node.output())),
      runDirectory,
    );
    return [
      ...this.#members.map(({ node, driver }) => ({
        ...driver.files.collected(node, system.records),
        ...(claims !== undefined && { claims: claims.get(node) ?? null }),
      })),
      ...sideServices.map(({ name: node, files: { log } }) => ({
        node,
        journal: null,
        trace: null,
        log,
        isSideService: true,
      })),
    ];
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (this.#isRemoved) return;
    this.#costs?.[Symbol.dispose]();
    this.firstStart[Symbol.dispose]();
    void this.#sideCrashes.end();
    if (this.#parts.beforeRemoval !== undefined) await this.#parts.beforeRemoval();
    this.#resources.router?.end();
    await Promise.all(this.#members.map((node) => node.close()));
    this.#parts.system.endProbes?.();
    for (const timer of this.#logTimers) timer.close();
    this.#adminPorts[Symbol.dispose]();
    await this.#parts.remove();
    this.#isRemoved = true;
  }

  #member(driver: NodeDriver): Node {
    const member: Node = new Node({
      driver,
      system: this.#parts.system,
      all: this.#resources.drivers,
      intervalMs: this.#parts.intervalMs,
      occasion: () => this.#order.occasionOf(member),
      onReady: ({ node, adminPort }) => {
        this.firstStart.noteReady(node);
        if (adminPort !== null) this.#adminPorts.add(node, adminPort);
      },
      onEvent: (kind) => {
        if (kind === 'exit') this.#assertions.noteExit(driver.node);
        this.#listeners.emit({ kind, node: driver.node });
      },
      onUnexpectedExit: (end) => void this.#unexpectedExits.push({ ...end, atNs: this.clock.nowNs() }),
      onDeviation: (sentence) => void this.#deviations.add(sentence),
    });
    return member;
  }

  /** A node may have another address after each start. */
  get #places(): readonly ClusterNode[] {
    return this.#first.map(({ driver }, index) => {
      const { node: name, client, hasGivenPort, adminPort: _, cluster: _all, ...names } = driver.address;
      return {
        name,
        index,
        address: client.host,
        ...(hasGivenPort === true && { port: client.port }),
        ...names,
        all: this.nodes,
      };
    });
  }

  #named(name: string): Node {
    const found = this.#members.find(({ node }) => node === name);
    invariant(found !== undefined, 'a cluster has the requested node', { name });
    return found;
  }
}
