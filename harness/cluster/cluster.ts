import { invariant, OperatingError, SystemClock, UsageError } from '#foundation';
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
  FirstSteps,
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
import { roleOfNode } from '#nemesis';
import { AdminPorts } from './admin-ports.ts';
import { explainRefusal, type SeenAttempt, searchedLines } from './blocked-attempts.ts';
import { ClusterAssertions } from './cluster-assertions.ts';
import { CostSampler } from './costs/cost-sampler.ts';
import { EngineError } from './docker/engine-error.ts';
import type { ClusterDriver, ClusterResources, NodeDriver } from './drivers.ts';
import { NodeFaultInjector } from './injectors/node-fault-injector.ts';
import { logTail } from './log-file.ts';
import { Node } from './node.ts';
import { NodeFolders } from './node-folders.ts';
import { NodeListeners } from './node-listeners.ts';
import { NodeNotReady } from './node-not-ready.ts';
import { OutsideWatch } from './outside-watch.ts';
import { RefusedCluster } from './refused-cluster.ts';
import { SideCrashes } from './side-crashes.ts';
import { StartOrder } from './start-order.ts';
import { startUnderFaults } from './start-under-faults.ts';
import { withNodeLog } from './with-node-log.ts';

/** Nodes that wait for each other repeat their messages within this time. */
const datagramWaitMs = 1000;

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
    await cluster.start(signal);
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
  readonly #outside: OutsideWatch | null;
  readonly #wereReady = new Set<string>();
  readonly #deviations = new Set<string>();
  /** Null until `collect`. */
  #blocked: readonly BlockedAttempt[] | null = null;
  /** From the end of the first start on, because nodes may send their first datagram at any time. */
  #datagrams: ReturnType<NonNullable<ClusterResources['watchDatagrams']>> | undefined;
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
    this.#outside = resources.outside ? new OutsideWatch(resources.outside, system.secrets) : null;
    const losses = [resources.lost, resources.router?.broken, this.#outside?.refused].flatMap((one) => one ?? []);
    this.lost = losses.length === 0 ? undefined : AbortSignal.any(losses);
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

  /** A dial to another machine is the cause to report, also if the start fails for lack of its answer. */
  start(signal: AbortSignal): Promise<void> {
    const outside = this.#outside;
    if (outside === null) return this.#start(signal);
    return this.#start(AbortSignal.any([signal, outside.refused]))
      .then(() => outside.check())
      .finally(() => outside.refused.throwIfAborted());
  }

  async #start(signal: AbortSignal): Promise<void> {
    const { system, readyTimeoutMs, firstStartFaults: faults } = this.#parts;
    for (const { driver } of this.#members) if (driver.fillData !== undefined) await driver.fillData(signal);
    const startAll = async (timeoutMs: number, until: AbortSignal): Promise<void> => {
      this.#wereReady.clear();
      for (const group of this.#order.firstGroups) {
        await Promise.all(group.map((node) => this.#firstReady(node, firstStart(node, timeoutMs, until), until)));
      }
    };
    const prepareRoles = (): Promise<void> => this.#prepareRoles(signal);
    if (system.roleSteps !== undefined) await prepareRoles();
    const exits = this.#unexpectedExits;
    const parts = { cluster: this, nodes: this.#first, exits, startAll, prepareRoles, readyTimeoutMs };
    try {
      await (faults === undefined ? startAll(readyTimeoutMs, signal) : startUnderFaults(faults, parts, signal));
    } catch (error) {
      using late = exits.length === 0 && !signal.aborted ? this.#resources.watchDatagrams?.() : undefined;
      if (late !== undefined) await late.refuse(datagramWaitMs);
      throw error;
    }
    const datagrams = (this.#datagrams = this.#resources.watchDatagrams?.());
    try {
      await this.#prepare(signal);
    } catch (error) {
      if (datagrams !== undefined && exits.length === 0) await datagrams.refuse(0);
      throw error;
    }
    if (datagrams !== undefined) await datagrams.refuse(0);
  }

  /** What follows when all nodes are ready for the first time. */
  async #prepare(signal: AbortSignal): Promise<void> {
    const { system, readyTimeoutMs } = this.#parts;
    if (system.firstSteps !== undefined) await this.#performSteps(system.firstSteps, this.#first, signal);
    await this.#resources.proxies?.ready(readyTimeoutMs, signal);
    await allOrFirstFailure(this.#first.map(async ({ serverClocks }) => serverClocks?.check?.()));
    const [prepared] = this.#members;
    if (this.#outside !== null) await this.#outside.check();
    system.onStage?.('first operation');
    await withNodeLog(this, async () => prepared && system.prepare?.(prepared.address, signal), { system, signal });
    for (const { driver } of system.startsSynced === true ? this.#first : []) {
      const syncing = driver.syncDisk?.();
      if (syncing !== undefined) await syncing;
    }
    // A node that restarts may have needed all the others, and the steps above.
    for (const node of this.#first.filter(isOnTrial)) await this.#firstReady(node, stayUp(node, signal), signal);
    this.#sideCrashes.watch(this.#resources.sideServices ?? []);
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
    if (this.#datagrams !== undefined && this.#unexpectedExits.length === 0) await this.#datagrams.refuse(0);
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
    this.#outside?.[Symbol.dispose]();
    this.#datagrams?.[Symbol.dispose]();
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

  /** Starts the groups of nodes up to the last one that has steps. No fault hits those, because half a step may not be repeatable. */
  async #prepareRoles(signal: AbortSignal): Promise<void> {
    const { system, readyTimeoutMs } = this.#parts;
    const pending = new Map(system.roleSteps);
    for (const steps of pending.values()) steps.expect();
    for (const group of this.#order.firstGroups) {
      if (pending.size === 0) return;
      await Promise.all(group.map((node) => this.#firstReady(node, node.start(readyTimeoutMs, signal), signal)));
      for (const [role, steps] of pending) {
        const nodes = group.filter(({ node }) => roleOfNode(system, node)?.name === role);
        if (nodes.length > 0 && pending.delete(role)) await this.#performSteps(steps, nodes, signal);
      }
    }
  }

  /** The nodes only listen so far. If one exits, that is the cause to report, and not the step that misses it. */
  async #performSteps(steps: FirstSteps, nodes: readonly Node[], signal: AbortSignal): Promise<void> {
    const { system, readyTimeoutMs } = this.#parts;
    if (this.#outside !== null) await this.#outside.check();
    const beReady = (node: Node): Promise<void> => this.#firstReady(node, node.ready(readyTimeoutMs, signal), signal);
    for (const { node } of nodes) this.#wereReady.delete(node);
    await steps.perform(nodes, signal).catch(async (error: unknown) => {
      await Promise.all(nodes.filter(({ isRunning }) => !isRunning).map(beReady));
      if (!(error instanceof UsageError)) throw error;
      await withNodeLog(this, () => Promise.reject(error), { system, signal, node: nodes[0]?.node });
    });
    await Promise.all(nodes.map((node) => beReady(node).then(() => this.#wereReady.add(node.node))));
  }

  /** Waits for `ready`, and explains why a node has not become ready for the first time. */
  async #firstReady(node: Node, ready: Promise<void>, signal: AbortSignal): Promise<void> {
    const { system, readyTimeoutMs } = this.#parts;
    try {
      await ready;
    } catch (error) {
      const isNotReady = error instanceof OperatingError && error.code === 'NODE_NOT_READY';
      if (!isNotReady || signal.aborted || node.isClosed) throw error;
      const failure = system.failedStart?.(await node.failedStart(readyTimeoutMs)) ?? error;
      if (!(failure instanceof UsageError)) throw failure;
      const blocked = await this.blockedAttempts();
      explainRefusal(failure, blocked);
      if (system.goesOnAfter?.(failure, node.node) === true) return;
      const unexpectedExits = this.#unexpectedExits.filter(
        (exit) => this.#wereReady.has(exit.node) && !isOnTrial(this.#named(exit.node)),
      );
      throw new RefusedCluster(failure.message, { unexpectedExits, blocked, assertions: this.assertions() });
    }
  }

  #member(driver: NodeDriver): Node {
    const member: Node = new Node({
      driver,
      system: this.#parts.system,
      all: this.#resources.drivers,
      intervalMs: this.#parts.intervalMs,
      occasion: () => this.#order.occasionOf(member),
      onReady: ({ node, adminPort }) => {
        this.#wereReady.add(node);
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

/** Whether a node has started well only if it stays up, because it restarts, or because no client would miss it. */
function isOnTrial({ role }: Node): boolean {
  return role !== undefined && (role.restarts === true || !(role.servesClients || role.votes === true));
}

/** A node without a port is ready at once, so the roles after it wait until it has run for a while. */
function firstStart(node: Node, timeoutMs: number, signal: AbortSignal): Promise<void> {
  const ready = node.start(timeoutMs, signal);
  const { isPortless = false, restarts = false } = node.role ?? {};
  return isPortless && !restarts && isOnTrial(node) ? ready.then(() => stayUp(node, signal)) : ready;
}

async function stayUp({ node, lives }: Node, signal: AbortSignal): Promise<void> {
  if (!(await lives.staysUp(signal))) throw new NodeNotReady(node, 'did not stay up.');
}

/** Like `Promise.all`, but fails only after all tasks have ended, so that everything can be removed. */
export async function allOrFirstFailure<T>(tasks: readonly Promise<T>[]): Promise<readonly T[]> {
  await Promise.allSettled(tasks);
  return Promise.all(tasks);
}
