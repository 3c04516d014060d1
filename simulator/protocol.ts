/**
 * Three processes take part in a simulated run. The command starts the supervisor, and the supervisor starts the controller and the
 * nodes. The controller runs the clients and the faults as in any run, but it is supervised too, so its time is virtual.
 * A controller that sends only HTTP requests needs no process, and runs inside the supervisor.
 */

import type { Secrets } from '#foundation';
import type {
  CallRule,
  Command,
  Contacts,
  CountedExchange,
  Exit,
  Interference,
  InterferenceEffect,
  LinkTrouble,
  MessageGate,
  NodeEvent,
  NodeTraffic,
  PlaceRule,
  ReachedPlace,
  RoutedMessage,
  RuleHits,
  RunCosts,
  SeenCalls,
  Strike,
} from '#interfaces';
import type { Link, LinkCounts } from '#nemesis';
import type { Hold, HoldLimits, HoldSummary, SitesQuestion } from './holds/site-list.ts';
import type { Sysctls } from './network/sysctls.ts';
import type { StartedProgram } from './processes/launches.ts';
import type { UserFolders } from './user-folders.ts';

/** The first line of a run in the supervisor's standard input. A later line `stop` ends the workload; the end of the input ends everything. */
export type SimulationRequest = Readonly<{
  seed: number;
  /** The wall time at the start, since 1970. */
  epochSeconds: number;
  /** Those of the run that is repeated. Absent: build tools see the real order of the project's files. */
  fileTimes?: SimulationEnd['fileTimes'];
  /** The nodes, and after them the side services. */
  nodes: readonly string[];
  networks?: HostNetworks;
  /** The limit of the hosts that do not have the usual one, by name. */
  memoryBytes?: Readonly<Record<string, number>>;
  /** Where the log of a node is cut (default: nowhere). */
  logBytes?: number | undefined;
  /** The text in a log that gives the event `leader-line` (default: none). */
  leaderLog?: string | undefined;
  /** Whether Go's monitor thread sleeps on while its process is idle, which saves stops (default: false). */
  restsIdleMonitors?: boolean;
  /** Whether the own classes of a JVM get probes, which gives it functions but changes its run (default: false). */
  weavesClasses?: boolean;
  /** Whether faults can hit reads at an offset, which otherwise run without a stop (default: false). */
  failsReads?: boolean;
  /** Whether a new name survives a power failure only after a sync of its folder (default: false). */
  needsFolderSync?: boolean | undefined;
  /** As in `System`. */
  tearsNoWrites?: boolean | undefined;
  /** Whether power failures do only what they do to real nodes (default: false). */
  hasRealPower?: boolean | undefined;
  /** Whether a packet takes 0.1 to 0.2 ms between any two hosts, and not up to 4.4 ms (default: false). */
  hasFastLinks?: boolean | undefined;
  /** The time that a node needs to read its clock (default: 100 ns, and more in .NET). */
  clockStepNs?: number | undefined;
  /** Whether writes to logs and readings of the clock take no time (default: false). */
  isComparable?: boolean | undefined;
  /** Whether the trace also has writes and exits. That changes nothing for the nodes (default: false). */
  tracesEffects?: boolean | undefined;
  /** The number that nodes see. One thread runs at a time in any case (default: 1). */
  processors?: number | undefined;
  holds?: HoldLimits;
  /** The directory of the run, which is `places.run` inside. */
  directory: string;
  folders: UserFolders;
  /** Folders of the machine that nodes see and may write to, wherever they lie. */
  shown: readonly string[];
  /** The real paths of unpacked images, and of what containers mount. Programs never see them, so the controller knows only their keys. */
  sources: Readonly<Record<string, string>>;
  /** Files that are shown in place of the real ones, or of missing ones, by the real path (default: none). */
  earlierFiles?: Readonly<Record<string, string>>;
  /** Whether each disk is saved as an archive in the directory of its node, for `firstData` of other runs (default: false). */
  packsData?: boolean;
  /** By node, such a directory. A new or erased disk has its data, all synced (default: the disks are empty). */
  firstData?: Readonly<Record<string, string>>;
  /** Whether the end has `seen` (default: false). */
  listsSeen?: boolean;
  /**
   * With it, the end has `places`. The steady work of a node recurs within `paceMs`. With `entries`, the list has the steady places
   * too, and these functions. A named function that a program has and never enters is listed with the count 0. A call far `beneath` one of
   * those compiled functions is listed a second time, with a stack that goes up to the function.
   */
  listsPlaces?: Readonly<{
    paceMs: number;
    hasFunctions: boolean;
    entries?: 'all' | readonly string[];
    beneath?: readonly string[];
  }>;
  /** Whether the end tells which requests the nodes have sent to each other (default: false). */
  listsExchanges?: boolean;
  /** The functions that the user has named, which the programs must have (default: none). */
  namedFunctions?: readonly string[];
  /** What the command has prepared for the controller. */
  prepared: unknown;
  /** The file for the trace, in `directory`. */
  trace: string;
  controller: Command;
  /** With it, the controller runs inside the supervisor. `module` exports an `InnerProgram`, which gets `args` and the variables of `controller`. */
  inner?: Readonly<{ module: string; args: readonly string[] }>;
  /** They never reach a log. */
  secrets: Secrets;
  /** Ends all programs at this time since `Control.beginHistory`; null: the controller decides. */
  untilNs: number | null;
  inspection?: Inspection;
  coverage?: CoverageRequest;
}>;

