import {
  type CommandOutcome,
  CompactingJournal,
  type DecodedJournal,
  decodeJournal,
  encodeJournalFrame,
  exitAfterFailedSync,
  JournalDamage,
  type JournalRecord,
  type JournalStorage,
  KeyValueStore,
  type Message,
  type NodeClock,
  type ReadBasis,
  type ReplaceableJournal,
  Replica,
  type ReplicaConfiguration,
  type ReplicaEvent,
  type ReplicaStatus,
  type Rules,
  Runtime,
  type StateMachine,
} from '#cluster-node';
import { fractionFor, mixed, streamSeed, textHash } from './chance.ts';
import type { SimDisk } from './sim-disk.ts';
import type { InternalEvent, SimEvent } from './sim-event.ts';
import { SimNodeClock } from './sim-node-clock.ts';
import type { VirtualTime } from './virtual-time.ts';

type TimerName = Extract<ReplicaEvent, { kind: 'timer' }>['timer'];

/** One incarnation of a node's process, which lasts until a crash. */
type Process = {
  readonly runtime: Runtime;
  readonly replica: Replica;
  readonly store: KeyValueStore;
  isReady: boolean;
  isOver: boolean;
};

/**
 * A node in virtual time: the real replica, runtime and journal codec on a simulated disk and network. A crash drops the
 * process with its timers and unsent messages, and keeps the disk.
 */
export class SimNode {
  readonly index: number;
  readonly name: string;
  readonly clock: SimNodeClock;
  readonly #configuration: ReplicaConfiguration;
  readonly #rules: Rules;
  readonly #time: VirtualTime;
  readonly #disk: SimDisk;
  readonly #snapshotBytes: number | null;
  readonly #archive: ReplaceableJournal['archive'];
  /** The seed for the random decisions about its timers. */
  readonly #timers: number;
  readonly #send: (to: number, message: Message) => void;
  readonly #observe: (event: SimEvent) => void;
  readonly #observeInternal: ((event: InternalEvent) => void) | null;
  #process: Process | null = null;
  /** Actions of a paused process that wait for its resumption. null: it is not paused. */
  #asleep: (() => void)[] | null = null;
  #incarnation = 0;
  #steps = 0;
  #wallErrorMs = 0;
  #monotonicErrorMs = 0;

  constructor(parts: {
    configuration: ReplicaConfiguration;
    rules: Rules;
    time: VirtualTime;
    /** The initial reading of its monotonic clock. */
    uptimeMs: number;
    disk: SimDisk;
    /** The least growth of its journal between two snapshots; null: it takes none. */
    snapshotBytes: number | null;
    archive: ReplaceableJournal['archive'];
    seed: number;
    send: (to: number, message: Message) => void;
    observe: (event: SimEvent) => void;
    /** Null: no observer needs internal events, so none are created. */
    observeInternal: ((event: InternalEvent) => void) | null;
  }) {
    const { self, names } = parts.configuration;
    this.index = self;
    this.name = names[self] ?? String(self);
    this.#configuration = parts.configuration;
    this.#rules = parts.rules;
    this.#time = parts.time;
    this.clock = new SimNodeClock(parts.time, parts.uptimeMs);
    this.#disk = parts.disk;
    this.#snapshotBytes = parts.snapshotBytes;
    this.#archive = parts.archive;
    this.#timers = streamSeed(parts.seed, 'timers', this.name);
    this.#send = parts.send;
    this.#observe = parts.observe;
    this.#observeInternal = parts.observeInternal;
  }

  get isRunning(): boolean {
    return this.#process !== null;
  }

  /** True once the process takes commands. */
  get isReady(): boolean {
    return this.#process?.isReady === true;
  }

  get isPaused(): boolean {
    return this.#asleep !== null;
  }

  get incarnation(): number {
    return this.#incarnation;
  }

  /** The basis for a read outside the log that arrives now; null: the node does not lead. */
  get readBasis(): ReadBasis | null {
    return this.#process?.replica.readBasis ?? null;
  }

  /** Null while the node is down. */
  get status(): ReplicaStatus | null {
    return this.#process?.replica.status ?? null;
  }

  /** Number of events that its processes have handled. */
  get steps(): number {
    return this.#steps;
  }

