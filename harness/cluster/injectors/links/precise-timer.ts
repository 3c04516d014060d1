type Timer = Readonly<{ dueAtMs: number; fire: () => void }>;

/** The longest time that the thread sleeps before it polls its sockets again. */
const sleepMaxMs = 0.25;
const neverNotified = new Int32Array(new SharedArrayBuffer(4));
/** The timers that are due within about a millisecond. They share one polling loop. */
const almostDue = new Set<Timer>();
let isPolling = false;

/**
 * Calls `fire` in a later turn of the event loop, once `performance.now()` has reached `dueAtMs`. Returns a function that cancels it.
 *
 * `setTimeout` counts whole milliseconds, which would turn a link delay of 5 ms into almost 6 ms. This timer uses it for the whole
 * milliseconds, and sleeps in short steps for the rest.
 */
export function setPreciseTimer(dueAtMs: number, fire: () => void): () => void {
  const timer = { dueAtMs, fire };
  const wholeMs = Math.floor(dueAtMs - performance.now());
  const timeout = wholeMs > 0 ? setTimeout(startPolling, wholeMs, timer) : undefined;
  if (timeout === undefined) startPolling(timer);
  return () => {
    clearTimeout(timeout);
    almostDue.delete(timer);
  };
}

function startPolling(timer: Timer): void {
  almostDue.add(timer);
  if (isPolling) return;
  isPolling = true;
  setImmediate(poll);
}

function poll(): void {
  let wakeAtMs = performance.now() + sleepMaxMs;
  for (const { dueAtMs } of almostDue) wakeAtMs = Math.min(wakeAtMs, dueAtMs);
  const sleepMs = wakeAtMs - performance.now();
  if (sleepMs > 0) Atomics.wait(neverNotified, 0, 0, sleepMs);
  const nowMs = performance.now();
  const due = [...almostDue].filter(({ dueAtMs }) => dueAtMs <= nowMs);
  // a timer may cancel another one that is also due
  for (const timer of due) if (almostDue.delete(timer)) timer.fire();
  isPolling = almostDue.size > 0;
  if (isPolling) setImmediate(poll);
}