/**
 * For each `NewProgram` of these nodes, the command writes addresses to `file` in `directory`, and then answers with a line that has a
 * `ProgramAnswer`. The addresses have 32 bits, ascend, and are counted from the entry point. At the end, `file` has a list of `ReachedProgram`.
 */
export type CoverageRequest = Readonly<{ nodes: readonly string[]; file: string }>;

/**
 * `path` leads to it in the supervisor's root, until the answer. `file` differs for different files. For the classes of a JVM, `classPath` has
 * their jars and folders, as such paths too, and `name` is the class that was loaded first, or else the name of the jar.
 */
export type NewProgram = Readonly<{
  kind: 'program';
  name: string;
  path: string;
  file: string;
  classPath?: readonly string[];
}>;

/** Only a JVM program has `sourceFiles`. Its addresses are those of `lineAddress`, with an index in that list. */
export type ProgramAnswer = Readonly<{
  id: string;
  sourceFiles?: readonly string[];
  /** Only this node gets the breakpoints. From this time of the history on, they come back after each call, and all hits are listed. */
  repeats?: Readonly<{ node: string; fromNs: number }>;
  /** The breakpoints at these addresses come back after this time, on each node. Their hits are the `samples`. */
  sampled?: Readonly<{ addresses: readonly number[]; everyMs: number }>;
}>;

/** The addresses in the order of their first hits, and the times of those in the history. `isServer`: it had a port, or messages on its input. */
export type ReachedProgram = Readonly<{
  id: string;
  isServer: boolean;
  addresses: readonly number[];
  timesNs: readonly number[];
  /** The hits of the `sampled` addresses, in their order. */
  samples?: Pick<ReachedProgram, 'addresses' | 'timesNs'>;
}>;

/** What to find out about a run, which that does not change. */
export type Inspection = Readonly<{
  /** The file for its packets and other events, in `directory`. */
  capture?: string | undefined;
  /** Ends it like `untilNs`: at a write of a node to a socket, counted from 1; when a log gets a line; or at the first crash in `cores`. */
  stop?:
    | Readonly<{ kind: 'write'; number: number }>
    | Readonly<{ kind: 'line'; node: string; line: number }>
    | Readonly<{ kind: 'crash' }>
    | undefined;
  /** The nodes whose processes leave a core when they crash, and when the run is ended early. */
  cores?: readonly string[] | undefined;
}>;

/** `folder`, in the run's directory, has the file `core`, and `root` with the program and its libraries. `crash`: how it was about to end. */
export type Core = Readonly<{
  node: string;
  folder: string;
  program: string;
  isGo: boolean;
  atNs: number;
  crash: string | null;
}>;

/**
 * How hosts are reached, by name. `address` replaces 10.0.0.N. With `ownLoopback` a host is like a container: no packet for a loopback address
 * leaves it or reaches it. Without, it is like a process on a shared machine, and a port on 127.0.0.1 leads to the host that has it. `published`: its
 * ports, by those of `gatewayAddress`.
 */
