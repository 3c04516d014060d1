import { errorMessage, fileTextOrNull, isAlive, type ProcessIdentity, readProcessStat } from '#foundation';
import type { CallKind } from '#interfaces';
import {
  ERRNO,
  EVENT,
  Injector,
  installFilter,
  interrupt,
  isStopped,
  numbersOfKind,
  type Report,
  SIGNAL,
  SYS,
  seize,
  syncsEachWrite,
  syscall,
} from '#simulator/tracer';
import { numbersIn, withDescendants } from '../with-descendants.ts';

const PF_IO_WORKER = 0x10;

/** The threads of a node, and the filters that make them stop at system calls. A filter cannot be removed, so it has only what is needed. */
export class TracedProcesses {
  /** The process of each thread. */
  readonly #threads = new Map<number, number>();
  /** The calls at which each process stops. */
  readonly #filters = new Map<number, readonly number[]>();
  #wanted: readonly number[] = [];
  #failure: string | null = null;

  /** Whether all processes stop at the wanted calls. @throws if one of them refused the filter */
  get areFiltered(): boolean {
    if (this.#failure !== null) throw new Error(this.#failure);
    return [...this.#filters.keys()].every((pid) => this.#missing(pid).length === 0);
  }

  /** Traces the processes and their descendants, and asks each to stop for its filter. @throws if that is not allowed */
  attach(processes: readonly ProcessIdentity[], kinds: readonly CallKind[]): void {
    this.#failure = null;
    const roots = processes.filter(isAlive).map(({ pid }) => pid);
    // Threads may be born meanwhile. Those of traced threads wait for us, so this ends.
    while (withDescendants(roots).filter((pid) => this.#seizeThreads(pid)).length > 0);
    // Tracing writes costs more, because sockets get them too. So syncs need that only if a file syncs each write.
    const hasSyncedFile = (pid: number): boolean =>
      numbersIn(`/proc/${pid}/fd`).some((file) => syncsEachWrite(pid, file));
    const needsWrites = kinds.includes('sync') && [...this.#filters.keys()].some(hasSyncedFile);
    this.#wanted = [
      ...new Set([...kinds.flatMap((kind) => numbersOfKind[kind]), ...(needsWrites ? numbersOfKind.write : [])]),
    ];
    // The first thread of a process is the worst choice: if the process dies, its end is reported only after all others.
    const lastThreads = new Map([...this.#threads].map(([tid, pid]) => [pid, tid]));
    for (const [pid, tid] of lastThreads) if (this.#missing(pid).length > 0) interrupt(tid);
  }

  /** Keeps track of threads, and gives a stopped process its filter. Call it for every report, before the thread goes on. */
  take(report: Report): void {
    const { tid } = report;
    if (report.kind === 'ended') return this.#forget(tid);
    const pid = this.#threads.get(tid) ?? this.#adopt(tid);
    // The other threads have ended, and one of them may have taken the id of the process without a report.
    if (report.event === EVENT.EXEC) {
      for (const [other, of] of this.#threads) if (of === pid && other !== tid) this.#threads.delete(other);
    }
    if (this.#missing(pid).length === 0) return;
    if (report.event === EVENT.STOP && report.signal === SIGNAL.TRAP) this.#filter(pid, tid);
    else if (report.event !== EVENT.STOP) interrupt(tid); // any other stop uses the request up
  }

  interruptAll(): void {
    for (const tid of this.#threads.keys()) interrupt(tid);
  }

  killAll(): void {
    for (const pid of this.#filters.keys()) syscall(SYS.kill, pid, SIGNAL.KILL);
  }

  #missing(pid: number): readonly number[] {
    const filtered = this.#filters.get(pid) ?? [];
    return this.#wanted.filter((call) => !filtered.includes(call));
  }

  /** Whether there was a new thread. */
  #seizeThreads(pid: number): boolean {
    const seized = numbersIn(`/proc/${pid}/task`).filter((tid) => {
      if (this.#threads.has(tid) || isIoWorker(tid)) return false;
      const result = seize(tid);
      if (result === 0) return true;
      const { tracer, isLiving } = statusOf(tid);
      if (result === -ERRNO.ESRCH || !isLiving) return false;
      if (tracer === process.pid) return true;
      throw new Error(tracer === 0 ? `it may not trace process ${pid}` : `process ${tracer} already traces ${pid}`);
    });
    for (const tid of seized) this.#threads.set(tid, pid);
    if (seized.length > 0 && !this.#filters.has(pid)) this.#filters.set(pid, []);
    return seized.length > 0;
  }

  /** A new thread or process has the filter of its parent. */
  #adopt(tid: number): number {
    const { pid, parent } = statusOf(tid);
    this.#threads.set(tid, pid);
    if (!this.#filters.has(pid)) this.#filters.set(pid, this.#filters.get(parent) ?? []);
    return pid;
  }

  #forget(tid: number): void {
    const pid = this.#threads.get(tid);
    this.#threads.delete(tid);
    if (pid === undefined) return;
    const [other] = [...this.#threads].findLast(([, of]) => of === pid) ?? [];
    if (other === undefined) this.#filters.delete(pid);
    else if (this.#missing(pid).length > 0) interrupt(other);
  }

  #filter(pid: number, tid: number): void {
    const traced = this.#missing(pid);
    this.#filters.set(pid, [...(this.#filters.get(pid) ?? []), ...traced]);
    let injector: Injector | null = null;
    try {
      injector = new Injector(tid);
      installFilter(injector, { traced });
    } catch (error) {
      if (isStopped(tid)) this.#failure = errorMessage(error);
      else this.#forget(tid); // it is dying, and the injector may have taken that report
    } finally {
      injector?.restore();
    }
  }
}

/** The kernel threads of io_uring belong to a process, but never run its code. An injected call would wait for ever in one of them. */
function isIoWorker(tid: number): boolean {
  return ((readProcessStat(tid)?.flags ?? 0) & PF_IO_WORKER) !== 0;
}

function statusOf(tid: number): Readonly<{ pid: number; parent: number; tracer: number; isLiving: boolean }> {
  const status = fileTextOrNull(`/proc/${tid}/status`) ?? '';
  const field = (name: string): number => Number(new RegExp(`^${name}:\\s+(\\d+)`, 'm').exec(status)?.[1] ?? 0);
  const isLiving = /^State:\s+[^ZX\s]/m.test(status);
  return { pid: field('Tgid') || tid, parent: field('PPid'), tracer: field('TracerPid'), isLiving };
}
