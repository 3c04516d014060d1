import { createCipheriv, hash } from 'node:crypto';
import type { Rng } from '#foundation';
import { makeFolder } from '#foundation';
import { HostClock } from '../clock/host-clock.ts';
import { HostCosts } from '../costs/host-costs.ts';
import { Disk } from '../disk/disk.ts';
import { FileUses } from '../disk/file-uses.ts';
import { ReadWatch } from '../disk/read-watch.ts';
import type { WovenMethod } from '../jvm/weave-class.ts';
import { SECOND } from '../linux.ts';
import { ipOf } from '../network/addresses.ts';
import { hostAddress } from '../network/host-address.ts';
import type { Sysctls } from '../network/sysctls.ts';
import { Traffic } from '../network/traffic.ts';
import { UnixSockets } from '../network/unix-sockets.ts';
import { nodePlaces } from '../places.ts';
import { Crashes } from '../processes/crashes.ts';
import { KnownStreams } from '../processes/known-streams.ts';
import { Launches } from '../processes/launches.ts';
import type { PidNamespace } from '../processes/pid-namespace.ts';
import type { Process } from '../processes/process.ts';
import type { Thread } from '../processes/thread.ts';
import type { Need } from '../protocol.ts';
import { MachineRoot } from '../roots/machine-root.ts';
import { type Root, supervisorRoot } from '../roots/root.ts';
import type { Stall } from '../stalls/stall.ts';
import { CallRules } from '../system-calls/call-rules.ts';
import type { World } from '../world.ts';
import { FileIdentities } from './file-identities.ts';
import { HostLog } from './host-log.ts';
import { HostMemory } from './host-memory.ts';
import type { StandardPipes } from './standard-pipes.ts';
import { Watchers } from './watchers.ts';

/** .NET doubles a loop until it takes over a microsecond. Knowing that saves each of its runs a second attempt. */
const clockStepNs = { usual: 100, dotnet: 2000 } as const;

/**
 * A simulated machine: a node, or the one of the controller and its clients. That one computes in no time and is not in the trace, so
 * only its packets affect the nodes.
 */
export class Host {
  readonly world: World;
  readonly name: string;
  /** Nodes count from 0, and the clients come last. */
  readonly index: number;
  readonly isNode: boolean;
  /** The address of its `eth0`, at the start of the run and now. */
  readonly firstIp: number;
  ip: number;
  /** The addresses that it has left. Nothing answers there. */
  readonly formerIps: Set<number> = new Set();
  /** The host name of its new container; null: it has its first one. */
  laterHostname: string | null = null;
  /** Whether it has stopped, and the others can no longer resolve its names. */
  hasLostNames = false;
  readonly hasOwnLoopback: boolean;
  readonly sysctls: Sysctls | undefined;
  readonly sockets: UnixSockets = new UnixSockets();
  readonly clock: HostClock;
  readonly log: HostLog;
  readonly memory: HostMemory;
  readonly disk: Disk | null;
  readonly needs: Set<Need> = new Set();
  /** The names that it has looked up, and that no host has, each with the time of its first lookup. */
  readonly unknownNames: Map<string, number> = new Map();
  readonly crashes: Crashes = new Crashes();
  readonly launches: Launches = new Launches();
  readonly rules: CallRules = new CallRules(this);
  readonly reads: ReadWatch = new ReadWatch(this);
  readonly uses: FileUses = new FileUses(this);
  readonly traffic: Traffic = new Traffic(this);
  readonly costs: HostCosts = new HostCosts(this);
  readonly identities: FileIdentities = new FileIdentities();
  readonly streams: KnownStreams = new KnownStreams();
  /** Decides when its threads lose their turn, and which of them a futex wakes. */
  readonly rng: Rng;
  readonly processes: Map<number, Process> = new Map();
  /** The requests of asynchronous I/O that have not ended. */
  readonly asyncCalls: Set<Thread> = new Set();
  readonly watchers: Watchers = new Watchers(this);
  /** Told when a process has a new program, before its first instruction. */
  readonly onExec: Set<(process: Process) => void> = new Set();
  /** Told when a JVM has a new class of the program's own, before that runs. `source`: the URL of its jar or folder. */
  readonly onLoad: Set<(process: Process, methods: readonly WovenMethod[], source: string) => void> = new Set();
  /** The process that the supervisor started last. */
  main: Process | null = null;
  /** Null: it is no container, or is down. */
  pidNamespace: PidNamespace | null = null;
  /** Whether it has crashed at a system call, and waits to be killed. */
  isHalted = false;
  /** Whether the run is over, and only waits for its programs to end. */
  isEnding = false;
  /** The fault that stalls its threads. */
  stall: Stall | null = null;
  /** Null: its main process has no input, and its output goes to the log. */
  pipes: StandardPipes | null = null;
  starts = 0;
  #root: Root | null = null;
  /** The wall time at the last change of each file outside its disk. */
  readonly #touchedAtNs = new Map<string, number>();
  #hasChanged = false;
  #random = createCipheriv('aes-256-ctr', Buffer.alloc(32), Buffer.alloc(16));
  /** The number of syncs that its programs have begun. */
  syncs = 0;