export type HostNetworks = Readonly<
  Record<
    string,
    Readonly<{
      address?: string;
      ownLoopback: boolean;
      published?: Readonly<Record<number, number>>;
      sysctls?: Sysctls;
    }>
  >
>;

/** A line of the supervisor's standard output. `message` comes from the controller, and `ended` is the last of a run. With `idle` the supervisor offers to take another one. */
export type SupervisorMessage =
  | Readonly<{ kind: 'message'; message: unknown }>
  | NewProgram
  | SitesQuestion
  | SimulationEnd
  | Readonly<{ kind: 'idle' }>;

export type SimulationEnd = Readonly<{
  kind: 'ended';
  reason: EndReason;
  /** A signal that a process has got, and that the simulation has not sent. Absent: none. */
  outsideSignal?: string;
  /** Of the trace: the system calls of the nodes, and all packets. */
  hash: string;
  calls: number;
  packets: number;
  simulatedMs: number;
  /** Of the supervisor and all its programs, since its last run. */
  cpuMs: number;
  /** The resident memory of the supervisor after each simulated minute, and at the end. */
  memoryBytes: readonly number[];
  /** The most memory that a node has touched during its first start. */
  startBytes: number;
  /** The programs that ran, and the files outside the run that they opened for reading. */
  files: readonly string[];
  /** The SHA-256 of the names in each folder outside the run that they listed, by its path with a final slash. Absent: none. */
  listings?: Readonly<Record<string, string>>;
  /** Only with `listsSeen`: the paths outside the run whose status they asked for. */
  seen?: readonly string[];
  /** Only with `listsSeen`: those of `files` that nodes have read, and not only clients. */
  nodeFiles?: readonly string[];
  /** Only with `listsSeen`: those of `nodeFiles` that servers have read, and those of all programs except the launchers of servers. */
  serverFiles?: Readonly<Record<'ofServers' | 'withHelpers', readonly string[]>>;
  /** For each node, the servers of its first start. Their arguments may have secrets. */
  servers?: readonly (readonly StartedProgram[])[];
  /** Only with `listsExchanges`. */
  exchanges?: readonly CountedExchange[];
  /** Only with `listsPlaces`. */
  places?: readonly ReachedPlace[];
  /** Only with `tracesEffects`: the names of the hosts in the trace, without the clients. */
  hosts?: readonly string[];
  /** Absent: no JVM has run a class with probes. */
  hasWovenClasses?: true;
  /** The names of the programs whose `std::random_device` can read the real processor. Absent: none. */
  unseededPrograms?: readonly string[];
  /** What programs got from the real machine: its processor, unless that is `simulated`, and limits such as `nofile=256`. */
  machine: Readonly<{ processor: string; lowLimits: readonly string[] }>;
  gaps: readonly Gap[];
  /** By node. */
  needs: Readonly<Record<string, readonly Need[]>>;
  /** Absent: none. */
  offDisk?: readonly OffDiskFile[];
  /** As `shown` of `BuildTimes`. Absent: none. */
  fileTimes?: Readonly<Record<string, number>>;
  /** Only after `Control.wantCrashStacks`. */
  crashes?: readonly CrashStack[];
  /** Only after `Control.readThreadStacks`. */
  threads?: readonly ThreadStack[];
  messageLoop?: MessageLoop;
  /** Absent: the history has not begun. */
  costs?: RunCosts;
  /** Only if a fault has asked for holds. */
  holds?: HoldSummary;
  holdLog?: readonly Hold[];
  /** Absent: no process that can be held has had several threads at work. */
  hasBusyThreads?: true;
  /** Only with an inspection. Its times are those of the history. */
  inspected?: Readonly<{ endNs: number; cores: readonly Core[] }>;
}>;

/** Nodes that have passed messages on without end, at these times of the history. Their links were slowed then, or cut if that did not help. */
export type MessageLoop = Readonly<{
  nodes: readonly string[];
  packets: number;
  fromMs: number;
  toMs: number;
  isCut: boolean;
}>;

/** A function on a stack. `name` null: the code has no symbols, and `file` is its program or library. */
export type StackFrame = Readonly<{ name: string | null; file?: string; line?: number }>;

/** The end of a process, at a time of the history. `status`: as a shell reports it. `signal`: the first one, also if a handler took it. */
export type CrashStack = Readonly<{
  node: string;
  atNs: number;
  status: number;
  signal: string | null;
  frames: readonly StackFrame[];
}>;

