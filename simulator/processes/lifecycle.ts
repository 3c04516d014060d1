/** How processes and threads begin and end. */
import { existsSync, openSync, writeSync } from 'node:fs';
import { constants } from 'node:os';
import type { Command, Exit } from '#interfaces';
import {
  check,
  type Injector,
  installFilter,
  launch,
  NoProgram,
  newThreadOf,
  type Program,
  processor,
  type Report,
  syscall,
  waitFor,
} from '#simulator/tracer';
import { ADDR_NO_RANDOMIZE, CLONE_THREAD, CLONE_VFORK, CLONE_VM, SYS } from '#simulator/tracer/constants';
import { SIGNAL } from '../linux.ts';
import type { Host } from '../machine/host.ts';
import { userIn } from '../machine/users.ts';
import type { RunAs } from '../protocol.ts';
import { ImageRoot } from '../roots/image-root.ts';
import { wakeRobustFutexes } from '../system-calls/futex.ts';
import { callFilter, clientFilter } from '../system-calls/untraced.ts';
import { prepareProgram } from './new-program.ts';
import { noteOutsideKill } from './outside-signals.ts';
import { innerIdOf, PidNamespace } from './pid-namespace.ts';
import { Process } from './process.ts';
import { noticeSignal, signalBit, signalState } from './signal-state.ts';
import { Thread } from './thread.ts';

export type Ended = Extract<Report, { kind: 'ended' }>;

const noInput = openSync('/dev/null', 'r');

/** Starts the main process of a host. By default it has no input, and its output goes to the log. */
export function startProgram(host: Host, command: Command, stdio: readonly number[] = []): void {
  const log = host.log.descriptor;
  const [input = noInput, output = log] = stdio;
  host.beginLife();
  host.root.beginLife(command);
  host.main = start(host, command, [input, output, log], (exit) => host.world.control.exited(host, exit));
  if (host.main === null) endNamespace(host);
}

/** Starts a further process on a host. Null: it has ended already. */
export function startBeside(
  host: Host,
  command: Command & RunAs,
  output: number,
  onExit: (exit: Exit) => void,
): Process | null {
  if (isolatedRoot(host) !== null && host.pidNamespace === null) {
    writeSync(output, `the container ${host.name} is not running\n`);
    onExit({ code: 1 });
    return null;
  }
  const process = start(host, command, [noInput, output, output], onExit);
  if (process !== null) process.isBeside = true;
  return process;
}

function start(
  host: Host,
  command: Command & RunAs,
  stdio: Program['stdio'],
  onExit: (exit: Exit) => void,
): Process | null {
  const { root, world } = host;
  const outside = (path: string): string => root.outside(path, true);
  const user = command.user === undefined ? root.user : userIn(outside, command.user, host.name);
  const env = { ...(user.home !== null && { HOME: user.home }), ...command.env };
  host.sockets.enter();
  world.ids.prepare(host);
  const fork = (placeholder: Injector): Injector => enterNamespace(host, placeholder);
  let pid: number;
  try {
    pid = launch({ command: [command.file, ...command.args], env, stdio, outside, fork }, (injector, placeholder) => {
      root.enter(injector, placeholder, command.folder);
      check(injector.call(SYS.personality, ADDR_NO_RANDOMIZE), 'switching address randomisation off');
      processor.prepareProcess?.((...values) => injector.call(...values));
      installFilter(injector, host.isNode ? host.reads.filter(callFilter) : clientFilter);
    });
  } catch (error) {
    if (!(error instanceof NoProgram)) throw error;
    writeSync(stdio[2], `${error.message}\n`);
    onExit({ code: 127 }); // as in a shell
    return null;
  }
  world.ids.taken(host, pid);
  const process = new Process(pid, host, null);
  process.user = user;
  process.onExit = onExit;
  prepareProgram(addThread(pid, process));
  return process;
}

/** The root of a host that has process ids of its own; null: it has none. */
function isolatedRoot({ root }: Host): ImageRoot | null {
  return root instanceof ImageRoot ? root : null;
}

function enterNamespace(host: Host, placeholder: Injector): Injector {
  const root = isolatedRoot(host);
  if (root === null) return placeholder;
  if (host.pidNamespace !== null) return host.pidNamespace.join(placeholder);
  host.pidNamespace = new PidNamespace(placeholder, root);
  return host.pidNamespace.main;
}

function endNamespace(host: Host): void {
  host.pidNamespace?.end();
  host.pidNamespace = null;
}

export function addThread(tid: number, process: Process): Thread {
  const thread = new Thread(tid, process, tid === process.pid ? process.innerId : innerIdOf(process.host, tid));
  process.threads.add(thread);
  thread.wake();
  return thread;
}

/** At the event of a `clone`, `fork` or `vfork`. */
export function adoptChild(thread: Thread): void {
  const { process, host, callName } = thread;
  const flags = callName === 'vfork' ? CLONE_VM | CLONE_VFORK : (thread.args.flags ?? 0);
  const id = newThreadOf(thread.tid);
  waitFor(id);
  host.world.ids.taken(host, id);
  const child = (flags & CLONE_THREAD) === 0 ? new Process(id, host, process) : process;
  if ((flags & CLONE_VM) !== 0) child.space = process.space;
  addThread(id, child);
  if (child.space !== process.space) process.space.breakpoints.atFork(child);
  if ((flags & CLONE_VFORK) === 0) return;
  child.holdsParent = true;
  thread.waitUntil({ isReady: () => !child.holdsParent || !process.waitingForChild.add(thread) });
}

