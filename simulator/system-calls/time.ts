/** Reading the clocks, and sleeping. */

import { ERRNO, TIMER_ABSTIME } from '#simulator/tracer/constants';
import { timeval, timex } from '#simulator/tracer/structures';
import type { ClockName, Deadline } from '../clock/host-clock.ts';
import { clockNamed, isProcessorClock, readDeadline, readDuration, timeWords } from '../clock/time-values.ts';
import { MS, SECOND, US } from '../linux.ts';
import type { Thread } from '../processes/thread.ts';
import { callNs } from './count-call.ts';
import { answering, type Handlers, handlers } from './handlers.ts';
import { isMonitorNap, monitorNap } from './monitor-nap.ts';

const yieldNs = 20 * US;
/** Runtimes poll with sleeps of microseconds, and each one costs a stop. A sleep may always take longer than asked. */
const sleepMinNs = MS;
/** The seed draws the length of a very short sleep. Go's monitor thread polls with such sleeps, so it causes fewer stops. */
const nap = { belowNs: 50 * US, lastsNsMax: 20 * MS } as const;

/** `tolerance` is 500 parts per million. */
const quality = { errorUs: 1000, tolerance: 500 << 16, tickUs: 10_000 } as const;

export const timeCalls: Handlers = handlers({
  clock_gettime: (thread, { clock, resultAt }) => {
    const isProcessorTime = isProcessorClock(clock);
    const name = clockNamed(clock);
    const otherNs = isProcessorTime ? thread.process.calls * callNs : thread.host.clock.nowNs(name);
    thread.memory.writeWords(resultAt, ...(name === 'wall' ? wallWords(thread, 1) : timeWords(otherNs)));
    // The vDSO makes this call only after many readings without any other call.
    if (!isProcessorTime) thread.busyness += 20;
    thread.answer(0);
  },
  gettimeofday: (thread, { resultAt, zoneAt }) => {
    if (resultAt !== 0) thread.memory.writeWords(resultAt, ...wallWords(thread, US));
    if (zoneAt !== 0) thread.memory.writeWords(zoneAt, 0);
    thread.answer(0);
  },
  time: (thread, { resultAt }) => {
    const [seconds] = wallWords(thread, SECOND);
    if (resultAt !== 0) thread.memory.writeWords(resultAt, seconds);
    thread.answer(seconds);
  },
  nanosleep: (thread, { timeAt, leftAt }) => {
    const { host, world } = thread;
    const durationNs = readDuration(thread, timeAt);
    if (world.request.restsIdleMonitors === true && host.isNode && isMonitorNap(durationNs, leftAt))
      thread.waitUntil(monitorNap(thread, () => napNs(thread)));
    else sleep(thread, relative(thread, durationNs), leftAt);
  },
  clock_nanosleep: (thread, { clock, flags, timeAt, leftAt }) => {
    const name = clockNamed(clock);
    if ((flags & TIMER_ABSTIME) === 0) sleep(thread, relative(thread, readDuration(thread, timeAt), name), leftAt);
    else sleep(thread, readDeadline(thread, timeAt, name), 0);
  },
  sched_yield: (thread) => {
    thread.answer(0);
    thread.waitUntil({ deadline: thread.host.clock.after(yieldNs) });
  },
  'settimeofday clock_settime': answering(-ERRNO.EPERM),
  // A program may ask how good the clock is. It seems synchronised, also while a fault has moved it.
  'adjtimex clock_adjtime': (thread, { resultAt }) => {
    if (thread.memory.get(timex.modes, resultAt) !== 0) return thread.answer(-ERRNO.EPERM);
    const { errorUs, tolerance, tickUs } = quality;
    const [seconds, microseconds] = wallWords(thread, US);
    const time = timeval.encode({ tv_sec: seconds, tv_usec: microseconds });
    const state = timex.encode({
      maxerror: errorUs,
      esterror: errorUs,
      constant: 2,
      precision: 1,
      tolerance,
      time,
      tick: tickUs,
    });
    thread.memory.write(resultAt, state.subarray(0, timex.ppsfreq.offset));
    thread.answer(0);
  },
});

function wallWords({ host, process }: Thread, unitNs: number): readonly [number, number] {
  host.clock.noteReading(process, true);
  return timeWords(host.clock.wallNs, unitNs, host.clock.epochSeconds);
}

function relative(thread: Thread, durationNs: number, on: ClockName = 'monotonic'): Deadline {
  const { clock, isNode } = thread.host;
  const isNap = isNode && durationNs > 0 && durationNs < nap.belowNs;
  // Go naps before it takes work from a thread. During a hold, a long nap would keep that work from running.
  const isUrgent = thread.world.holds.of(thread)?.isHolding === true;
  return clock.after(isNap && !isUrgent ? napNs(thread) : Math.max(sleepMinNs, durationNs), on);
}

function napNs({ host }: Thread): number {
  return host.rng.int(sleepMinNs, nap.lastsNsMax);
}

function sleep(thread: Thread, deadline: Deadline, leftAt: number): void {
  thread.waitUntil({
    deadline,
    onTimeout: () => thread.answer(0),
    onSignal: () => {
      if (leftAt !== 0) thread.memory.writeWords(leftAt, ...timeWords(thread.host.clock.leftNs(deadline)));
      thread.answer(-ERRNO.EINTR);
    },
  });
}
