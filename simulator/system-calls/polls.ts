/** Waiting for descriptors. The supervisor polls copies of them, and lets the kernel run the call when that would not block. */
import type { Arguments } from '#simulator/tracer';
import { ERRNO, POLLIN, POLLOUT, POLLPRI } from '#simulator/tracer/constants';
import { pollfd } from '#simulator/tracer/structures';
import type { Deadline } from '../clock/host-clock.ts';
import { readDuration, timeWords } from '../clock/time-values.ts';
import { MS, US, type Watched } from '../linux.ts';
import { readMask } from '../processes/signal-state.ts';
import type { Thread } from '../processes/thread.ts';
import { type Handlers, handlers, runInKernel } from './handlers.ts';

/** `timeoutNs` null: none. `watched` is called only if the call may wait. `clear` makes the result say that nothing is ready. */
type Poll = Readonly<{
  watched: () => readonly Watched[];
  timeoutNs: number | null;
  maskAt?: number;
  endsAtPause?: true;
  clear?: () => void;
  /** Where the kernel writes the time that is left. */
  left?: Readonly<{ address: number; unitNs: number }>;
}>;

/** How much a poll without a timeout adds to the busyness of a thread. A loop of them soon takes time. */
const immediateBusyness = { ofNode: 100, ofClient: 5 } as const;

export const pollCalls: Handlers = handlers({
  'epoll_wait epoll_pwait epoll_pwait2': (thread, { descriptor, timeoutMs, timeoutAt = 0, maskAt = 0 }) => {
    const timeoutNs = timeoutMs === undefined ? timed(thread, timeoutAt, 1).timeoutNs : inMilliseconds(timeoutMs);
    const watched = (): readonly Watched[] => [{ descriptor: thread.copyOfPoller(descriptor), events: POLLIN }];
    poll(thread, { watched, timeoutNs, maskAt, endsAtPause: true });
  },
  poll: (thread, args) => {
    const { watched, clear } = pollList(thread, args);
    poll(thread, { watched, clear, timeoutNs: inMilliseconds(args.timeoutMs) });
  },
  ppoll: (thread, args) =>
    poll(thread, { ...pollList(thread, args), ...timed(thread, args.timeoutAt, 1), maskAt: args.maskAt }),
  select: (thread, args) => select(thread, args, timed(thread, args.timeoutAt, US)),
  pselect6: (thread, args) => {
    const maskAt = args.maskPointerAt === 0 ? 0 : thread.memory.readWord(args.maskPointerAt);
    select(thread, args, { ...timed(thread, args.timeoutAt, 1), maskAt });
  },
});

function poll(thread: Thread, { watched: list, timeoutNs, maskAt = 0, endsAtPause, clear, left }: Poll): void {
  const { host } = thread;
  if (timeoutNs === 0) return pollImmediately(thread, list);
  const watched = list();
  if (watched.some(({ descriptor }) => descriptor < 0)) return; // the kernel reports it
  const deadline = timeoutNs === null ? null : deadlineOf(thread, timeoutNs);
  const mask = readMask(thread, maskAt);
  const complete = (result: number | null): void => {
    if (result !== null) thread.answer(result);
    if (left === undefined || deadline === null) return;
    if (result === null) thread.execute();
    thread.memory.writeWords(left.address, ...timeWords(host.clock.leftNs(deadline), left.unitNs));
  };
  const interrupt = (): void => complete(-ERRNO.EINTR);
  thread.waitUntil({
    watched,
    isReady: () => host.watchers.isReady(watched),
    onReady: () => complete(null),
    deadline,
    onTimeout: () => {
      clear?.();
      complete(0);
    },
    mask,
    onPause: endsAtPause ? interrupt : undefined,
    // Only the kernel can run the handler with the mask of the call.
    onSignal: mask === null ? interrupt : runInKernel,
  });
}

/** The kernel runs a poll without a timeout. A thread that does nothing else is preempted first, until a descriptor is ready. */
function pollImmediately(thread: Thread, list: Poll['watched']): void {
  const { host, world } = thread;
  thread.busyness += host.isNode ? immediateBusyness.ofNode : immediateBusyness.ofClient;
  const sleepNs = world.spins.noteImmediatePoll(thread);
  const watched = sleepNs === 0 ? null : list();
  if (watched === null || watched.some(({ descriptor }) => descriptor < 0)) return;
  const { busyness } = thread;
  const goOn = (): void => void (thread.busyness = busyness); // it has not chosen to wait
  const isReady = (): boolean => host.watchers.isReady(watched);
  thread.waitUntil({ watched, isReady, deadline: host.clock.after(sleepNs), onReady: goOn, onTimeout: goOn });
}

function deadlineOf({ host, process }: Thread, timeoutNs: number): Deadline {
  const { clock } = host;
  // An event loop that rounds its timeout down would wake once too often for each timer.
  if (host.isNode) return clock.after(timeoutNs + Math.min(MS, Math.floor(timeoutNs / 4)));
  // The controller's timers end at whole milliseconds. Otherwise an extra turn of its loop, as for a collection, would move them.
  return clock.after(process.isController && timeoutNs >= MS ? timeoutNs - (clock.monotonicNs % MS) : timeoutNs);
}

function inMilliseconds(timeout: number): number | null {
  return timeout < 0 ? null : timeout * MS;
}

function timed(thread: Thread, address: number, unitNs: number): Pick<Poll, 'timeoutNs' | 'left'> {
  return address === 0
    ? { timeoutNs: null }
    : { timeoutNs: readDuration(thread, address, unitNs), left: { address, unitNs } };
}

function pollList(
  thread: Thread,
  { listAt, count }: Arguments<'poll ppoll'>,
): Required<Pick<Poll, 'watched' | 'clear'>> {
  const list = thread.memory.read(listAt, pollfd.sizeof * count);
  return {
    watched: () => {
      const watched: Watched[] = [];
      for (let at = 0; at < list.length; at += pollfd.sizeof) {
        const number = pollfd.fd.get(list, at);
        if (number >= 0) watched.push({ descriptor: thread.copyOf(number), events: pollfd.events.get(list, at) });
      }
      return watched;
    },
    clear: () => {
      for (let at = 0; at < list.length; at += pollfd.sizeof) pollfd.revents.set(list, 0, at);
      thread.memory.write(listAt, list);
    },
  };
}

function select(thread: Thread, args: Arguments<'select'>, waiting: Omit<Poll, 'watched' | 'clear'>): void {
  const count = Math.max(0, args.count);
  const size = Math.ceil(count / 8);
  const sets = [
    { address: args.readsAt, events: POLLIN },
    { address: args.writesAt, events: POLLOUT },
    { address: args.urgentAt, events: POLLPRI },
  ].filter(({ address }) => address !== 0);
  const listed = sets.flatMap(({ address, events }) => {
    const bits = thread.memory.read(address, size);
    const members = Array.from({ length: count }, (_, at) => at).filter(
      (at) => (bits.readUInt8(at >> 3) & (1 << (at % 8))) !== 0,
    );
    return members.map((member) => ({ descriptor: thread.copyOf(member), events }));
  });
  // The kernel ignores a descriptor beyond the table of the process, and would wait. The size of that table depends on the caller.
  if (listed.some(({ descriptor }) => descriptor < 0)) thread.answer(-ERRNO.EBADF);
  else
    poll(thread, {
      ...waiting,
      // There is no urgent data, and `poll` would report a hang-up.
      watched: () => listed.filter(({ events }) => events !== POLLPRI),
      clear: () => sets.forEach(({ address }) => thread.memory.write(address, Buffer.alloc(size))),
    });
}