  /** The clocks as its replica gets them. They differ from `clock` only if a change of `clock` does not reach the replica. */
  get replicaClocks(): Readonly<{ wallMs: number; monotonicMs: number }> {
    const { wallMs, monotonicMs } = this.clock;
    return { wallMs: wallMs + this.#wallErrorMs, monotonicMs: monotonicMs + this.#monotonicErrorMs };
  }

  /** The durable content of its disk. */
  get journal(): Buffer {
    return this.#disk.read();
  }

  get digest(): string | null {
    return this.#process?.store.digest() ?? null;
  }

  /** Starts a process, unless the journal is damaged. */
  start(): void {
    const journal = this.#readJournal();
    if (journal === null) return;
    this.#incarnation += 1;
    this.#disk.truncate(journal.goodBytes);
    const store = new KeyValueStore(this.#rules);
    const replica = new Replica(
      this.#configuration,
      this.#rules,
      this.#observeInternal === null
        ? store
        : observed(store, (outcome) => this.#observeInternal?.({ kind: 'executed', node: this.index, outcome })),
    );
    for (const record of this.#rules.remembered(journal.records)) replica.restore(record);
    const process: Process = {
      replica,
      store,
      isReady: false,
      isOver: false,
      runtime: this.#runtimeFor(replica, journal.frames + 1, () => process),
    };
    this.#process = process;
    this.#observe({ kind: 'started', node: this.index, tornBytes: journal.tornBytes });
    const [first] = journal.records;
    if (first?.kind === 'snapshot')
      this.#observe({ kind: 'restored', node: this.index, instance: first.instance, replica, store });
    const started = {
      kind: 'start',
      node: this.name,
      incarnation: this.#incarnation,
      ...replica.memory,
    } as const;
    this.#append(encodeJournalFrame(journal.frames + 1, [started]), [started], (error) => {
      if (process.isOver) return;
      if (error !== null) return this.#halt(`the journal could not be synced: ${error.message}`, exitAfterFailedSync);
      process.isReady = true;
      process.runtime.deliver({ kind: 'start' });
    });
  }

  /** `keeps`: the fraction of the append in progress that stays on disk, from 0 to 1; absent: random. */
  crash(keeps?: number): void {
    if (this.#process === null) return;
    this.#process.isOver = true;
    this.#process = null;
    this.#asleep = null;
    this.#observe({ kind: 'crashed', node: this.index, append: this.#disk.crash(keeps) });
  }

  /** The node handles no events until `resume`. Disk operations in progress continue. */
  pause(): void {
    if (this.#process !== null) this.#asleep ??= [];
  }

  resume(): void {
    const tasks = this.#asleep ?? [];
    this.#asleep = null;
    for (const task of tasks) task();
  }

  /** Passes an event to the process. The event is lost if there is no process, or it has not started yet. */
  deliver(event: ReplicaEvent): void {
    const process = this.#process;
    if (process?.isReady !== true) return;
    if (this.#asleep === null) process.runtime.deliver(event);
    else this.#whenAwake(process, () => process.runtime.deliver(event));
  }

  #readJournal(): DecodedJournal | null {
    try {
      return decodeJournal(this.#disk.read(), this.#rules.keepsLastFrame);
    } catch (error) {
      if (!(error instanceof JournalDamage)) throw error;
      this.#observe({ kind: 'damaged', node: this.index, reason: error.message });
      return null;
    }
  }

  #runtimeFor(replica: Replica, frames: number, processOf: () => Process): Runtime {
    const observe = this.#observe;
    const observeInternal = this.#observeInternal;
    const node = this.index;
    // the records of an append are kept beside its bytes, so that the bytes are parsed only after a restart
    let written: readonly JournalRecord[] = [];
    return new Runtime({
      self: node,
      rules: {
        journalFrames: (records) => {
          const framed = this.#rules.journalFrames(records);
          const [only] = framed;
          written = only !== undefined && framed.length === 1 ? only : framed.flat();
          return framed;
        },
        timeoutSync: this.#rules.timeoutSync,
      },
      frames,
      replica: {
        step: (event, nowMs, wallMs) => {
          this.#steps += 1;
          this.#wallErrorMs = wallMs - this.clock.wallMs;
          this.#monotonicErrorMs = nowMs - this.clock.monotonicMs;
          const effects = replica.step(event, nowMs, wallMs);
          observeInternal?.({ kind: 'stepped', node, input: event, effects });
          return effects;
        },
      },
      storage: this.#withSnapshots(replica, processOf, (bytes, done) =>
        this.#append(bytes, written, (error) => this.#whenAwake(processOf(), () => done(error))),
      ),
      network: { send: (to, messages) => this.#sendAll(to, messages) },
      clock: this.#clockFor(processOf),
      observer: {
        trace: (trace) => observeInternal?.({ kind: 'trace', node, trace }),
        answer: (value, outcome) => observe({ kind: 'answered', node, value, outcome }),
        alarm: (message) => observe({ kind: 'alarm', node, message }),
        halt: (reason, exitStatus) => this.#halt(reason, exitStatus),
      },
    });
  }

  /** The journal of a process. It takes snapshots with the code of real nodes. */
  #withSnapshots(replica: Replica, processOf: () => Process, append: JournalStorage['append']): JournalStorage {
    if (this.#snapshotBytes === null) return { append };
    const disk = this.#disk;
    const file = {
      append,
      get sizeBytes(): number {
        return disk.sizeBytes;
      },
      read: () => disk.read(),
      archive: this.#archive,
      replace: (bytes: Buffer) => disk.replace(bytes, firstFrameBytes(bytes), () => this.#onReplaced()),
    };
    const journal = new CompactingJournal(file, this.#rules, () => replica.forgottenThrough, this.#snapshotBytes);
    return {
      append: (bytes, done) =>
        journal.append(bytes, (error) => {
          if (!processOf().isOver) done(error); // it may crash during a snapshot
        }),
    };
  }

  #onReplaced(): void {
    const records = this.#readJournal()?.records;
    if (records === undefined) return this.crash();
    const [first] = records;
    const instance = first?.kind === 'snapshot' ? first.instance : 0;
    this.#observe({ kind: 'snapshot', node: this.index, instance, records });
  }

  #clockFor(processOf: () => Process): NodeClock {
    const time = this.#time;
    const timers = new Map<TimerName, number>();
    const life = mixed(this.#timers, this.#incarnation);
    // a runtime schedules the same task repeatedly
    let lastTask: (() => void) | null = null;
    let lastWhenAwake = (): void => {};
    return {
      nowMs: () => this.clock.monotonicMs,
      wallMs: () => this.clock.wallMs,
      setTimer: (timer, minMs, maxMs, fire) => {
        const set = (timers.get(timer) ?? 0) + 1;
        timers.set(timer, set);
        const luck = minMs === maxMs ? 0 : fractionFor(mixed(life, textHash(timer)), set);
        const delayMs = minMs + luck * (maxMs - minMs);
        time.after(this.clock.trueMs(delayMs), () => {
          if (timers.get(timer) !== set) return;
          this.#whenAwake(processOf(), () => {
            this.#observe({ kind: 'timer', node: this.index, timer });
            fire();
          });
        });
      },
      soon: (task) => {
        if (task !== lastTask) {
          lastTask = task;
          lastWhenAwake = () => this.#whenAwake(processOf(), task);
        }
        time.soon(lastWhenAwake);
      },
    };
  }

  /** `records`: the decoded content of `bytes`. */
  #append(bytes: Buffer, records: readonly JournalRecord[], done: (error: Error | null) => void): void {
    const node = this.index;
    // a crash of a simulated node loses data that is only in the page cache
    if (!this.#rules.syncs()) return this.#time.soon(() => done(null));
    this.#disk.append(
      bytes,
      () => this.#observe({ kind: 'durable', node, records, checksum: bytes.readInt32BE(checksumAt) }),
      (error) => {
        if (error !== null) this.#observe({ kind: 'failed-sync', node, checksum: bytes.readInt32BE(checksumAt) });
        done(error);
      },
    );
  }

  #sendAll(to: number, messages: readonly Message[]): void {
    for (const message of messages) this.#send(to, message);
  }

  #halt(reason: string, exitStatus: number): void {
    this.#observe({ kind: 'halted', node: this.index, reason, isAfterFailedSync: exitStatus === exitAfterFailedSync });
    this.crash();
  }

  /** A paused process handles messages, timers and finished syncs when it resumes. */
  #whenAwake(process: Process, task: () => void): void {
    if (process.isOver) return;
    if (this.#asleep === null) task();
    else this.#asleep.push(() => this.#whenAwake(process, task));
  }
}

/** Passes everything on, and reports the outcome of each command. */
function observed(store: KeyValueStore, executed: (outcome: CommandOutcome) => void): StateMachine {
  return {
    apply: (value) => {
      const result = store.apply(value);
      executed(result.outcome);
      return result;
    },
    restore: (state) => store.restore(state),
    outcomeOf: (value) => store.outcomeOf(value),
    readLocally: (value) => store.readLocally(value),
  };
}

function firstFrameBytes(journal: Buffer): number {
  return headerBytes + journal.readUInt32BE(lengthAt);
}

/** The header of a journal frame: the offsets of the payload's length and of the checksum, and its size. */
const lengthAt = 10;
const checksumAt = 14;
const headerBytes = 18;