/** `count` threads that stand at the same place. */
export type ThreadStack = Readonly<{
  node: string;
  program: string;
  count: number;
  /** The system call in which they wait; null: they run. */
  call: string | null;
  /** `holds`: others wait for their mutex. `deadlock`: they wait for a mutex whose owner waits for them, or that they hold themselves. */
  lock: 'waits' | 'holds' | 'deadlock' | null;
  /** Absent: a lock of native code, or nothing. */
  waitsFor?: 'a monitor' | 'a sync.Mutex' | 'a read lock' | 'a write lock' | 'a send on a channel';
  /** The innermost frames of the thread that holds the lock. Absent: it is not known. */
  holder?: readonly StackFrame[] | 'itself';
  isGoroutine?: boolean;
  frames: readonly StackFrame[];
}>;

/** A file that a node has written where no fault of its disk reaches. Without `isState` it may be a log, in a volume. */
export type OffDiskFile = Readonly<{ node: string; path: string; volume: string | null; isState: boolean }>;

/**
 * Something that a program of `host` asked for and did not get, because it is not simulated. `isNotable`: it may have changed the run, so
 * the report names it. The others are only named when the run cannot begin.
 */
export type Gap = Readonly<{ host: string; sentence: string; isNotable: boolean }>;

/**
 * What a program has done that a setting of its container may change: it has made a privileged call, looked up a name that no host has,
 * or created a file outside its mounts.
 */
export type Need = 'privilege' | 'unknown-name' | 'writable-image';

/** `refused`: a program did something that is not simulated, which `sentence` names. `abandoned`: the standard input ended. */
export type EndReason =
  | Readonly<{ kind: 'exited'; exit: Exit }>
  /** `timesItself`: a longer `clockStepNs` may help. `isBesideHold`: a thread has spun while another was held. `needsTracing`: a traced controller may help. */
  | Readonly<{ kind: 'refused'; sentence: string; timesItself?: true; isBesideHold?: true; needsTracing?: true }>
  | Readonly<{ kind: 'until' | 'abandoned' }>;

/** A line of the controller's standard input. `crashed`: a server that is not the main process has died. */
export type ControllerEvent =
  | Readonly<{ kind: 'exited'; node: string; exit: Exit }>
  | Readonly<{ kind: 'crashed'; node: string; exit: Exit }>
  | Readonly<{ kind: 'executed'; number: number; exit: Exit }>
  | Readonly<{ kind: 'stop' }>
  | Readonly<{ kind: 'output' }>
  | Readonly<{ kind: 'hit'; node: string }>
  | Readonly<{ kind: 'struck'; trap: number }>
  | NodeEvent;

/** What a program got when it read its clocks, compared with the true time. `monotonicMs` is without suspensions. `reader` null: the clocks are right. */
export type SeenClocks = Readonly<{ agoNs: number; wallMs: number; monotonicMs: number; reader: string | null }>;

/** A name that no function of the running programs has. `kind`: of the functions that they have. */
export type UnknownFunction = Readonly<{ name: string; kind: 'native' | 'jvm' | 'none'; similar: readonly string[] }>;

/** The limit of open files of a process, and its lowest free descriptor. */
export type FileTable = Readonly<{ limit: number; nextFree: number }>;

export type DiskTrouble = 'full' | 'slow' | 'broken';

/** The files and the user of a node that runs an image. `image` is a key of `SimulationRequest.sources`. */
export type Container = Readonly<{
  image: string;
  hostname: string;
  /** As in an image: empty, `NAME` or `NAME:GROUP`. */
  user: string;
  /** Where its commands begin. */
  folder: string;
  mounts: readonly ContainerMount[];
  /** Whether the main process has an input that never ends (default: false). */
  keepsInput?: boolean;
  /** Whether an init passes signals on to the main process, which is then not treated as process 1 (default: false). */
  hasInit?: boolean;
  /** Whether the other containers cannot resolve its names while it is stopped (default: false). */
  losesNames?: boolean;
  /** Texts by path. */
  files: Readonly<Record<string, string>>;
  /** The permissions of some of `files`. */
  modes?: Readonly<Record<string, number>>;
}>;

/** Replaces the user and the folder of a container for one command. */
export type RunAs = Partial<Pick<Container, 'user' | 'folder'>>;

