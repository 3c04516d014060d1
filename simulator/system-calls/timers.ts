/** Timers that send signals, and timers that are descriptors. */
import { readdirSync } from 'node:fs';
import { type AnyArguments, type Arguments, NativeBuffer, syscall } from '#simulator/tracer';
import type { Deadline } from '../clock/host-clock.ts';
import { Interval } from '../clock/interval.ts';
import { isWallClock, readDeadline, readDuration } from '../clock/time-values.ts';
import { CALL, ERROR, SECOND, SIGNAL, US } from '../linux.ts';
import type { Host } from '../machine/host.ts';
import { addEvent, clearEvents, EventFiles } from '../processes/event-files.ts';
import { signalProcess } from '../processes/lifecycle.ts';
import type { AddressSpace, Process } from '../processes/process.ts';
import { noticeSignal, signalBit, signalState } from '../processes/signal-state.ts';
import type { Thread } from '../processes/thread.ts';
import { type Handlers, handlers } from './handlers.ts';

const ITIMER_REAL = 0;
const TIMER_ABSTIME = 1;
const SIGEV = { NONE: 1, THREAD_ID: 4 } as const;
const SI_TIMER = -2;
const signalMax = 64;
const info = new NativeBuffer(128);

type ClockTimer = Readonly<{ interval: Interval; isWall: boolean }>;
/** `place`: where its descriptor was last seen. */
type TimerFile = ClockTimer & { readonly host: Host; place: Place };
type Place = Readonly<{ process: Process; descriptor: number }>;
/** One of `timer_create`. It ends when its process leaves `space`. `overruns`: the expiries while its last signal was pending. */
type SignalTimer = ClockTimer & { readonly space: AddressSpace; overruns: number };

const alarms = new WeakMap<Process, Interval>();
/** By their ids. A deleted timer leaves a gap. */
const signalTimers = new WeakMap<Process, (SignalTimer | undefined)[]>();
const timerFiles = new EventFiles<TimerFile>(SIGNAL.SIGALRM);

/** Call it after a change to the clocks of a host. */
export function rescheduleTimers(host: Host): void {
  for (const process of host.processes.values()) {
    alarms.get(process)?.schedule();
    for (const timer of signalTimers.get(process) ?? []) timer?.interval.schedule();
  }
  for (const file of timerFiles.states) if (file.host === host) file.interval.schedule();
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
  timer_create: createTimer,
  'timer_settime timer_gettime timer_getoverrun timer_delete': (thread, args) => {
    const { process, callName } = thread;
    const timers = signalTimers.get(process) ?? [];
    const timer = timers[args.id];
    if (timer?.space !== process.space) return thread.answer(-ERROR.EINVAL);
    if (callName === 'timer_settime') setTimer(thread, timer, args);
    if (callName === 'timer_gettime') timer.interval.give(thread, args.resultAt ?? 0, 1);
    if (callName === 'timer_delete') {
      timer.interval.set(null, 0);
      timers[args.id] = undefined;
    }
    thread.answer(callName === 'timer_getoverrun' ? timer.overruns : 0);
  },
  timerfd_create: (thread, { clock, flags }) => {
    const { process, host } = thread;
    const closed = timerFiles.create(thread, flags, (descriptor) => {
      const interval = new Interval(host, () => expire(file));
      const file: TimerFile = { interval, host, isWall: isWallClock(clock), place: { process, descriptor } };
      return file;
    });
    closed?.interval.set(null, 0);
  },
  timerfd_settime: (thread, args) => {
    const copy = thread.copyOf(args.descriptor);
    const file = timerFiles.of(copy);
    if (file === undefined) return; // the kernel reports it
    clearEvents(copy);
    setTimer(thread, file, args);
    thread.answer(0);
  },
  timerfd_gettime: (thread, { descriptor, resultAt }) => {
    const file = timerFiles.of(thread.copyOf(descriptor));
    file?.interval.give(thread, resultAt, 1);
    thread.answer(file === undefined ? -ERROR.EINVAL : 0);
  },
});

function setTimer(thread: Thread, { interval, isWall }: ClockTimer, args: AnyArguments): void {
  const { flags = 0, valueAt = 0, oldAt = 0 } = args;
  const [everyNs, firstNs] = [readDuration(thread, valueAt), readDuration(thread, valueAt + 16)];
  const isAbsolute = (flags & TIMER_ABSTIME) !== 0 && firstNs !== 0;
  const deadline = isAbsolute ? readDeadline(thread, valueAt + 16, isWall) : after(thread, firstNs);
  interval.give(thread, oldAt, 1);
  interval.set(deadline, everyNs);
}

function createTimer(thread: Thread, { clock, eventAt, resultAt }: Arguments<'timer_create'>): void {
  const { process, host, memory } = thread;
  const timers = signalTimers.get(process) ?? [];
  if (!signalTimers.has(process)) process.cleanUps.add(() => timers.forEach((one) => one?.interval.set(null, 0)));
  signalTimers.set(process, timers);
  const id = timers.includes(undefined) ? timers.indexOf(undefined) : timers.length;
  const event = memory.read(eventAt, 20); // a `struct sigevent`
  if (eventAt === 0) [id, 0, SIGNAL.SIGALRM].forEach((value, index) => event.writeInt32LE(value, 4 * index));
  const [signal, how, tid] = [event.readInt32LE(8), event.readInt32LE(12), event.readInt32LE(16)];
  const target = how === SIGEV.THREAD_ID ? [...process.threads].find((one) => one.tid === tid) : null;
  if (target === undefined || (how !== SIGEV.NONE && (signal < 1 || signal > signalMax)))
    return thread.answer(-ERROR.EINVAL);
  // Timers of processor time never expire.
  const isSilent = how === SIGEV.NONE || clock === 2 || clock === 3 || clock < 0;
  let isQueued = false;
  const interval = new Interval(host, () => {
    const [receiver] = target === null ? process.threads : [target];
    if (receiver?.hasEnded !== false || timer.space !== process.space) return interval.set(null, 0);
    if (isSilent) return;
    // A timer has at most one signal in the queue. That of another timer looks the same, so only a repeated expiry is left out.
    const isOverrun = isQueued && interval.leftNs > 0 && (signalState(receiver).pending & signalBit(signal)) !== 0n;
    timer.overruns = isOverrun ? timer.overruns + 1 : 0;
    if (isOverrun) return;
    isQueued = true;
    [signal, SI_TIMER >>> 0, id].forEach((value, index) => info.setWord(8 * index, value));
    event.copy(info.bytes, 24, 0, 8);
    if (signal === SIGNAL.SIGKILL || signal === SIGNAL.SIGSTOP) return signalProcess(process, signal);
    if (target === null) syscall(CALL.rt_sigqueueinfo, process.pid, signal, info.address);
    else syscall(CALL.rt_tgsigqueueinfo, process.pid, tid, signal, info.address);
    noticeSignal(process, target ?? undefined);
  });
  const timer: SignalTimer = { interval, isWall: isWallClock(clock), space: process.space, overruns: 0 };
  timers[id] = timer;
  memory.writeInt(resultAt, id);
  thread.answer(0);
}

/** Counts an expiry in the file. A timer ends when no process has its file. */
function expire(file: TimerFile): void {
  for (const place of placesOf(file)) {
    const copy = syscall(CALL.pidfd_getfd, place.process.pidfd, place.descriptor, 0);
    const isFound = timerFiles.of(copy) === file;
    if (isFound) addEvent(copy);
    syscall(CALL.close, copy);
    if (!isFound) continue;
    file.place = place;
    file.host.noteNews();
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