/** Sends a signal to a process. The supervisor pauses a process itself, because a real stop would be one more state of each thread. */
export function signalProcess(process: Process, signal: number): void {
  if (process.hasEnded) return;
  if (signal === SIGNAL.SIGSTOP) return setPaused(process, true);
  if (signal === SIGNAL.SIGCONT) {
    setPaused(process, false);
    // The kernel reports a real SIGCONT for each thread, so only a program that takes it gets one.
    const [first] = process.threads;
    const state = first === undefined ? null : signalState(first);
    if (state === null || ((state.caught | state.blocked) & signalBit(signal)) === 0n) return;
  }
  syscall(SYS.kill, process.pid, signal);
  if (signal === SIGNAL.SIGKILL) return endProcess(process, null);
  if (process.host.pidNamespace !== null) process.sentSignals.add(signal);
  noticeSignal(process);
}

function setPaused(process: Process, isPaused: boolean): void {
  if (process.isPaused === isPaused) return;
  process.isPaused = isPaused;
  process.change = isPaused ? 'stopped' : 'continued';
  if (!process.holdsParent) process.announceChange();
  if (!isPaused) return process.host.world.turns.release();
  for (const thread of process.threads) {
    const { wait } = thread;
    if (wait?.onPause === undefined) continue;
    thread.wait = { ...wait, isReady: () => true, onReady: wait.onPause };
    thread.wake();
  }
}

/** Kills processes at once, so that none of them sees the end of another. */
export function killProcesses(processes: readonly Process[]): void {
  for (const process of processes) noteOutsideKill(process);
  for (const { pid } of processes) syscall(SYS.kill, pid, SIGNAL.SIGKILL);
  for (const process of processes) endProcess(process, null, false);
}

/** Ends a host that has too much memory. All its processes go, as in a control group with `memory.oom.group`. */
export function killForMemory(host: Host): void {
  const { main, memory, world } = host;
  if (main !== null)
    main.onExit = () => world.control.exited(host, { signal: 'SIGKILL', memoryLimitBytes: memory.limitBytes });
  killProcesses([...host.processes.values()]);
}

/**
 * Waits until all threads of a dying process are gone. Then its sockets are closed, and its parent has its SIGCHLD, at a fixed point of
 * the run. `known`: the end of a thread that has been seen, whose status is that of the process.
 */
export function endProcess(process: Process, known: Ended | null, tellsOthers = true): void {
  const { host, parent } = process;
  if (process.hasEnded) return; // it has gone with the main process of its container
  let ended = known;
  if (process === host.main) endNamespace(host);
  // The kernel reports the main thread only after all others.
  for (const thread of [...process.threads].toReversed()) {
    thread.end();
    let report = waitFor(thread.tid);
    while (report?.kind === 'stopped') report = waitFor(thread.tid);
    ended = report ?? ended;
  }
  process.hasEnded = true;
  host.streams.copies.forgetAll();
  syscall(SYS.close, process.pidfd);
  for (const cleanUp of process.cleanUps) cleanUp();
  host.processes.delete(process.pid);
  host.noteChange();
  host.memory.noteEnd();
  host.crashes.noteEnd(process, exitOf(ended));
  process.onExit?.(exitOf(ended));
  if (!tellsOthers) return;
  wakeRobustFutexes(host);
  tellChildren(process);
  if (host.pidNamespace !== null) tellReapers(process);
  if (parent === null || parent.hasEnded) return;
  process.wakeParent();
  noticeSignal(parent);
}

/** With PR_SET_PDEATHSIG, the kernel has sent them a signal. */
function tellChildren(parent: Process): void {
  for (const child of parent.host.processes.values()) {
    const [first] = child.threads;
    if (child.parent !== parent || first === undefined) continue;
    // On a busy machine, a child that the signal has killed may already be gone.
    const isKilled =
      !existsSync(`/proc/${first.tid}`) || (signalState(first).pending & signalBit(SIGNAL.SIGKILL)) !== 0n;
    if (isKilled) endProcess(child, null);
    else noticeSignal(child);
  }
}

/** An orphan goes to an ancestor that has asked for it, or else to process 1. So do the children that have ended before their parent. */
function tellReapers({ host, parent }: Process): void {
  const reapers = new Set([host.main]);
  for (let ancestor = parent; ancestor !== null; ancestor = ancestor.parent) reapers.add(ancestor);
  for (const reaper of reapers) {
    if (reaper === null || reaper === parent || reaper.hasEnded) continue;
    reaper.lookForChildren();
    noticeSignal(reaper);
  }
}

function exitOf(ended: Ended | null): Exit {
  if (ended?.signal === 0) return { code: ended.code };
  const signal = ended?.signal ?? SIGNAL.SIGKILL;
  return {
    signal: Object.entries(constants.signals).find(([, number]) => number === signal)?.[0] ?? `signal ${signal}`,
  };
}
