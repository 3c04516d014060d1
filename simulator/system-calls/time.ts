/** Reading the clocks, and sleeping. */
import type { Deadline } from '../clock/host-clock.ts';
import { isWallClock, readDeadline, readDuration, timeWords } from '../clock/time-values.ts';
import { ERROR, MS, SECOND, US } from '../linux.ts';
import type { Thread } from '../thread.ts';
import { callNs } from './count-call.ts';
import { answering, type Handlers } from './handlers.ts';

const TIMER_ABSTIME = 1;
const yieldNs = 20 * US;
/** Runtimes poll with sleeps of microseconds, and each one costs a stop. A sleep may always take longer than asked. */
const sleepMinNs = MS;
/** The seed draws the length of a very short sleep. Go's monitor thread polls with such sleeps, so it causes fewer stops. */
const nap = { belowNs: 50 * US, lastsNsMax: 20 * MS } as const;

export const timeCalls: Handlers = {
  clock_gettime: (thread) => {
    const id = thread.int(0);
    const isProcessorTime = id === 2 || id === 3 || id < 0;
    const otherNs = isProcessorTime ? thread.process.calls * callNs : thread.host.clock.monotonicNs;
    thread.memory.writeWords(thread.argument(1), ...(isWallClock(id) ? wallWords(thread, 1) : timeWords(otherNs)));
    // The vDSO makes this call only after many readings without any other call.
    if (!isProcessorTime) thread.busyness += 20;
    thread.answer(0);
  },
  gettimeofday: (thread) => {
    if (thread.argument(0) !== 0) thread.memory.writeWords(thread.argument(0), ...wallWords(thread, US));
    if (thread.argument(1) !== 0) thread.memory.writeWords(thread.argument(1), 0);
    thread.answer(0);
  },
  time: (thread) => {
    const [seconds] = wallWords(thread, SECOND);
    if (thread.argument(0) !== 0) thread.memory.writeWords(thread.argument(0), seconds);
    thread.answer(seconds);
  },
  nanosleep: (thread) => sleep(thread, relative(thread, thread.argument(0)), thread.argument(1)),
  clock_nanosleep: (thread) => {
    if ((thread.int(1) & TIMER_ABSTIME) === 0) sleep(thread, relative(thread, thread.argument(2)), thread.argument(3));
    else sleep(thread, readDeadline(thread, thread.argument(2), isWallClock(thread.int(0))), 0);
  },
  sched_yield: (thread) => {
    thread.answer(0);
    thread.waitUntil({ deadline: thread.host.clock.after(yieldNs) });
  },
  'settimeofday clock_settime adjtimex clock_adjtime': answering(-ERROR.EPERM),
};

function wallWords({ host, process }: Thread, unitNs: number): readonly [number, number] {
  host.clock.noteReading(process.name, true);
  return timeWords(host.clock.wallNs, unitNs, host.clock.epochSeconds);
}

function relative(thread: Thread, address: number): Deadline {
  const { clock, isNode, rng } = thread.host;
  const durationNs = readDuration(thread, address);
  const isNap = isNode && durationNs > 0 && durationNs < nap.belowNs;
  return clock.after(isNap ? rng.int(sleepMinNs, nap.lastsNsMax) : Math.max(sleepMinNs, durationNs));
}

function sleep(thread: Thread, deadline: Deadline, leftAt: number): void {
  thread.waitUntil({
    deadline,
    onTimeout: () => thread.answer(0),
    onSignal: () => {
      if (leftAt !== 0) thread.memory.writeWords(leftAt, ...timeWords(thread.host.clock.leftNs(deadline)));
      thread.answer(-ERROR.EINTR);
    },
  });
}
