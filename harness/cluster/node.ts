import { invariant, OperatingError, SystemClock, waitUntil } from '#foundation';
import type {
  FailedStart,
  Fault,
  NodeAddress,
  NodeOutput,
  Role,
  StartAs,
  StartOccasion,
  StopNote,
  UnexpectedExit,
} from '#interfaces';
import { roleOfNode } from '#nemesis';
import { cleanStop } from './clean-stop.ts';
import { DrivenNode, type DrivenParts } from './driven-node.ts';
import { ExitWatch } from './exit-watch.ts';
import type { StatedNode } from './injectors/clock/node-clocks.ts';
import { doNotWait, type FaultyNode, type Recovery, type Recreation } from './injectors/faulty-node.ts';
import { Upkeep } from './injectors/upkeep.ts';
import { type Incarnation, NodeEnds } from './node-ends.ts';
import { NodeLives } from './node-lives.ts';
import { NodeLog } from './node-log.ts';
import { NodeReadiness } from './node-readiness.ts';
import { OffDiskState } from './off-disk-state.ts';

export type NodeParts = DrivenParts &
  Readonly<{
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

/** The life cycle of a node, for every driver: starts, kills and stops. */
export class Node extends DrivenNode implements FaultyNode, StatedNode {
  readonly replaceImage?: NonNullable<FaultyNode['replaceImage']>;
  readonly recreate?: NonNullable<FaultyNode['recreate']>;
  readonly upkeep: Upkeep = new Upkeep({
    isRunning: () => this.isRunning,
    kill: () => this.#killAtOnce(),
    start: (as) => this.start(doNotWait, new AbortController().signal, as),
  });
  /** Null: its processes are simulated, or out of reach. */
  readonly offDisk: OffDiskState | null;
  readonly role: Role | undefined;
  readonly lives: NodeLives;
  readonly stopNotes: StopNote[] = [];
  readonly #parts: NodeParts;
  readonly #log: NodeLog;
  readonly #ends: NodeEnds;
  readonly #readiness: NodeReadiness;
  readonly #exits: ExitWatch;
  readonly #restarts: boolean;
  #current: Incarnation | null = null;
  /** The current or last start; never rejects. Starts of a node run in sequence, and its ends wait for them. */
  #starting: Promise<unknown> = Promise.resolve();
  #startsPending = 0;
  /** Resolves when the exit of the current start has been seen. */
  #exited: Promise<unknown> = Promise.resolve();
  #isClosed = false;
  /** The watch on its port after an exit with status 0. A signal has to wait for it, because that would close the port. */
  #background: Promise<void> | undefined;
  /** The faults under which the node may stop with an error. */
  readonly #excuses = new Set<Fault>();
  /** Set while `recover` starts the node. */
  #recovery: Incarnation['recovery'] = null;

  constructor(parts: NodeParts) {
    super(parts);
    const { driver } = parts;
    this.#parts = parts;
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
      restartsOnlyOnFailure: this.role?.restartsOnlyOnFailure === true,
      excuses: () => [...this.#excuses, ...this.upkeep.excuses],
      isClosed: () => this.#isClosed,
      onUnexpectedExit: (end) => {
        const lifeMs = end.exit !== undefined && 'code' in end.exit ? this.lives.failedLifeMs : undefined;
        parts.onUnexpectedExit({ ...end, ...(lifeMs !== undefined && { lifeMs: Math.round(lifeMs) }) });
        if (end.exit !== undefined && 'code' in end.exit && end.exit.code === 0)
          this.#background = this.#noteBackground();
      },
    });
    const shared = { ...parts, log: this.#log, current: () => this.#current };
    this.#readiness = new NodeReadiness(this, { ...shared, isOver: () => this.#isOver() });
    this.#exits = new ExitWatch(this, { ...shared, ends: this.#ends, restarts: this.#restarts });
    driver.watchCrashes?.((exit) => void this.#ends.noteCrash(this.#current, exit));
    const recreate = driver.recreate?.bind(driver);
    if (recreate !== undefined) this.recreate = () => this.#inSequence(() => this.#recreate(recreate));
    const prepareImage = driver.prepareImage?.bind(driver);
    if (prepareImage !== undefined) this.replaceImage = async (name) => this.#whileStopped(await prepareImage(name));
  }

  get runningCode(): NodeReadiness['code'] {
    return this.#readiness.code;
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

  get hasExitedForGood(): boolean {
    return this.#current?.isGivenUp === true && this.#isOver();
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

  async unplug(): Promise<void> {
    await this.#starting; // it may need its peers to become ready
    this.driver.unplug?.();
    if (this.offDisk !== null) await this.offDisk.noteFailure();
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

  async saveData(): Promise<() => Promise<void>> {
    const restore = await this.driver.saveData?.();
    invariant(restore !== undefined, 'the plan has checked that the data can be copied');
    return () => this.#whileStopped(restore);
  }

  expectEnd(fault: Fault, isExpected: boolean): void {
    if (isExpected) this.#excuses.add(fault);
    else this.#excuses.delete(fault);
    this.driver.expectEnd?.(this.#excuses.size > 0);
    // Its exit may have had nothing to do with the fault, which then does not start it.
    if (this.#restarts && this.#current !== null && this.#isOver()) this.#exits.restartIfIntended(this.#current);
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

  /** It does not wait until the node is ready. False: a fault has taken the node out of the cluster. */
  async startAfterCrash(): Promise<boolean> {
    const { wanted } = this.upkeep;
    if (wanted === null) return false;
    // A wrapper may have outlived its server.
    if (this.isRunning && this.#current?.crash !== undefined) await this.kill();
    await this.start(doNotWait, new AbortController().signal, wanted);
    return true;
  }

  isHealthy(): Promise<boolean> {
    return this.#readiness.isHealthy();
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

  ready(timeoutMs: number, signal: AbortSignal): Promise<void> {
    return this.#readiness.ready(timeoutMs, signal);
  }

  failedStart(readyTimeoutMs: number): Promise<FailedStart> {
    return this.#readiness.failedStart(readyTimeoutMs);
  }

  logTail(): Promise<string> {
    return this.#log.tail();
  }

  async kill(graceMs?: number): Promise<void> {
    await this.#starting;
    if (this.#background !== undefined) await this.#background;
    this.upkeep.wanted = null;
    const ports = this.isRunning ? await this.openPorts() : [];
    if (graceMs === undefined) this.#askForEnd('kill');
    else {
      const parts = { driver: this.driver, current: () => this.#current, terminate: this.#terminate.bind(this) };
      this.stopNotes.push(...(await cleanStop(parts, graceMs)));
    }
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
    if (this.#background !== undefined) await this.#background;
    this.upkeep.wanted = null;
    if (driver.isAttached !== true) {
      const isInVain = driver.ignoresStop !== undefined && (await driver.ignoresStop());
      if (!(await this.#terminate(isInVain ? 0 : timeoutMs))) await this.signal('SIGKILL');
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
    await this.traced?.[Symbol.asyncDispose]();
    if (!this.#log.isSaved) await this.#log.tail();
    this.#log.isSaved = true;
  }

  /** The output with the claims of the stopped node. Call it once. */
  async output(): Promise<NodeOutput> {
    await this.#log.saveOutput();
    return { node: this.node, lives: this.#log.lives };
  }

  /** A command may wait for its server, and only then leave it in the background. That is no crash. */
  async #noteBackground(): Promise<void> {
    const isFree = async (): Promise<boolean> => (await this.openPorts()).length === 0 || this.isRunning;
    // A server that crashes may keep its port a little longer than its wrapper lives.
    if (this.driver.kind !== 'program' || (await waitUntil(isFree, { timeoutMs: endTimeoutMs, everyMs: 100 }))) return;
    this.#parts.onDeviation(
      `the command of ${this.node} has ended, but its port stayed open. It must run the server in the foreground`,
    );
  }

  #isOver(): boolean {
    return (!this.isRunning && !this.upkeep.isExpectedBack) || this.#isClosed;
  }

  async #recreate(replace: () => Promise<Recreation>): Promise<Recreation> {
    if (this.#isClosed)
      throw new OperatingError('CLUSTER_CLOSED', `${this.node} gets no new container: its cluster is closed.`);
    const paths = (await this.driver.unusedVolumes?.()) ?? [];
    if (paths.length > 0) this.stopNotes.push({ kind: 'unused-volume', node: this.node, paths });
    await this.#log.reading;
    return replace();
  }

  #inSequence<Result>(act: () => Promise<Result>): Promise<Result> {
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
    void this.#exits.watch(this.#current, started);
    this.#exited = started.exited.catch(() => null);
    if (started.deviation !== undefined) this.#parts.onDeviation(started.deviation);
    await this.driver.afterStart?.();
    this.#parts.onEvent('start');
  }

  /** Asks the node to end. False: it has not within `timeoutMs`. */
  async #terminate(timeoutMs: number): Promise<boolean> {
    const { driver } = this;
    this.#askForEnd('stop');
    // A program may handle SIGCONT, and must not get one that belongs to no fault.
    if (this.isPaused) await this.signal('SIGCONT');
    if (driver.stop !== undefined) await driver.stop(timeoutMs);
    else await this.signal((await driver.stopRule?.())?.signal ?? 'SIGTERM');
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
