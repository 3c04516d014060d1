import { join } from 'node:path';
import {
  type CommandOutcome,
  type Message,
  type NodeOptions,
  type RoundKind,
  roundKind,
  sentenceWords,
  type Value,
} from '#cluster-node';
import { type PaxosStatus, roundText } from '#cluster-node/system';
import { invariant, seededRng } from '#foundation';
import { MessageGate, NodeListeners, NodeNotReady, SimFaultInjector } from '#harness/cluster';
import type {
  Cluster,
  CollectedNode,
  Endpoint,
  FaultInjector,
  NodeEvents,
  QuorumNode,
  QuorumSystem,
  RunContext,
  Steering,
  UnexpectedExit,
} from '#interfaces';
import { BadLinks, clientsSender, equalNodes } from '#nemesis';
import { OracleViolation } from '../cluster/oracles/violation.ts';
import { SimCluster } from '../cluster/sim-cluster.ts';
import { type SimEvent, type SimObserver } from '../cluster/sim-event.ts';
import { type MessageFate } from '../cluster/sim-network.ts';
import { type SimNode } from '../cluster/sim-node.ts';
import { cueOf } from './cue-of.ts';
import { fateOnBadLink } from './fate-on-bad-link.ts';
import { SimEndpoint, type SimPort } from './sim-endpoint.ts';
import { SimLinks } from './sim-links.ts';
import { SimNodeFiles } from './sim-node-files.ts';
import { simQuorumNode } from './sim-quorum-node.ts';
import { SimRecordedEvents } from './sim-recorded-events.ts';
import { SimTraffic } from './sim-seen-traffic.ts';
import { SimSteering } from './sim-steering.ts';
import { VirtualClock } from './virtual-clock.ts';

type Listener = (outcome: CommandOutcome | null) => void;

const settings = {
  network: { delayMinMs: 0.1, delayMaxMs: 1, straggling: 0.002, lost: 0.001, duplicated: 0.001 },
  disk: { syncMinMs: 0.1, syncMaxMs: 1.5 },
} as const;

/**
 * A node takes a snapshot when its journal has grown by this much, which takes about two minutes. Without snapshots, each restart would
 * execute and trace the whole log again, so the cost of a run would grow with the square of its length.
 */
const snapshotBytes = 4 * 2 ** 20;

/** The network for schedules of messages: each released message arrives, once and in order. */
const inOrder = { delayMinMs: 0.5, delayMaxMs: 0.5, straggling: 0, lost: 0, duplicated: 0 } as const;

type SimContext = Pick<RunContext, 'directory' | 'steered' | 'linkDelayMs' | 'linkDelaysMs' | 'seed'>;

/**
 * Adapts a simulated cluster to the interface of all clusters. When an oracle finds a violation, the cluster stops at that
 * event, and the violation is reported as a node alarm. A steered cluster continues until the end of its schedule, and
 * collects the violations. Nodes that have unsafe quorums and may choose between two values also continue, because such a run is there to
 * show the harm.
 */
export class SimRunCluster implements Cluster {
  readonly nodes: readonly string[];
  readonly roles: Cluster['roles'];
  readonly clock: VirtualClock;
  readonly faults: FaultInjector;
  readonly steering: Steering | null;
  readonly listen: NodeEvents;
  readonly #watchers = new NodeListeners();
  readonly #sim: SimCluster;
  readonly #links: SimLinks;
  readonly #directory: string;
  readonly #quorums: QuorumSystem;
  readonly #traffic: SimTraffic;
  readonly #events = new SimRecordedEvents();
  readonly #files: readonly SimNodeFiles[];
  readonly #listeners = new Map<string, Map<Value, Set<Listener>>>();
  readonly #exits: UnexpectedExit[] = [];
  readonly #alarms = new Map<string, string[]>();
  readonly #alarmsAtMs: Record<string, number> = {};
  readonly #objections = new Set<string>();
  readonly #alarmedOracles = new Set<string>();
  /** Null after the run, so that node shutdown is not reported as events. */
  #observer: SimObserver | null;

