/** Timers that send SIGALRM, and timers that are descriptors. */
import { readdirSync, readFileSync, writeSync } from 'node:fs';
import { NativeBuffer, syscall } from '#simulator/tracer';
import { Timer } from '../clock/agenda.ts';
import type { Deadline } from '../clock/host-clock.ts';
import { isWallClock, readDeadline, readDuration, timeWords } from '../clock/time-values.ts';
import { CALL, ERROR, POLL, pollNow, SECOND, SIGNAL, US } from '../linux.ts';
import type { Host } from '../machine/host.ts';
import { signalProcess } from '../processes/lifecycle.ts';
import type { Process } from '../processes/process.ts';
import type { Thread } from '../processes/thread.ts';
import { type Handlers, handlers } from './handlers.ts';

const ITIMER_REAL = 0;
const TFD_TIMER_ABSTIME = 1;
const F_SETSIG = 10;
const F_GETSIG = 11;
/** Set as the signal of an eventfd, where it has no effect, it marks a timerfd. */
const timerMark = SIGNAL.SIGALRM;
const one = Buffer.from(new BigUint64Array([1n]).buffer);
const drained = new NativeBuffer(8);

/** A timer that may repeat. */
class Interval {
  readonly #host: Host;
  readonly #timer: Timer;
  #deadline: Deadline | null = null;
  #everyNs = 0;

  constructor(host: Host, expire: () => void) {
    this.#host = host;
    this.#timer = new Timer(() => {
      this.set(this.#everyNs === 0 ? null : host.clock.after(this.#everyNs), this.#everyNs);
      expire();
    });
  }

  get leftNs(): number {
    return this.#deadline === null ? 0 : Math.max(1, this.#host.clock.leftNs(this.#deadline));
  }

  set(deadline: Deadline | null, everyNs: number): void {
    [this.#deadline, this.#everyNs] = [deadline, everyNs];
    this.schedule();
  }

  schedule(): void {
    const { clock, world } = this.#host;
    if (this.#deadline === null) world.agenda.clear(this.#timer);
    else world.agenda.set(this.#timer, clock.trueNs(this.#deadline));
  }

  /** Writes a `struct itimerval` or `struct itimerspec`. */
  give({ memory }: Thread, address: number, unitNs: number): void {
    if (address !== 0)
      memory.writeWords(address, ...timeWords(this.#everyNs, unitNs), ...timeWords(this.leftNs, unitNs));
  }
}

/**
 * A timerfd is really an eventfd, which is read in the same way. The supervisor keeps no copy, because the file would then stay in an epoll
 * set after its `close`. `place`: where it was last seen.
 */
type TimerFile = { readonly interval: Interval; readonly host: Host; readonly isWall: boolean; place: Place };
type Place = Readonly<{ process: Process; descriptor: number }>;

const alarms = new WeakMap<Process, Interval>();
/** By the kernel's id of the eventfd, in the order of their making. */
const timerFiles = new Map<string, TimerFile>();

/** Call it after a change to the clocks of a host. */
export function rescheduleTimers(host: Host): void {
  for (const process of host.processes.values()) alarms.get(process)?.schedule();
  for (const file of timerFiles.values()) if (file.host === host) file.interval.schedule();
}

export const timerCalls: Handlers = handlers({
  alarm: (thread, { seconds }) => {
    const alarm = alarmOf(thread.process);
    thread.answer(Math.ceil(alarm.leftNs / SECOND));
    alarm.set(after(thread, seconds * SECOND), 0);
  },
  // Timers of processor time never expire.
  'setitimer getitimer': (thread, { timer, valueAt = 0, oldAt }) => {
    const alarm = timer === ITIMER_REAL ? alarmOf(thread.process) : null;
    const [everyNs, firstNs] = [readDuration(thread, valueAt, US), readDuration(thread, valueAt + 16, US)];
    if (alarm === null && oldAt !== 0) thread.memory.writeWords(oldAt, 0, 0, 0, 0);
    alarm?.give(thread, oldAt, US);
    if (thread.callName === 'setitimer') alarm?.set(after(thread, firstNs), everyNs);
    thread.answer(0);
  },
  timerfd_create: (thread, { clock }) => {
    const { process, host } = thread;
    const descriptor = thread.execute({ count: 0 }, CALL.eventfd2);
    if (descriptor < 0) return;
    const copy = thread.copyOf(descriptor);
    syscall(CALL.fcntl, copy, F_SETSIG, timerMark);
    const id = timerIdOf(copy);
    const interval = new Interval(host, () => expire(file));
    const file: TimerFile = { interval, host, isWall: isWallClock(clock), place: { process, descriptor } };
    timerFiles.get(id)?.interval.set(null, 0); // the id of a closed file
    timerFiles.delete(id);
    timerFiles.set(id, file);
  },
  timerfd_settime: (thread, { descriptor, flags, valueAt, oldAt }) => {
    const copy = thread.copyOf(descriptor);
    const file = timerFiles.get(timerIdOf(copy));
    if (file === undefined) return; // the kernel reports it
    const { interval, isWall } = file;
    const [everyNs, firstNs] = [readDuration(thread, valueAt), readDuration(thread, valueAt + 16)];
    const isAbsolute = (flags & TFD_TIMER_ABSTIME) !== 0 && firstNs !== 0;
    const deadline = isAbsolute ? readDeadline(thread, valueAt + 16, isWall) : after(thread, firstNs);
    interval.give(thread, oldAt, 1);
    if (pollNow([{ descriptor: copy, events: POLL.IN }]) > 0) syscall(CALL.read, copy, drained.address, 8);
    interval.set(deadline, everyNs);
    thread.answer(0);
  },
  timerfd_gettime: (thread, { descriptor, resultAt }) => {
    const file = timerFiles.get(timerIdOf(thread.copyOf(descriptor)));
    file?.interval.give(thread, resultAt, 1);
    thread.answer(file === undefined ? -ERROR.EINVAL : 0);
  },
});

/** Counts an expiry in the file. A timer ends when no process has its file. */
function expire(file: TimerFile): void {
  for (const place of placesOf(file)) {
    const copy = syscall(CALL.pidfd_getfd, place.process.pidfd, place.descriptor, 0);
    const isFound = timerFiles.get(timerIdOf(copy)) === file;
    if (isFound) writeSync(copy, one);
    syscall(CALL.close, copy);
    if (!isFound) continue;
    file.place = place;
    file.host.hasNews = true;
    return;
  }
  file.interval.set(null, 0);
}

function* placesOf({ place, host }: TimerFile): Generator<Place> {
  if (!place.process.hasEnded) yield place;
  for (const process of host.processes.values()) {
    for (const name of readdirSync(`/proc/${process.pid}/fd`)) yield { process, descriptor: Number(name) };
  }
}

/** Empty: it is not a timerfd. */
function timerIdOf(copy: number): string {
  if (syscall(CALL.fcntl, copy, F_GETSIG) !== timerMark) return '';
  return /^eventfd-id:.*/m.exec(readFileSync(`/proc/self/fdinfo/${copy}`, 'latin1'))?.[0] ?? '';
}

function alarmOf(process: Process): Interval {
  const alarm = alarms.get(process) ?? new Interval(process.host, () => signalProcess(process, SIGNAL.SIGALRM));
  if (!alarms.has(process)) process.cleanUps.add(() => alarm.set(null, 0));
  alarms.set(process, alarm);
  return alarm;
}

/** A duration of 0 stops a timer. */
function after({ host }: Thread, durationNs: number): Deadline | null {
  return durationNs === 0 ? null : host.clock.after(durationNs);
}
