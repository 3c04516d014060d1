import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { errorMessage, invariant, OperatingError, SystemClock, waitUntil } from '#foundation';
import type {
  ActionRequest,
  FailedStart,
  Fault,
  NodeAddress,
  NodeCalls,
  NodeOutput,
  Role,
  StartAs,
  StartOccasion,
  StatusReport,
  System,
  UnexpectedExit,
} from '#interfaces';
import { roleOfNode } from '#nemesis';
import { TracedCalls } from '../injectors/calls/index.ts';
import type { NodeClocks, ServerClocks, StatedNode } from '../injectors/clock/index.ts';
import type { FaultyDisk } from '../injectors/disk/index.ts';
import { doNotWait, type FaultyNode, type NodeLife, type Recovery } from '../injectors/faulty-node.ts';
import { Upkeep } from '../injectors/upkeep.ts';
import type { NodeDriver, Started } from './drivers.ts';
import { exitText, isMissingProgram } from './exit.ts';
import { type End, type Incarnation, NodeEnds } from './node-ends.ts';
import { NodeLives } from './node-lives.ts';
import { NodeLog } from './node-log.ts';
import { NodeNotReady } from './node-not-ready.ts';
import { OffDiskState } from './off-disk-state.ts';

export type NodeParts = Readonly<{
  driver: NodeDriver;
  system: System;
  /** The drivers of all nodes of the cluster. */
  all: readonly NodeDriver[];
  /** The pace of the system, in a run that saves CPU time: it asks less often, never asks a node that is down, and shares connections. */
  intervalMs?: number | undefined;
  /** The reason for the next start. Resolves when the node may start. */
  occasion(): Promise<StartOccasion>;
  /** Called after each start, when the node is ready. */
  onReady(address: NodeAddress): void;
  onEvent(kind: 'start' | 'exit'): void;
  onUnexpectedExit(end: Omit<UnexpectedExit, 'atNs'>): void;
  /** Called when a kill or a restart did not happen as planned. */
  onDeviation(sentence: string): void;
}>;

const endTimeoutMs = 2_000;
const replaceTimeoutMs = 10_000;
const statusTimeoutMs = 1_000;
/** The first is as in systemd. A role that always restarts may exit for as long as another one is away, so it waits longer. */
const restartPauseMs = { allowedExit: 100, always: 1000 } as const;
const readyAsksPerInterval = 10;

/** The life cycle of a node, for every driver: starts, readiness, kills, stops and unexpected exits. */
export class Node implements FaultyNode, StatedNode {
  readonly node: string;
  readonly driver: NodeDriver;
  readonly clocks: NodeClocks;
  readonly calls?: NodeCalls;
  readonly journal?: string;
  readonly pid?: NonNullable<FaultyNode['pid']>;
  readonly fileTables?: NonNullable<FaultyNode['fileTables']>;
  readonly runBeside?: NonNullable<FaultyNode['runBeside']>;
  readonly hasFirstImage?: NonNullable<FaultyNode['hasFirstImage']>;
  readonly replaceImage?: NonNullable<FaultyNode['replaceImage']>;
  readonly upkeep: Upkeep = new Upkeep({
    isRunning: () => this.isRunning,
    kill: () => this.#killAtOnce(),
    start: (as) => this.start(doNotWait, new AbortController().signal, as),
  });
  /** Null: its processes are simulated, or out of reach. */
  readonly offDisk: OffDiskState | null;
  readonly role: Role | undefined;
  readonly lives: NodeLives;
  readonly #parts: NodeParts;
  readonly #traced?: TracedCalls;
  readonly #log: NodeLog;
  readonly #ends: NodeEnds;
  readonly #restarts: boolean;
  #current: Incarnation | null = null;
  /** The current or last start; never rejects. Starts of a node run in sequence, and its ends wait for them. */
  #starting: Promise<unknown> = Promise.resolve();
  #startsPending = 0;
  /** Resolves when the exit of the current start has been seen. */
  #exited: Promise<unknown> = Promise.resolve();
  #isClosed = false;
  /** The faults under which the node may stop with an error. */
  readonly #excuses = new Set<Fault>();
  /** Set while `recover` starts the node. */
  #recovery: Incarnation['recovery'] = null;

