import type { NodeFiles } from '#harness/stored';
import type {
  Cluster,
  Endpoint,
  Exit,
  FailedStart,
  LineRouter,
  NodeAddress,
  NodeFile,
  NodeTraffic,
  StartAs,
  StartOccasion,
} from '#interfaces';
import { type LogMark } from '#interfaces';
import type { SeenAttempt } from './blocked-attempts.ts';
import type { NodeClocks } from './injectors/clock/node-clocks.ts';
import type { ServerClocks } from './injectors/clock/server-clocks.ts';
import type { FaultyNode } from './injectors/faulty-node.ts';
import type { ProxyNetwork } from './injectors/links/proxy-network.ts';
import type { LinkSteering } from './injectors/links/steered-link.ts';
import type { NodeFaultInjectorParts } from './injectors/node-fault-injector.ts';
import type { NodeFolders } from './node-folders.ts';
import type { NodeListeners } from './node-listeners.ts';
import type { OutsideDials } from './outside-watch.ts';
import type { SideService } from './side-crashes.ts';

/** A running process. `exited` rejects if the process can no longer be watched. `deviation`: what did not happen as planned. */
export type Started = Readonly<{ exited: Promise<Exit>; deviation?: string }>;

/** How a node wants to be stopped. Absent: with SIGTERM, and in the usual time. */
export type StopRule = Readonly<{ signal?: NodeJS.Signals | undefined; graceMs?: number | undefined }>;

/** `commandLine`: as in /proc. */
export type SignalledProcess = Readonly<{ pid: number; parentPid: number; name: string; commandLine: string }>;

/** All that differs between a process, a container and an external container. `Node` owns the life cycle. */
export interface NodeDriver
  extends Pick<
    FaultyNode,
    | 'node'
    | 'life'
    | 'signal'
    | 'disk'
    | 'writtenVolumes'
    | 'calls'
    | 'dataDirectory'
    | 'pid'
    | 'fileTables'
    | 'runBeside'
    | 'hasFirstImage'
    | 'reconfigure'
    | 'erase'
    | 'recreate'
  > {
  /** While the cluster sets it, each start has the command of the first one (default: false). */
  repeatsFirstStart?: boolean;
  readonly kind: FailedStart['driver'];
  readonly files: NodeFiles;
  /** The path at which the node sees `files.directory` (default: the same). */
  readonly directoryInside?: string;
  readonly clocks: NodeClocks;
  /** Replaces `clocks` for a system that hides its clocks; null or absent: the run does not change them in this way. */
  readonly serverClocks?: ServerClocks | null;
  readonly address: NodeAddress;
  /** Whether the node ran before the cluster, and has to keep running (default: false). */
  readonly isAttached?: boolean;
  /** How long somebody else may take to restart the node after a crash; absent: nobody does. */
  readonly restartTimeoutMs?: number;
  /** Starts the node with its old data, or takes over one that somebody else started. `occasion` resolves when the node may start. */
  start(occasion: () => Promise<StartOccasion>, as?: StartAs): Promise<Started>;
  /** Gives a new or erased node the result of `once`, all synced. Absent: its disk has that already. @throws UsageError */
  fillData?(signal?: AbortSignal): Promise<void>;
  /** As in `Cluster`. It keeps only the latest copy, and syncs the data that it gives back. */
  saveData?(): Promise<() => Promise<void>>;
  /** The pids of the running node on this machine, except descendants of those. Absent: it must not be traced. */
  processes?(): Promise<readonly number[]>;
  /** From now on, tells of each server that dies of a signal and is not the main process. Absent: the driver cannot see that. */
  watchCrashes?(onCrash: (exit: Exit) => void): void;
  /** Called when a fault begins or ceases to excuse exits. */
  expectEnd?(isExpected: boolean): void;
  /** Completes a start, while the exit is already watched. */
  afterStart?(): Promise<void>;
  /** Whether `address` leads to the node now (default: true). */
  isReachable?(): boolean | Promise<boolean>;
  /** The ports on which its server accepts connections. */
  openPorts(): Promise<readonly number[]>;
  /** Tries them, if `openPorts` takes those of a running node for granted. */
  triedPorts?(): Promise<readonly number[]>;
  /** All ports on which it listens; null: unknown (default: `openPorts`). */
  listeningPorts?(): Promise<readonly number[] | null>;
  /** Whether any of its processes has outlived its command; undefined or absent: unknown. */
  hasSurvivors?(): Promise<boolean | undefined>;
  /** Absent: the driver cannot see it. */
  traffic?(): NodeTraffic;
  /** As in `FaultyNode`. */
  unplug?(): void;
  /** The host and ports of its server, for a proxy in front of it. */
  listening?: NonNullable<Cluster['listening']>;
  /** Opens a client (default: the client of the system, at `address`). */
  connect?(address: () => NodeAddress): Endpoint;
  /** Called before the stop at the end of the run. */
  beginEnd?(): void;
  /** Saves all that the node has written to its disk. Absent: the kernel does that in time. */
  syncDisk?(): void | Promise<void>;
  stopRule?(): Promise<StopRule>;
  /** Whether the signal of `stopRule` certainly does nothing. Absent: it may end the node. */
  ignoresStop?(): Promise<boolean>;
  /** The living processes that a signal to the node reaches. Absent: only its main one. */
  signalled?(): readonly SignalledProcess[];
  /** Asks the node to end, and kills it after `timeoutMs` (default: `signal`, as `stopRule` says). */
  stop?(timeoutMs: number): Promise<void>;
  /** Brings `files.log` up to date, without secrets. */
  saveLog(): Promise<void>;
  /** Whether only `saveLog` brings lines of a real node to `files.log` (default: false). */
  readonly copiesLog?: boolean;
  /** The Unix times of the lines that `saveLog` has copied; undefined: the log grows while the node writes. */
  readonly logStamps?: readonly LogMark[] | undefined;
  /** The paths that the node has written in the layer of its container. Absent: it has none. */
  changedFiles?(): Promise<readonly string[]>;
  /** The paths of the volumes that its Compose file gives it, if it has written to none of them. */
  unusedVolumes?(): Promise<readonly string[]>;
  /** The content of a file of the node, which may be stopped. */
  readFile(file: NodeFile): Promise<Buffer>;
  /** Whether the Antithesis SDKs of the node find a library that is not ours (default: false). */
  hasOtherSdkLibrary?(): Promise<boolean>;
  /** How far the data of the stopped node has advanced; null: the system has no such measure. */
  progress?(timeoutMs: number): Promise<number | null>;
  /** Fetches an image; null: the first one. The result gives it to the stopped node. */
  prepareImage?(name: string | null): Promise<() => Promise<void>>;
  /** Ends the processes that the removal of the cluster would leave. */
  close?(): Promise<void>;
}

