/** Semaphores and message queues. They are the kernel's own. A call that would wait there is tried again after each change. */
import type { Arguments } from '#simulator/tracer';
import type { Deadline } from '../clock/host-clock.ts';
import { readDeadline, readDuration, timeWords } from '../clock/time-values.ts';
import { CALL, ERROR, FLAG, POLL, pollNow } from '../linux.ts';
import type { Host } from '../machine/host.ts';
import type { Process } from '../processes/process.ts';
import { canTakeSignal } from '../processes/signal-state.ts';
import type { Thread } from '../processes/thread.ts';
import { type Handlers, handlers, runInKernel } from './handlers.ts';
import { scratch } from './scratch.ts';

const IPC = { STAT: 2, NOWAIT: 0x800 } as const;
/** The offsets of the times in `struct semid_ds` and `struct msqid_ds`. */
const times = { semctl: [48, 64], msgctl: [48, 56, 64] } as const;
const operation = { size: 6, change: 2, flags: 4, countMax: 500 } as const;

/** `object` names the semaphore set or the queue. `run` executes the call so that it does not wait. */
type Attempt = Readonly<{ object: string; run: () => number; deadline?: Deadline | null }>;
type Waiter = { readonly object: string; readonly deadline: Deadline | null; isDue: boolean };

/** The threads whose last attempt has failed, in the order of their arrival. */
const waiters = new Map<Thread, Waiter>();
const users = new WeakSet<Process>();

export const ipcCalls: Handlers = handlers({
  'semget msgget mq_open mq_unlink mq_getsetattr': runInKernel,
  'semop semtimedop': operate,
  'msgsnd msgrcv': (thread, { id, flags }) => {
    const run = (): number => thread.execute({ flags: flags | IPC.NOWAIT });
    if ((flags & IPC.NOWAIT) === 0) attempt(thread, { object: `queue ${id}`, run });
    else if (thread.execute() >= 0) wake(thread.host, `queue ${id}`);
  },
  'semctl msgctl': (thread, { id, command, resultAt }) => {
    const { host, memory } = thread;
    const isQueue = thread.callName === 'msgctl';
    if (thread.execute() < 0) return;
    if ((command & 0xff) !== IPC.STAT) return wake(host, `${isQueue ? 'queue' : 'set'} ${id}`);
    // Programs look whether a time is set, to tell whether the object is in use.
    const [seconds] = timeWords(host.clock.wallNs, 1, host.clock.epochSeconds);
    for (const at of isQueue ? times.msgctl : times.semctl)
      if (memory.readWord(resultAt + at) !== 0) memory.writeWords(resultAt + at, seconds);
  },
  'mq_timedsend mq_timedreceive': (thread, { descriptor, timeoutAt }) => {
    const queue = thread.inspect(descriptor);
    if (queue === null || (queue.flags & FLAG.NONBLOCK) !== 0) return;
    const watched = [{ descriptor: queue.copy, events: thread.callName === 'mq_timedsend' ? POLL.OUT : POLL.IN }];
    thread.waitUntil({
      watched,
      isReady: () => pollNow(watched) > 0,
      deadline: timeoutAt === 0 ? null : readDeadline(thread, timeoutAt, true),
      onTimeout: () => thread.answer(-ERROR.ETIMEDOUT),
      onSignal: runInKernel,
    });
  },
});

function operate(thread: Thread, { id, listAt, count, timeoutAt = 0 }: Arguments<'semop semtimedop'>): void {
  const { host, process, memory } = thread;
  if (count <= 0 || count > operation.countMax) return; // the kernel reports it
  // The kernel undoes operations with SEM_UNDO when their process ends.
  if (!users.has(process)) process.cleanUps.add(() => wake(host, null));
  users.add(process);
  const list = memory.read(listAt, operation.size * count);
  const mayWait = Array.from({ length: count }, (_, index) => operation.size * index)
    .filter((at) => list.readInt16LE(at + operation.change) <= 0)
    .map((at) => (list.readInt16LE(at + operation.flags) & IPC.NOWAIT) === 0);
  if (!mayWait.includes(true)) return void (thread.execute() >= 0 && wake(host, `set ${id}`));
  if (mayWait.includes(false)) throw thread.refusal('uses semop with and without IPC_NOWAIT, which is not simulated');
  const deadline = timeoutAt === 0 ? null : host.clock.after(readDuration(thread, timeoutAt));
  const run = (): number => thread.execute({ timeoutAt: scratch(thread, Buffer.alloc(16)) }, CALL.semtimedop);
  attempt(thread, { object: `set ${id}`, run, deadline });
}

/** A thread cannot wait after `execute`. So it repeats its call, and waits there. */
function attempt(thread: Thread, { object, run, deadline = null }: Attempt): void {
  const waiter = waiters.get(thread);
  const giveUp = (error: number) => (): void => {
    waiters.delete(thread);
    thread.answer(-error);
  };
  const tryNow = (): void => {
    waiters.delete(thread);
    const result = run();
    if (result >= 0) return wake(thread.host, object);
    if (result === -ERROR.EINVAL && waiter !== undefined) return thread.answer(-ERROR.EIDRM);
    // Under ptrace, an ignored signal interrupts the call too.
    if (result !== -ERROR.EAGAIN && result !== -ERROR.ENOMSG && result !== -ERROR.EINTR) return;
    // The handler of a pending signal would run before the repeated call, and not end it.
    if (thread.isSignalled && canTakeSignal(thread, null)) return thread.answer(-ERROR.EINTR);
    waiters.set(thread, { object, deadline: waiter?.deadline ?? deadline, isDue: false });
    thread.repeatCall();
  };
  if (waiter === undefined) return tryNow();
  thread.waitUntil({
    isReady: () => waiter.isDue,
    onReady: tryNow,
    deadline: waiter.deadline,
    onTimeout: giveUp(ERROR.EAGAIN),
    onSignal: giveUp(ERROR.EINTR),
    ...(object.startsWith('set') && { onPause: giveUp(ERROR.EINTR) }),
    onEnd: () => waiters.delete(thread),
  });
}

/** `object` null: any may have changed. */
function wake(host: Host, object: string | null): void {
  for (const [thread, waiter] of waiters) {
    if (thread.host !== host || (object !== null && waiter.object !== object)) continue;
    waiter.isDue = true;
    thread.wake();
  }
}
