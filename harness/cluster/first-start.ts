import { allOrFirstFailure, OperatingError, UsageError } from '#foundation';
import type { Cluster, FirstStartFaults, FirstSteps, System, UnexpectedExit } from '#interfaces';
import { roleOfNode } from '#nemesis';
import { explainRefusal } from './blocked-attempts.ts';
import type { ClusterResources } from './drivers.ts';
import type { Node } from './node.ts';
import { NodeNotReady } from './node-not-ready.ts';
import { OutsideWatch } from './outside-watch.ts';
import { RefusedCluster } from './refused-cluster.ts';
import type { SideCrashes } from './side-crashes.ts';
import type { StartOrder } from './start-order.ts';
import { startUnderFaults } from './start-under-faults.ts';
import { withNodeLog } from './with-node-log.ts';

/** `first`: the `members` without those that only a change of the quorums starts. `exits`: the list of the cluster, as it grows. */
export type FirstStartParts = Readonly<{
  cluster: Cluster & Required<Pick<Cluster, 'blockedAttempts' | 'assertions'>>;
  system: System;
  resources: ClusterResources;
  members: readonly Node[];
  first: readonly Node[];
  order: StartOrder;
  exits: UnexpectedExit[];
  sideCrashes: SideCrashes;
  readyTimeoutMs: number;
  firstStartFaults?: FirstStartFaults | undefined;
}>;

/** Nodes that wait for each other repeat their messages within this time. */
const datagramWaitMs = 1000;

/** Brings a new cluster to its first operation, or refuses it. Its watches for dials and datagrams go on until it is disposed. */
export class FirstStart implements Disposable {
  readonly #parts: FirstStartParts;
  readonly #outside: OutsideWatch | null;
  readonly #wereReady = new Set<string>();
  /** From the end of the start on, because nodes may send their first datagram at any time. */
  #datagrams: ReturnType<NonNullable<ClusterResources['watchDatagrams']>> | undefined;

  constructor(parts: FirstStartParts) {
    const { resources, system } = parts;
    this.#parts = parts;
    this.#outside = resources.outside ? new OutsideWatch(resources.outside, system.secrets) : null;
  }

  /** It aborts when a service dials another machine. Undefined: nobody looks for that. */
  get refused(): AbortSignal | undefined {
    return this.#outside?.refused;
  }

  noteReady(node: string): void {
    this.#wereReady.add(node);
  }

  /** @throws UsageError if the nodes have sent each other datagrams that nothing carries */
  async refuseDatagrams(): Promise<void> {
    if (this.#parts.exits.length === 0) await this.#datagrams?.refuse(0);
  }

  [Symbol.dispose](): void {
    this.#outside?.[Symbol.dispose]();
    this.#datagrams?.[Symbol.dispose]();
  }

  /** A dial to another machine is the cause to report, also if the start fails for lack of its answer. */
  perform(signal: AbortSignal): Promise<void> {
    const outside = this.#outside;
    if (outside === null) return this.#perform(signal);
    return this.#perform(AbortSignal.any([signal, outside.refused]))
      .then(() => outside.check())
      .finally(() => outside.refused.throwIfAborted());
  }

  async #perform(signal: AbortSignal): Promise<void> {
    const { system, readyTimeoutMs, firstStartFaults: faults } = this.#parts;
    for (const { driver } of this.#parts.members) if (driver.fillData !== undefined) await driver.fillData(signal);
    const startAll = async (timeoutMs: number, until: AbortSignal): Promise<void> => {
      this.#wereReady.clear();
      for (const group of this.#parts.order.firstGroups) {
        await Promise.all(group.map((node) => this.#firstReady(node, firstStart(node, timeoutMs, until), until)));
      }
    };
    const prepareRoles = (): Promise<void> => this.#prepareRoles(signal);
    if (system.roleSteps !== undefined) await prepareRoles();
    const exits = this.#parts.exits;
    const parts = {
      cluster: this.#parts.cluster,
      nodes: this.#parts.first,
      exits,
      startAll,
      prepareRoles,
      readyTimeoutMs,
    };
    try {
      await (faults === undefined ? startAll(readyTimeoutMs, signal) : startUnderFaults(faults, parts, signal));
    } catch (error) {
      using late = exits.length === 0 && !signal.aborted ? this.#parts.resources.watchDatagrams?.() : undefined;
      if (late !== undefined) await late.refuse(datagramWaitMs);
      throw error;
    }
    const datagrams = (this.#datagrams = this.#parts.resources.watchDatagrams?.());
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
    if (system.firstSteps !== undefined) await this.#performSteps(system.firstSteps, this.#parts.first, signal);
    await this.#parts.resources.proxies?.ready(readyTimeoutMs, signal);
    await allOrFirstFailure(this.#parts.first.map(async ({ serverClocks }) => serverClocks?.check?.()));
    const [prepared] = this.#parts.members;
    if (this.#outside !== null) await this.#outside.check();
    system.onStage?.('first operation');
    await withNodeLog(this.#parts.cluster, async () => prepared && system.prepare?.(prepared.address, signal), {
      system,
      signal,
    });
    for (const { driver } of system.startsSynced === true ? this.#parts.first : []) {
      const syncing = driver.syncDisk?.();
      if (syncing !== undefined) await syncing;
    }
    // A node that restarts may have needed all the others, and the steps above.
    for (const node of this.#parts.first.filter(isOnTrial)) await this.#firstReady(node, stayUp(node, signal), signal);
    this.#parts.sideCrashes.watch(this.#parts.resources.sideServices ?? []);
  }

  /** Starts the groups of nodes up to the last one that has steps. No fault hits those, because half a step may not be repeatable. */
  async #prepareRoles(signal: AbortSignal): Promise<void> {
    const { system, readyTimeoutMs } = this.#parts;
    const pending = new Map(system.roleSteps);
    for (const steps of pending.values()) steps.expect();
    for (const group of this.#parts.order.firstGroups) {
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
      await withNodeLog(this.#parts.cluster, () => Promise.reject(error), { system, signal, node: nodes[0]?.node });
    });
    await Promise.all(nodes.map((node) => beReady(node).then(() => this.#wereReady.add(node.node))));
  }

  /** Waits for `ready`, and explains why a node has not become ready for the first time. */
  async #firstReady(node: Node, ready: Promise<void>, signal: AbortSignal): Promise<void> {
    const { system, readyTimeoutMs, members } = this.#parts;
    try {
      await ready;
    } catch (error) {
      const isNotReady = error instanceof OperatingError && error.code === 'NODE_NOT_READY';
      if (!isNotReady || signal.aborted || node.isClosed) throw error;
      const failure = system.failedStart?.(await node.failedStart(readyTimeoutMs)) ?? error;
      if (!(failure instanceof UsageError)) throw failure;
      const blocked = await this.#parts.cluster.blockedAttempts();
      explainRefusal(failure, blocked);
      if (system.goesOnAfter?.(failure, node.node) === true) return;
      const unexpectedExits = this.#parts.exits.filter(
        (exit) => this.#wereReady.has(exit.node) && !members.some((one) => one.node === exit.node && isOnTrial(one)),
      );
      throw new RefusedCluster(failure.message, {
        unexpectedExits,
        blocked,
        assertions: this.#parts.cluster.assertions(),
      });
    }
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