/** The nodes of a cluster before their first start, and the links between them. */
export type ClusterResources = Pick<
  NodeFaultInjectorParts,
  'links' | 'badLinks' | 'packets' | 'networks' | 'interferences' | 'traps'
> &
  Pick<Cluster, 'gate' | 'calls'> &
  Readonly<{
    drivers: readonly NodeDriver[];
    /** Default: none. */
    sideServices?: readonly SideService[];
    /** The proxies between nodes; null or absent: there are none. */
    proxies?: ProxyNetwork | null;
    /** How often each node has dialled each other one so far; absent: no proxy sees that. */
    dials?: () => readonly Readonly<{ from: string; to: string; count: number }>[];
    /** Begins to look for datagrams between nodes; absent: its links carry them, or its nodes send none. */
    watchDatagrams?: () => Disposable & Readonly<{ refuse(timeoutMs: number): Promise<void> }>;
    /** Null or absent: the nodes have a closed network, or may reach other machines. */
    outside?: OutsideDials | null;
    /** Holds the messages between nodes; null or absent: the cluster is not steered. */
    steering?: LinkSteering | null;
    /** Gets the events that the environment sees itself; absent: only starts and exits are seen. */
    listeners?: NodeListeners;
    /** Carries the messages of nodes that have no network; absent: they have one. */
    router?: LineRouter | undefined;
    /** As in `Cluster`. */
    hosts?: Cluster['hosts'];
    lost?: Cluster['lost'];
    /** Whether the first node has to be ready before the others start (default: false). */
    startsFirstAlone?: boolean;
  }>;

/** Gives the folder in which the assertions of a service are collected. */
export type AssertionFolders = Readonly<{ folderOf(service: string): string }>;

/** Creates and removes what the nodes of one cluster need. */
export interface ClusterDriver {
  /** Whether the data of the nodes is in their folders on this machine (default: false). */
  readonly keepsDataHere?: boolean;
  /** `assertions` is for the services that are no nodes. */
  create(signal: AbortSignal, assertions: AssertionFolders, folders: NodeFolders): Promise<ClusterResources>;
  /** Those seen until now, also after `create` has failed. `logOf` gives the end of a node's log. Absent: it closes no network. */
  blockedAttempts?(logOf: (node: string) => Promise<string>): Promise<readonly SeenAttempt[]>;
  /** Removes everything, also after `create` has failed. @throws OperatingError if something is left for `clean` */
  remove(): Promise<void>;
}