  constructor(parts: NodeParts) {
    const { driver } = parts;
    this.#parts = parts;
    this.driver = driver;
    this.node = driver.node;
    this.clocks = driver.clocks;
    this.offDisk = driver.processes === undefined ? null : new OffDiskState(driver);
    this.#log = new NodeLog(driver, parts.system);
    this.role = roleOfNode(parts.system, this.node);
    this.#restarts = this.role?.restarts === true;
    const { allowedExits = [] } = parts.system;
    this.lives = new NodeLives({
      node: this.node,
      allowedExits,
      isOver: () => this.#isOver(),
      life: () => this.life(),
    });
    this.#ends = new NodeEnds({
      node: this.node,
      log: this.#log,
      stopCodes: parts.system.stopCodes,
      allowedExits,
      restarts: this.#restarts,
      excuses: () => [...this.#excuses, ...this.upkeep.excuses],
      isClosed: () => this.#isClosed,
      onUnexpectedExit: (end) => parts.onUnexpectedExit(end),
    });
    const journal = parts.system.records?.journal;
    if (journal !== undefined) this.journal = join(driver.files.directory, journal);
    if (driver.pid !== undefined) this.pid = driver.pid.bind(driver);
    if (driver.fileTables !== undefined) this.fileTables = driver.fileTables;
    const processes = driver.processes?.bind(driver);
    if (processes !== undefined)
      this.#traced = new TracedCalls({
        node: this.node,
        directory: driver.directoryInside ?? driver.files.directory,
        processes,
      });
    const calls = driver.calls ?? this.#traced;
    if (calls !== undefined) this.calls = calls;
    if (driver.runBeside !== undefined) this.runBeside = driver.runBeside.bind(driver);
    if (driver.hasFirstImage !== undefined) this.hasFirstImage = driver.hasFirstImage.bind(driver);
    driver.watchCrashes?.((exit) => void this.#ends.noteCrash(this.#current, exit));
    const prepareImage = driver.prepareImage?.bind(driver);
    if (prepareImage !== undefined) this.replaceImage = async (name) => this.#whileStopped(await prepareImage(name));
  }

  /** A client keeps this address, while other nodes may move. So `cluster` is looked up when it is read. */
  get address(): NodeAddress {
    const { all, intervalMs } = this.#parts;
    return {
      ...this.driver.address,
      ...(intervalMs !== undefined && { sharesConnections: true }),
      get cluster() {
        return all.map(({ address }) => address);
      },
    };
  }

  async writtenVolumes(): Promise<readonly string[]> {
    return (await this.driver.writtenVolumes?.()) ?? [];
  }

  get disk(): FaultyDisk | null {
    return this.driver.disk ?? null;
  }

  get serverClocks(): ServerClocks | null {
    return this.driver.serverClocks ?? null;
  }

  get dataDirectory(): string | null {
    return this.driver.dataDirectory ?? null;
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  get hasStarted(): boolean {
    return this.#current !== null;
  }

  /** Whether the node has started, and its exit has not been seen. */
  get isRunning(): boolean {
    return this.#current?.end === null;
  }

  get comesBack(): boolean {
    return this.#restarts && this.upkeep.wanted !== null && !this.#isOver();
  }

  async postponeRestart(holder: object): Promise<void> {
    this.upkeep.hold(holder);
    await this.#starting;
  }

  /** Whether a caller is waiting for the node to start. */
  get isStarting(): boolean {
    return this.#startsPending > 0;
  }

  async life(): Promise<NodeLife | null> {
    const life = await this.driver.life();
    // The kernel shows `t` for every stop of a traced process.
    return life?.state === 't' && (await this.#traced?.isPaused()) === true ? { ...life, state: 'T' } : life;
  }

  signal(name: NodeJS.Signals): void | Promise<void> {
    return this.driver.signal(name);
  }

  async unplug(): Promise<void> {
    await this.#starting; // it may need its peers to become ready
    this.driver.unplug?.();
    if (this.offDisk !== null) await this.offDisk.noteFailure();
  }

  openPorts(): Promise<readonly number[]> {
    return this.driver.openPorts();
  }

  async reconfigure(): Promise<void> {
    const { driver } = this;
    if (driver.reconfigure !== undefined) await this.#whileStopped(async () => driver.reconfigure?.());
  }

  async erase(): Promise<void> {
    const { driver } = this;
    invariant(driver.erase !== undefined, 'the plan has checked that the members can change');
    await this.#whileStopped(async () => {
      await driver.erase?.();
      await driver.fillData?.();
    });
  }

  expectEnd(fault: Fault, isExpected: boolean): void {
    if (isExpected) this.#excuses.add(fault);
    else this.#excuses.delete(fault);
    this.driver.expectEnd?.(this.#excuses.size > 0);
    // Its exit may have had nothing to do with the fault, which then does not start it.
    if (this.#restarts && this.#current !== null && this.#isOver()) this.#restartIfIntended(this.#current);
  }

  async recover({ fault, from, timeoutMs }: Recovery, signal: AbortSignal): Promise<void> {
    try {
      // A running node may still stop because of an error that it has met.
      if (this.isRunning) return await this.ready(timeoutMs, signal);
    } catch (error) {
      if (this.isRunning) throw error;
    } finally {
      this.expectEnd(fault, false);
    }
    await this.#log.tail();
    this.#recovery = from;
    try {
      await this.start(timeoutMs, signal);
    } finally {
      this.#recovery = null;
    }
  }

  /** Asks the node something; null while it has no address. */
  async ask<Answer>(question: (at: NodeAddress) => Promise<Answer> | undefined): Promise<Answer | null> {
    if (this.#parts.intervalMs !== undefined && !this.isRunning) return null;
    return (await this.driver.isReachable?.()) === false ? null : ((await question(this.address)) ?? null);
  }

  async isHealthy(): Promise<boolean> {
    // Between two lives nobody can ask it. The end of the run shows whether it stays up.
    const mayRest = this.role?.isPortless === true && this.comesBack;
    if (mayRest && (this.lives.hasFinished || (await this.driver.isReachable?.()) === false)) return true;
    return (await this.ask((at) => this.#parts.system.isReady(at))) === true;
  }

  hasOnlyConnected(): boolean {
    return this.#parts.system.hasOnlyConnected?.(this.node) === true;
  }

  status(timeoutMs: number = statusTimeoutMs): Promise<StatusReport | null> {
    return this.ask((at) => this.#parts.system.status(at, timeoutMs));
  }

  async start(timeoutMs: number, signal: AbortSignal, as: StartAs = 'restart'): Promise<void> {
    signal.throwIfAborted();
    this.upkeep.wanted = as;
    this.#startsPending += 1;
    try {
      await this.#inSequence(() => this.#startUnlessRunning(as));
    } finally {
      this.#startsPending -= 1;
    }
    await this.ready(timeoutMs, signal);
    if (!this.#isClosed) this.#parts.onReady(this.driver.address);
  }

  async ready(timeoutMs: number, signal: AbortSignal): Promise<void> {
    if (timeoutMs === doNotWait) return;
    // Each question may start a client program, so a node that never answers is asked less and less often.
    const everyMs = Math.max(20, Math.round((this.#parts.intervalMs ?? 0) / readyAsksPerInterval));
    const patience = { timeoutMs, everyMs, pauseShare: 1 / 25, signal };
    const isReady = await waitUntil(async () => this.#isOver() || (await this.isHealthy()), patience);
    if (isReady && !this.#isOver()) {
      if (this.#current !== null) this.#current.recovery = null;
      this.offDisk?.noteReady();
      return;
    }
    const refusal = this.isRunning ? (this.#parts.system.refusal?.(this.node) ?? null) : null;
    const what =
      this.#current?.end?.status ?? `was not ready within ${timeoutMs} ms${refusal === null ? '' : ` (${refusal})`}`;
    if (!this.#isClosed) await this.#log.tail();
    const { directory, log } = this.driver.files;
    const advice = existsSync(log)
      ? `Read ${log}.`
      : `It wrote no log, so its container may be unable to write to ${directory}: use another --store, or --environment process.`;
    throw new NodeNotReady(this.node, `${what}. ${advice}`);
  }

  /** The facts about a first start that failed. */
  async failedStart(readyTimeoutMs: number): Promise<FailedStart> {
    const { node, driver } = this;
    const { restarts } = this.lives;
    const loop = restarts?.isLooping === true ? restarts : null;
    const exit = loop?.status ?? this.#current?.end?.status ?? null;
    const listening = await driver.listening?.(node).catch(() => undefined);
    const log = { path: driver.files.log, tail: loop?.logTail ?? (await this.#log.tail()) };
    const ports = listening?.ports ?? null;
    return { node, driver: driver.kind, exit, readyTimeoutMs, restarts: restarts?.count ?? 0, ports, log };
  }

  async act(name: string, number: number, nodes: Pick<ActionRequest, 'member' | 'other'>): Promise<void> {
    const { system } = this.#parts;
    invariant(system.act !== undefined, 'a run with actions has a system that performs them');
    if (!this.isRunning || (await this.driver.isReachable?.()) === false) throw new Error('it is down');
    await system.act({ name, number, ...nodes, at: this.address, runBeside: this.runBeside });
  }

  async kill(graceMs?: number): Promise<void> {
    await this.#starting;
    this.upkeep.wanted = null;
    const ports = this.isRunning ? await this.openPorts() : [];
    if (graceMs === undefined) this.#askForEnd('kill');
    else await this.#terminate(graceMs);
    // After a stop too, because a process of the node may have outlived its command.
    await this.signal('SIGKILL');
    await this.#waitForEnd(endTimeoutMs);
    // Another container may share the network of a node, and keep a port of its own.
    const hasClosedPort = async (): Promise<boolean> => {
      const open = this.#isClosed || this.isStarting ? [] : await this.openPorts();
      return ports.some((port) => !open.includes(port));
    };
    if (ports.length === 0 || (await waitUntil(hasClosedPort, { timeoutMs: endTimeoutMs }))) return;
    this.#parts.onDeviation(
      `${this.node} was killed, but its port stayed open. Its command must run the server in the foreground, and in the same process group`,
    );
  }

  /** Asks the node to end, kills it after `timeoutMs`, and saves its log. An attached node keeps running. */
  async stop(timeoutMs: number): Promise<void> {
    const { driver } = this;
    await this.#starting;
    this.upkeep.wanted = null;
    if (driver.isAttached !== true) {
      if (!(await this.#terminate(timeoutMs))) await this.signal('SIGKILL');
      await this.#waitForEnd(endTimeoutMs);
    }
    await this.#current?.crash;
    await this.#log.reading; // so that a crash during the stop has been reported
    await driver.saveLog();
    this.#log.isSaved = true;
  }

  /** Prevents further starts, expects the node's exit, and saves the log of a node that was not stopped. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#starting;
    await this.driver.close?.();
    await this.#traced?.[Symbol.asyncDispose]();
    if (!this.#log.isSaved) await this.#log.tail();
    this.#log.isSaved = true;
  }

  /** The output with the claims of the stopped node. Call it once. */
  async output(): Promise<NodeOutput> {
    await this.#log.saveOutput();
    return { node: this.node, lives: this.#log.lives };
  }

  #isOver(): boolean {
    return (!this.isRunning && !this.upkeep.isExpectedBack) || this.#isClosed;
  }

  #inSequence(act: () => Promise<void>): Promise<void> {
    const done = this.#starting.then(act);
    this.#starting = done.catch(() => null);
    return done;
  }

  async #whileStopped(act: () => Promise<void>): Promise<void> {
    await this.stop(replaceTimeoutMs);
    if (!this.#isClosed) await this.#inSequence(act);
  }

  async #startUnlessRunning(as: StartAs): Promise<void> {
    if (this.#isClosed)
      throw new OperatingError('CLUSTER_CLOSED', `${this.node} cannot be started: its cluster is closed.`);
    if (this.upkeep.isHeld || (this.isRunning && (await this.life()) !== null)) return;
    await this.#waitForEnd(endTimeoutMs);
    await this.disk?.requireMounted?.();
    if (this.hasStarted) await this.#log.saveOutput(as === 'restart' ? as : 'replacement');
    // If somebody else has already started the node again, its log has lines of the new start.
    if (this.hasStarted && this.driver.copiesLog === true && !this.#log.isSaved && (await this.life()) === null)
      await this.#log.tail();
    this.#log.noteStart();
    this.offDisk?.noteStart();
    const started = await this.driver.start(async () => (as === 'restart' ? this.#parts.occasion() : as), as);
    this.#current = { askedEnd: 'none', recovery: this.#recovery, end: null };
    this.upkeep.noteStart();
    this.lives.noteStart();
    void this.#watch(this.#current, started);
    this.#exited = started.exited.catch(() => null);
    if (started.deviation !== undefined) this.#parts.onDeviation(started.deviation);
    await this.driver.afterStart?.();
    this.#parts.onEvent('start');
  }

  /** Waits for the node to exit, and reports an unexpected exit. */
  async #watch(current: Incarnation, { exited }: Started): Promise<void> {
    const end: End = await exited.then(
      (exit) => ({ exit, status: exitText(exit) }),
      (error: unknown) => ({
        status: `is no longer watched: ${error instanceof Error ? error.message : String(error)}`,
      }),
    );
    current.end = end;
    if (current === this.#current) this.lives.noteEnd(current.askedEnd === 'none' ? end.exit : undefined);
    this.#parts.onEvent('exit');
    if (this.#restartIfIntended(current)) return;
    if (await this.#ends.isExpected(current, end.exit))
      return current === this.#current ? this.upkeep.noteExit().catch(() => undefined) : undefined; // the cluster may be closed
    current.hasFailed = end.exit === undefined || !('code' in end.exit) || end.exit.code !== 0;
    const { recovery } = current;
    if (recovery !== null && end.exit !== undefined && isMissingProgram(end.exit))
      this.#parts.onDeviation(`the shell of ${this.node} could not run its program after ${recovery}`);
    await this.#ends.report(end, recovery);
    const { restartTimeoutMs } = this.driver;
    if (restartTimeoutMs !== undefined) await this.#followRestart(restartTimeoutMs).catch(() => null);
  }

  #restartIfIntended(current: Incarnation): boolean {
    const { end } = current;
    if (end === null || !this.#ends.isIntended(current, end.exit)) return false;
    if (this.#restarts && !this.#isClosed) void this.lives.noteRestart(end, this.#log.tail());
    const pauseMs = restartPauseMs[this.#restarts ? 'always' : 'allowedExit'];
    // An attached container keeps its restart policy, so the engine may be faster.
    const pause =
      this.driver.isAttached === true
        ? waitUntil(async () => (await this.life()) !== null, { timeoutMs: pauseMs, everyMs: 100 })
        : new SystemClock().sleep(pauseMs, new AbortController().signal);
    this.upkeep.restartAfter(pause).catch((error: unknown) => {
      if (this.#restarts && !this.#isClosed)
        this.#parts.onDeviation(`${this.node} could not be restarted: ${errorMessage(error)}`);
    });
    return true;
  }

  /** Takes over the node if somebody else restarts it. */
  async #followRestart(timeoutMs: number): Promise<void> {
    const isBack = async (): Promise<boolean> => this.#isClosed || (await this.life()) !== null;
    if (await waitUntil(isBack, { timeoutMs, everyMs: 100 }))
      await this.start(timeoutMs, AbortSignal.timeout(timeoutMs));
  }

  /** Asks the node to end. False: it has not within `timeoutMs`. */
  async #terminate(timeoutMs: number): Promise<boolean> {
    const { driver } = this;
    this.#askForEnd('stop');
    await this.signal('SIGCONT');
    await (driver.stop === undefined ? this.signal('SIGTERM') : driver.stop(timeoutMs));
    return this.#waitForEnd(timeoutMs);
  }

  /** Only a simulation has faults at places, and there SIGKILL ends all processes at once. */
  async #killAtOnce(): Promise<void> {
    await this.#starting;
    this.#askForEnd('kill');
    await this.signal('SIGKILL');
    const over = new AbortController();
    await Promise.race([this.#exited, new SystemClock().sleep(endTimeoutMs, over.signal).catch(() => undefined)]);
    over.abort();
  }

  #askForEnd(end: 'kill' | 'stop'): void {
    if (this.#current?.end === null) this.#current.askedEnd = end;
  }

  #waitForEnd(timeoutMs: number): Promise<boolean> {
    return waitUntil(() => !this.isRunning, { timeoutMs });
  }
}
