import { callNumber, callNumbers } from '#simulator/tracer';
import { Timer } from '../clock/agenda.ts';
import { SECOND, US } from '../linux.ts';
import type { Thread, Wait } from '../processes/thread.ts';

const monitorNapNs = 20 * US;
/** The monitor also forces collections and returns memory, which can wait this long. */
const lastsNsMax = SECOND;
const futex = callNumber('futex');
const epollWaits: readonly number[] = callNumbers('epoll_wait epoll_pwait');

/** Whether `nanosleep` has the arguments of Go's monitor thread. C libraries make another call, or ask for the time that is left. */
export function isMonitorNap(durationNs: number, leftAt: number): boolean {
  return durationNs === monitorNapNs && leftAt === 0;
}

/**
 * The wait of Go's monitor thread. It takes the processor from a thread that is blocked or runs for too long. In an idle process it only goes
 * back to sleep, and the next call wakes it: three stops for each event. So a nap that ends in an idle process is followed by another one.
 */
export function monitorNap(thread: Thread, drawNs: () => number): Wait {
  const { agenda } = thread.world;
  const endNs = agenda.nowNs + lastsNsMax;
  let isOver = false;
  const timer: Timer = new Timer(() => {
    if (thread.wait !== wait) return;
    isOver = agenda.nowNs >= endNs || !areOthersIdle(thread);
    if (isOver) thread.wake();
    else agenda.set(timer, agenda.nowNs + drawNs());
  });
  const end = (): void => thread.answer(0);
  const wait: Wait = { isReady: () => isOver, onReady: end, onSignal: end };
  agenda.set(timer, agenda.nowNs + drawNs());
  return wait;
}

/** One thread waits for the network, and the others for work. Without the first, a futex may block a call into C. */
function areOthersIdle(monitor: Thread): boolean {
  let isPolling = false;
  for (const thread of monitor.process.threads) {
    if (thread === monitor) continue;
    const { isAwake, hasNewCall, isCallDone, registers } = thread;
    // A stall holds a thread before or after its call.
    if (isAwake || hasNewCall || isCallDone) return false;
    if (epollWaits.includes(registers.call)) isPolling = true;
    else if (registers.call !== futex) return false;
  }
  return isPolling;
}
