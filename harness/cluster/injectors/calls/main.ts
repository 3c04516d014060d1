import { constants } from 'node:os';
import { setTimeout as delay, setImmediate as nextTurn } from 'node:timers/promises';
import { errorMessage } from '#foundation';
import { callNumber, check, letSignalInterrupt, NativeBuffer, SIGNAL, SYS, syscall, waitFor } from '#simulator/tracer';
import { CallTracer } from './call-tracer.ts';
import type { TracerAnswer, TracerQuestion } from './protocol.ts';

// The tracer of one node, started by `TracedCalls`. Waiting for a thread blocks, so an alarm ends the wait regularly. Then messages and
// timers get their turn.

const tickMs = 5;
const PR_SET_PDEATHSIG = 1;
const tick = new Error('the alarm ended the wait');

check(syscall(SYS.prctl, PR_SET_PDEATHSIG, SIGNAL.KILL), 'PR_SET_PDEATHSIG');
process.on('disconnect', () => process.exit(0));
startAlarm();

const tracer = new CallTracer();
let answered = Promise.resolve();
process.on('message', (question: TracerQuestion) => {
  answered = answered.then(async () => void process.send?.(await answerTo(question)));
});

while (process.connected) await (serveForOneTick() ? nextTurn() : delay(tickMs));

async function answerTo(question: TracerQuestion): Promise<TracerAnswer> {
  try {
    if (question.kind === 'arm') await tracer.arm(question);
    if (question.kind === 'disarm') tracer.disarm();
    return tracer.state;
  } catch (error) {
    return { error: errorMessage(error) };
  }
}

/** False: nothing is traced. */
function serveForOneTick(): boolean {
  const endMs = performance.now() + tickMs;
  try {
    do {
      const report = waitFor(-1, endWait);
      if (report === undefined) return false;
      tracer.take(report);
    } while (performance.now() < endMs);
  } catch (error) {
    if (error !== tick) throw error;
  }
  return true;
}

function endWait(): never {
  throw tick;
}

function startAlarm(): void {
  process.on('SIGALRM', () => undefined);
  letSignalInterrupt(constants.signals.SIGALRM);
  const timer = new NativeBuffer(32); // a `struct itimerval`
  for (const microseconds of [8, 24]) timer.setWord(microseconds, tickMs * 1000);
  check(syscall(callNumber('setitimer'), 0, timer.address), 'setitimer');
}
