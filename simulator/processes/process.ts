import type { Exit } from '#interfaces';
import { check, syscall } from '#simulator/tracer';
import { SYS } from '#simulator/tracer/constants';
import { Breakpoints } from '../code/breakpoints.ts';
import type { TrapAction } from '../code/trap-action.ts';
import type { Jvm } from '../jvm/jvm.ts';
import { filesMax } from '../machine/file-limit.ts';
import type { Host } from '../machine/host.ts';
import type { User } from '../machine/users.ts';
import type { Launch } from './launches.ts';
import { innerIdOf } from './pid-namespace.ts';
import type { Thread } from './thread.ts';

/** What belongs to the memory of a process. After `vfork`, parent and child share it. */
export type AddressSpace = {
  /** Where the clock page of the host is mapped. */
  readonly clockPage: number;
  /** The threads that wait at each address. */
  readonly futexes: Map<number | string, FutexWaiter[]>;
  readonly breakpoints: Breakpoints;
  /** Absent: it runs no JVM whose classes are woven. */
  jvm?: Jvm;
};

export type FutexWaiter = {
  readonly thread: Thread;
  readonly address: number;
  readonly value: number;
  /** Only a wake with one of these bits ends the wait. */
  readonly bits: number;
  key: number | string;
  isWoken: boolean;
};

/** A process of a simulated host. Its id is real, and repeats because the simulation has a namespace of process ids. */
export class Process {
  readonly pid: number;
  /** The id that programs see. It differs from `pid` in a container. */
  readonly innerId: number;
  /** The monotonic clock of its host when it was forked. */
  readonly forkedNs: number;
  /** The signals that the supervisor has sent to it. In a container they look like those from outside the simulation. */
  readonly sentSignals: Set<number> = new Set();
  readonly pidfd: number;
  readonly host: Host;
  /** Null: the supervisor started it. */
  readonly parent: Process | null;
  /** The first one is the main thread. */
  readonly threads: Set<Thread> = new Set();
  /** What to do when it ends, such as clearing its timers. */
  readonly cleanUps: Set<() => void> = new Set();
  /** The threads that wait for a child. */
  readonly waitingForChild: Set<Thread> = new Set();
  /** The name of its program. */
  name: string;
  commandLine: string;
  /** Null: it is no part of the main command of a node. */
  launch: Launch | null;
  /** When it was forked, or has started its program. */
  beganNs: number;
  /** Whether it comes from a command beside the main process, such as a health check. */
  isBeside: boolean;
  space: AddressSpace;
  /** What it has set for SIGTRAP; null: nothing that a breakpoint could reset. */
  trapAction: TrapAction | null;
  user: User;
  /** The soft and the hard limit of open files. */
  fileLimits: readonly [number, number];
  /** Null: its parent gets the status. */
  onExit: ((exit: Exit) => void) | null = null;
  /** Whether its parent waits for it to exec or exit. */
  holdsParent = false;
  isPaused = false;
  /** A change that its parent has not waited for. */
  change: 'stopped' | 'continued' | null = null;
  hasEnded = false;
  /** The number of its calls, which stands for the processor time that it has used. */
  calls = 0;

  constructor(pid: number, host: Host, parent: Process | null) {
    this.pid = pid;
    this.innerId = innerIdOf(host, pid);
    this.forkedNs = host.clock.uptimeNs;
    this.pidfd = check(syscall(SYS.pidfd_open, pid, 0), 'pidfd_open');
    this.host = host;
    this.parent = parent;
    this.name = parent?.name ?? 'sh';
    this.commandLine = parent?.commandLine ?? '';
    this.launch = parent?.launch ?? null;
    this.beganNs = host.world.agenda.nowNs;
    this.isBeside = parent?.isBeside ?? false;
    this.space = {
      clockPage: parent?.space.clockPage ?? 0,
      futexes: new Map(),
      breakpoints: new Breakpoints(parent?.space.breakpoints.entry ?? 0),
    };
    this.trapAction = parent?.trapAction ?? null;
    this.user = parent?.user ?? host.root.user;
    this.fileLimits = parent?.fileLimits ?? [filesMax, filesMax];
    host.processes.set(pid, this);
  }

  /** For example `etcd on n1`. */
  get title(): string {
    if (this.host.isNode) return `${this.name} on ${this.host.name}`;
    return this.parent === null ? 'a client of the definition' : `the client program ${this.name}`;
  }

  /** Whether it only runs beside the server. A node that never uses the network may do its work in any process. */
  get isHelper(): boolean {
    const { crashes } = this.host;
    return crashes.hasServer && !crashes.isServer(this);
  }

  get isController(): boolean {
    return !this.host.isNode && this.parent === null;
  }

  /** Call it when the process has ended or runs another program. */
  wakeParent(): void {
    this.holdsParent = false;
    this.announceChange();
  }

  /** Lets the threads of its parent that wait for a child look again. */
  announceChange(): void {
    this.parent?.lookForChildren();
  }

  lookForChildren(): void {
    for (const thread of this.waitingForChild) thread.wake();
    this.waitingForChild.clear();
  }
}