/**
 * `memory` is emptied at each start. The others begin with the files of `source`, a key of `SimulationRequest.sources`, or else with those of
 * the image, unless `isEmpty`. A `disk` is a folder on the disk of `node` (default: its own). All containers that name a `volume` share it.
 */
export type ContainerMount = Readonly<{ target: string }> &
  (
    | Readonly<{ kind: 'memory' }>
    | Readonly<{
        kind: 'disk' | 'volume';
        name: string;
        node?: string;
        source?: string;
        /** The folder in it that is mounted (default: all of it). */
        part?: string;
        isEmpty?: boolean;
        /** Whether `source` is a file that containers may change. */
        isCopy?: boolean;
        isReadOnly?: boolean;
      }>
  );

/** With `port`, it stands only for the packets that have this port at one of its ends. */
export type NumberedLink = Link & Readonly<{ port?: Readonly<{ at: 'from' | 'to'; id: number }> }>;

/** What the controller can ask of the supervisor. It takes no virtual time. */
export interface Control {
  /** `ports`: those of each node. `delaysMs`: the extra delay of each link between nodes, by sender and receiver. */
  begin(ports: Readonly<Record<string, readonly number[]>>, delaysMs: readonly (readonly number[])[]): void;
  /** Gives the clients new random bytes and process ids. So those that Node has used for loading code do not matter. */
  realign(): void;
  /** Now is the time 0 of the history. */
  beginHistory(): void;
  /** All nodes have become ready for the first time. Returns the first of `namedFunctions` that they lack. */
  beginServing(): UnknownFunction | null;
  /** Asks for `SimulationEnd.crashes`. Naming their functions takes real time, so only a run with a crash does. */
  wantCrashStacks(): void;
  /** Notes where all threads of the nodes stand now. Only the first call counts. */
  readThreadStacks(): void;
  /** Passes a message to the command. */
  tell(message: unknown): void;
  /** From now on the controller gets these events of the nodes, and no others. */
  listen(kinds: readonly NodeEvent['kind'][]): void;
  /** `SimulationRequest.prepared`. */
  prepared(): unknown;
  /** `SimulationRequest.secrets`. */
  secrets(): Secrets;
  /** Gives a node that is down a new root. Without that, it has a copy of the machine. */
  install(node: string, container: Container): void;
  /** `hasPipes`: its standard input and output lead to the controller (default: false). */
  start(node: string, command: Command, hasPipes?: boolean): void;
  writeInput(node: string, text: string): void;
  /** What nodes with pipes have printed since the last call. The event `output` says that there is some. */
  takeOutput(): readonly (readonly [node: string, text: string])[];
  isCapturing(): boolean;
  captureMessage(message: RoutedMessage): void;
  /** Runs a command beside the running node. The event `executed` with this number tells its end. */
  execute(node: string, command: Command & RunAs, number: number): void;
  /** Kills the command if it still runs, and returns its output. */
  endExecution(number: number): string;
  /** The path at which the controller finds a file of the node. */
  pathOf(node: string, path: string): string;
  /** Sends a signal to all processes of the node. In a container, only the main process gets one that can be caught. */
  signal(node: string, signal: NodeJS.Signals): void;
  /** Those of the node, without the commands beside it. */
  processes(node: string): readonly Readonly<{ pid: number; parentPid: number; name: string; commandLine: string }>[];
  /** The number of system calls in the trace so far. */
  calls(): number;
  /** Comes before the last stop of a node. From then on, a spin only kills it, and it is not treated as process 1. */
  beginEnd(node: string): void;
  /** Comes before the kill of a power failure. If the seed says so, other nodes hear nothing of the node until it starts again. */
  unplug(node: string): void;
  /** Comes before a kill. Other nodes hear nothing of the node until `endSilence`, at which it forgets their connections. */
  silence(node: string): void;
  /** Sends a packet to each other node, and counts the connections to the node that those have seen no end of. */
  silenceEffect(node: string): Readonly<{ isSilent: boolean; halfOpen: number }>;
  endSilence(node: string): void;
  /** Gives a container that is down another address, also in the /etc/hosts of all. */
  move(node: string, address: string): void;
  /** Adds the host name of a new container to the /etc/hosts of all. */
  rename(node: string, hostname: string): void;
  /** Whether any node has written a file in this folder of the node. */
  hasNewFile(node: string, folder: string): boolean;
  /** Those of all hosts. */
  addresses(): readonly string[];
  /** All that the nodes get when they look a name up. */
  addressesOfName(name: string): readonly string[];
  /** The names that a node has looked up, and that no host has, each with the time since its first lookup. */
  unknownNames(node: string): readonly (readonly [name: string, agoMs: number])[];
  /** The process that `start` made, and the number of that start; null: it has ended. */
  life(node: string): Readonly<{ pid: number; start: number; isPaused: boolean }> | null;
  /** Of a process of the node; null: it has ended. */
  fileTable(node: string, pid: number): FileTable | null;
  limitFiles(node: string, pid: number, limit: number): void;
  openPorts(node: string): readonly number[];
  received(node: string): readonly (readonly [sender: string, packets: number])[];
  contacts(node: string): Contacts;
  traffic(node: string): NodeTraffic;
  /** `nowMs`: the present time of the history. */
  requestTimes(nowMs: number): SeenCalls;
  /** Brings the log up to date. */
  saveLog(node: string): void;
  /** The same for the driver of the node, which keeps the answer: the sizes of the log with the true wall time in milliseconds, since the last call. */
  saveTimedLog(node: string): readonly (readonly [number, number])[];
  /** Each cut of a link needs a restore. */
  cut(links: readonly NumberedLink[]): void;
  restore(links: readonly NumberedLink[]): void;
  /** Sends a packet over each link, and tells whether it has arrived. */
  passes(links: readonly NumberedLink[]): readonly boolean[];
  /** How often each link has held back packets of programs since it was cut. */
  held(links: readonly Link[]): readonly number[];
  /** As in `BadLinks`. `fault` is any number that stands for the fault. */
  beginTrouble(fault: number, links: readonly Link[], trouble: LinkTrouble): void;
  endTrouble(fault: number): void;
  troubleCounts(fault: number): readonly LinkCounts[];
  /** Sends a packet that belongs to no connection. */
  probe(link: Link): void;
  holdMessages: MessageGate['hold'];
  passMessages: MessageGate['pass'];
  waitingMessages: MessageGate['waiting'];
  disconnect: MessageGate['disconnect'];
  openGate: MessageGate['open'];
  /** As in `Interferences`. */
  beginInterference(fault: Interference): number;
  interferenceEffect(number: number): InterferenceEffect;
  endInterference(number: number): void;
  setClockOffset(node: string, offsetMs: number): void;
  /** `correctsWall`: the wall clock loses the error that wrong rates have left in it (default: false). */
  setClockRate(node: string, rate: number, correctsWall?: boolean): void;
  /** Stops the monotonic clock of a node and its timers, or lets them run on. */
  setSuspended(node: string, isSuspended: boolean): void;
  /** What that clock has lost since the last suspension began. */
  lostMs(node: string): number;
  /** Null: the node has not read its clocks since they went wrong. */
  seenClocks(node: string): SeenClocks | null;
  arm(node: string, rules: readonly CallRule[]): void;
  disarm(node: string): void;
  hits(node: string): readonly RuleHits[];
  /** Asks for one event `hit`, when the first rule has a hit or the rules are disarmed. */
  announceHit(node: string): void;
  /** As in `Traps`. Returns the number of the trap, which its event `struck` has. */
  setTrap(rule: PlaceRule, nodes: readonly string[]): number;
  trapEffect(number: number): Readonly<{ strike: Strike | null; hits: number }>;
  endTrap(number: number): void;
  /** Returns whether a file that was written just before is lost. */
  losePower(node: string, keepsNames: boolean): boolean;
  /** Whether a program of the node has changed anything on its disk. */
  isDiskUsed(node: string): boolean;
  /** Saves all that the node has written, and takes no time. */
  syncDisk(node: string): void;
  /** Removes all data and all other files of a node that is down. It then gets its first data, or the copy of `keepData`. */
  erase(node: string, next?: 'first' | 'kept'): void;
  keepData(node: string): void;
  /** Watches a byte of a file while the node is down. Returns the number for `wasRead`. */
  watchRead(node: string, path: string, at: number): number;
  wasRead(node: string, byte: number): boolean;
  setDiskTrouble(node: string, trouble: DiskTrouble | null): void;
}