  constructor(world: World, name: string, index: number) {
    const { own } = nodePlaces(name);
    makeFolder(own);
    this.world = world;
    this.name = name;
    this.index = index;
    this.isNode = index < world.request.nodes.length;
    this.firstIp = ipOf(hostAddress(name, index, world.request.networks));
    this.ip = this.firstIp;
    this.hasOwnLoopback = world.request.networks?.[name]?.ownLoopback === true;
    this.sysctls = world.request.networks?.[name]?.sysctls;
    this.rng = world.rng.fork(`threads of ${name}`);
    const bootNs = (index + 1) * 1000 * SECOND;
    // Log lines read the clock too.
    const usualStepNs = world.request.isComparable === true ? 0 : clockStepNs.usual;
    this.clock = new HostClock(world.agenda, {
      path: `${own}/clock`,
      epochSeconds: world.request.epochSeconds,
      bootNs,
      stepNs: this.isNode ? (world.request.clockStepNs ?? usualStepNs) : 0,
    });
    this.log = new HostLog(this);
    this.memory = new HostMemory(this);
    this.disk = this.isNode ? new Disk(this) : null;
  }

  get root(): Root {
    this.#root ??= this.isNode ? new MachineRoot(this) : supervisorRoot(this.name);
    return this.#root;
  }

  /** Null: a new copy of the machine. */
  replaceRoot(root: Root | null): void {
    this.#root?.loseMemory();
    this.#root = root;
  }

  /** Notes that a program reads a file, on which the run may depend. */
  noteInput(path: string, reader: Process | null = null, list: Set<string> = this.world.files): void {
    if (this.isNode && list === this.world.files && path.endsWith('/libcoreclr.so'))
      this.clock.setStep(this.world.request.clockStepNs ?? clockStepNs.dotnet);
    const input = this.root.input(path);
    if (input === null) return;
    list.add(input);
    if (!this.isNode || list !== this.world.files) return;
    this.world.nodeFiles.add(input);
    if (this.world.request.listsSeen === true) reader?.launch?.files.add(input);
  }

  /** Each start has random bytes of its own, whatever the one before has used. */
  beginLife(): void {
    this.isHalted = false;
    this.uses.isServing = false;
    this.launches.beginLife();
    this.isEnding = false;
    this.traffic.beginLife();
    const key = hash('sha256', `${this.world.request.seed}/${this.name}/${this.starts++}`, 'buffer');
    this.#random = createCipheriv('aes-256-ctr', key, Buffer.alloc(16));
  }

  /** Sets the time of the last change of a file. */
  touch(device: number, inode: number): void {
    this.uses.isDiskUsed ||= device === this.disk?.device;
    if (device === this.disk?.device) this.disk.touch(inode);
    else this.#touchedAtNs.set(`${device} ${inode}`, this.clock.wallNs);
  }

  touchedAtNs(device: number, inode: number): number | undefined {
    return device === this.disk?.device
      ? this.disk.writtenAtNs.get(inode)
      : this.#touchedAtNs.get(`${device} ${inode}`);
  }

  randomBytes(count: number): Buffer {
    return this.#random.update(Buffer.alloc(count));
  }

  *threads(): Generator<Thread> {
    for (const process of this.processes.values()) yield* process.threads;
  }

  /** The thread that its programs mean by an id. The id of a process is that of its main thread. */
  threadWithId(id: number): Thread | undefined {
    return [...this.threads()].find(({ innerId }) => innerId === id);
  }

  /** The supervisor's path of the /proc that has the ids of its programs. */
  get procFolder(): string {
    return this.pidNamespace?.procFolder ?? '/proc';
  }

  /** Call it when a descriptor may have become ready. */
  noteChange(): void {
    this.#hasChanged = true;
    this.watchers.forget();
  }

  /** Sends what its programs have written, and wakes the threads whose descriptors are ready. False: nothing has changed since the last call. */
  settle(): boolean {
    if (!this.#hasChanged) return false;
    if (this.pipes?.exchange() === true) this.watchers.forget();
    this.watchers.settle();
    this.#hasChanged = false;
    return true;
  }

  /** Tells the controller of an event, if it listens. */
  announce(kind: 'sync' | 'rename' | 'leader-line'): void {
    if (kind === 'sync') this.syncs += 1;
    if (this.isNode && this.world.control.wanted.has(kind)) this.world.control.send({ kind, node: this.name });
  }
}