  constructor(
    options: NodeOptions,
    { directory, steered = false, linkDelayMs = 0, linkDelaysMs, seed }: SimContext,
    observer: SimObserver | null = null,
  ) {
    this.nodes = options.names;
    this.roles = equalNodes(this.nodes).roles;
    this.listen = this.#watchers.listen;
    this.#directory = directory;
    this.#files = this.nodes.map((node) => new SimNodeFiles(directory, node));
    this.#traffic = new SimTraffic(
      this.nodes,
      options,
      settings.network.delayMaxMs + Math.max(linkDelayMs, ...(linkDelaysMs ?? []).flat()),
      (node, lines) => this.#filesOf(this.#index(node)).traffic.append(lines),
    );
    this.#observer = observer;
    const { quorums, onBrokenPick, reads, roundsBy, rules } = options;
    this.#quorums = quorums;
    const { disk } = settings;
    const delays = linkDelaysMs === undefined ? { linkDelayMs } : { linkDelayMs, linkDelaysMs };
    const network = { ...settings.network, ...(steered ? inOrder : {}), ...delays };
    const badLinks = new BadLinks(seededRng(seed).fork('links'));
    const gate = steered ? new MessageGate() : null;
    const showsHarm = options.unsafeQuorums && onBrokenPick === 'choose';
    const goOn = (violation: OracleViolation): void =>
      steered ? this.#keepObjection(violation) : this.#raiseAlarm(violation);
    const onViolation = steered || showsHarm ? goOn : undefined;
    const fateOf = (from: number, to: number, message: Message): MessageFate | null => {
      const link = { from: this.nodes[from] ?? '', to: this.nodes[to] ?? '' };
      return fateOnBadLink(badLinks.delaysOf(link, () => JSON.stringify(message).length, this.#sim.time.nowMs));
    };
    this.#sim = new SimCluster(
      {
        quorums,
        onBrokenPick,
        reads,
        roundsBy,
        rules,
        network,
        disk,
        seed,
        gate,
        onViolation,
        fateOf,
        snapshotBytes,
        archive: (node, firstFrame, bytes) => this.#filesOf(node).archive(firstFrame, bytes),
      },
      {
        observe: (event) => {
          this.#observer?.observe(event, this.#sim);
          this.#events.observe(event, this.#sim);
          this.#traffic.take(event, this.#sim.time.nowMs);
          this.#take(event);
        },
      },
    );
    this.clock = new VirtualClock(this.#sim.time, (error) => this.#onFailure(error));
    this.#links = new SimLinks(this.nodes, this.#sim.network, this.clock);
    this.faults = new SimFaultInjector({
      clock: this.clock,
      nodes: this.nodes,
      nodeNamed: (name) => this.#node(name),
      links: this.#links,
      badLinks,
      quorumNodes: this.nodes.map((node) => this.#quorumNode(node)),
      guarded: (act) => this.#guarded(act),
    });
    this.steering = gate === null ? null : new SimSteering(this.nodes, gate, (name) => this.#node(name));
    this.#sim.start();
  }

  /** The distinct oracle violations of a steered cluster, in order. */
  get objections(): readonly string[] {
    return [...this.#objections];
  }

  connect(node: string): Endpoint {
    const port: SimPort = {
      node,
      isReachable: () => !this.#links.isCut({ from: clientsSender, to: node }),
      isListening: () => this.#node(node).isReady,
      submit: (value) => this.#sim.submit(this.#index(node), value),
      onAnswer: (value, answered) => this.#listen(node, value, answered),
    };
    return new SimEndpoint(port, this.clock, this.#sim.time);
  }

  #quorumNode(node: string): QuorumNode {
    return simQuorumNode({
      node: this.#node(node),
      planned: this.#quorums,
      clock: this.clock,
      time: this.#sim.time,
      submit: (value) => this.#sim.submit(this.#index(node), value),
      onAnswer: (value, answered) => this.#listen(node, value, answered),
    });
  }

  async status(name: string): Promise<PaxosStatus | null> {
    const node = this.#node(name);
    const alarms = this.#alarmsOf(name);
    if (node.status === null && alarms.length === 0) return null;
    const { round = 0, leads = false, leader = null, chosenThrough = 0, applied = 0 } = node.status ?? {};
    const kind: RoundKind = node.status === null ? 'classic' : roundKind(node.status.round);
    const inOffice = { number: round, kind };
    return {
      node: name,
      incarnation: node.incarnation,
      leads,
      leader: leader === null ? null : this.#name(leader),
      round: inOffice,
      roundText: roundText(inOffice),
      chosenThrough,
      applied,
      alarms,
      ...(alarms.length > 0 && { alarmsAtMs: this.#alarmsAtMs }),
    };
  }

  async digest(name: string): Promise<Readonly<{ applied: number; digest: string }> | null> {
    const { status, digest } = this.#node(name);
    return status === null || digest === null ? null : { applied: status.applied, digest };
  }

  async ready(timeoutMs: number, signal: AbortSignal): Promise<void> {
    const untilNs = this.clock.nowNs() + timeoutMs * 1e6;
    for (;;) {
      const waiting = this.nodes.filter((name) => !this.#node(name).isReady);
      const [first] = waiting;
      if (first === undefined) return;
      if (this.clock.nowNs() >= untilNs) {
        throw new NodeNotReady(first, `was not ready within ${timeoutMs} ms of virtual time.`);
      }
      await this.clock.sleep(10, signal);
    }
  }

  unexpectedExits(): readonly UnexpectedExit[] {
    return this.#exits;
  }

  async collect(): Promise<readonly CollectedNode[]> {
    const isViolated = this.#objections.size > 0 || [...this.#alarms.values()].some((alarms) => alarms.length > 0);
    if (isViolated) this.#events.write(join(this.#directory, 'nodes'));
    this.#traffic.flush();
    return this.#files.map((files, node) => files.collect(this.#sim.node(node).journal));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#end();
  }

  #take(event: SimEvent): void {
    const { kind } = event;
    const cue = cueOf(event);
    if (cue !== null) this.#watchers.emit({ kind: cue.kind, node: this.#name(cue.node) });
    if (kind === 'trace') this.#writeTrace(event);
    else if (kind === 'answered') this.#answer(this.#name(event.node), event.value, event.outcome);
    else if (kind === 'alarm') this.#alarmsOf(this.#name(event.node)).push(event.message);
    else if (kind === 'crashed') this.#loseClients(this.#name(event.node));
    else if (kind === 'halted') {
      const { node, reason } = event;
      this.#exits.push({ node: this.#name(node), atNs: this.clock.nowNs(), status: 'halted', logTail: reason });
    }
  }

  #writeTrace({ node, trace }: Extract<SimEvent, { kind: 'trace' }>): void {
    const { incarnation } = this.#sim.node(node);
    this.#filesOf(node).trace({ ...trace, atNs: this.clock.nowNs(), incarnation });
    if (trace.kind === 'alarm') this.#alarmsOf(this.#name(node)).push(trace.message);
  }

  /** Applies a change outside of a virtual-time event. The oracles check it too. */
  #guarded(act: () => void): void {
    try {
      act();
    } catch (error) {
      this.#onFailure(error);
    }
  }

  #onFailure(error: unknown): void {
    if (!(error instanceof OracleViolation)) throw error;
    this.#raiseAlarm(error);
    this.#end();
  }

  /** Only the first violation of each oracle counts, because the later ones follow from it. */
  #raiseAlarm(error: OracleViolation): void {
    if (this.#alarmedOracles.has(error.oracle)) return;
    this.#alarmedOracles.add(error.oracle);
    this.#tellViolation(error);
    const { message } = error;
    const [first = ''] = this.nodes;
    const named = this.nodes.find((name) => name === error.node);
    const seconds = (this.clock.nowNs() / 1e9).toFixed(2);
    const alarm = `the ${error.oracle} oracle objects: ${sentenceWords(message)} (at ${seconds} s)`;
    this.#alarmsOf(named ?? first).push(alarm);
    this.#alarmsAtMs[alarm] = Number(seconds) * 1000;
  }

  /** A steered cluster may report the same violation at many events. */
  #keepObjection(violation: OracleViolation): void {
    if (this.#objections.has(violation.message)) return;
    this.#objections.add(violation.message);
    this.#tellViolation(violation);
  }

  #tellViolation({ oracle, message }: OracleViolation): void {
    const violation = { kind: 'violation', judge: oracle, message } as const;
    this.#observer?.observe(violation, this.#sim);
    this.#events.observe(violation, this.#sim);
  }

  /** Drops all unfinished writes, so that they cannot cause an oracle violation later. */
  #end(): void {
    this.#observer = null;
    for (const node of this.#sim.nodes) node.crash(0);
  }

  #listen(node: string, value: Value, listener: Listener): () => void {
    const byValue = this.#listeners.get(node) ?? new Map<Value, Set<Listener>>();
    this.#listeners.set(node, byValue);
    byValue.set(value, (byValue.get(value) ?? new Set()).add(listener));
    return () => {
      const listeners = byValue.get(value);
      if (listeners?.delete(listener) === true && listeners.size === 0) byValue.delete(value);
    };
  }

  #answer(node: string, value: Value, outcome: CommandOutcome): void {
    const listeners = this.#listeners.get(node)?.get(value) ?? [];
    this.#listeners.get(node)?.delete(value);
    for (const listener of listeners) listener(outcome);
  }

  /** A process's connections close when it exits. */
  #loseClients(node: string): void {
    const byValue = this.#listeners.get(node);
    this.#listeners.delete(node);
    for (const listeners of byValue?.values() ?? []) for (const listener of listeners) listener(null);
  }

  #node(name: string): SimNode {
    return this.#sim.node(this.#index(name));
  }

  #index(name: string): number {
    const index = this.nodes.indexOf(name);
    invariant(index !== -1, 'a cluster is asked about its own nodes', { name });
    return index;
  }

  #name(index: number): string {
    return this.nodes[index] ?? String(index);
  }

  #filesOf(node: number): SimNodeFiles {
    const files = this.#files[node];
    invariant(files !== undefined, 'each node has files', { node });
    return files;
  }

  #alarmsOf(node: string): string[] {
    const alarms = this.#alarms.get(node) ?? [];
    this.#alarms.set(node, alarms);
    return alarms;
  }
}
