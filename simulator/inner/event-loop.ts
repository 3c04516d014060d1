import { check, NativeBuffer, syscall } from '#simulator/tracer';
import { EPOLL_CTL_ADD, EPOLL_CTL_DEL, EPOLL_CTL_MOD, EPOLLIN, O_CLOEXEC, SYS } from '#simulator/tracer/constants';
import { epoll_event } from '#simulator/tracer/structures';
import type { Agenda } from '../clock/agenda.ts';
import { MS } from '../linux.ts';
import { addEvent, clearEvents } from '../processes/event-files.ts';
import { TimerLists } from './timer-lists.ts';

type Act = () => void;

/** `wanted`: the events for which it waits. `known`: those that the kernel has been told. */
type Watcher = { readonly onReady: (events: number) => void; wanted: number; known: number };

const eventsMax = 1024;

/** Runs the ticks and the reactions of promises, as Node does after each callback. Inside such a reaction it would do nothing. */
export const drain: Act = (process as unknown as Readonly<{ _tickCallback: Act }>)._tickCallback;

/**
 * The event loop of the inner controller, in virtual time. It has the phases of libuv, and a real epoll descriptor decides the order of the
 * sockets. So the clients act in the same order as in a traced controller.
 */
export class EventLoop {
  readonly timers: TimerLists;
  /** The callbacks of each phase after the sockets. */
  readonly pending: Act[] = [];
  readonly immediates: Act[] = [];
  readonly closing: Act[] = [];
  readonly #agenda: Agenda;
  readonly #poller = check(syscall(SYS.epoll_create1, O_CLOEXEC), 'epoll_create1');
  readonly #events = new NativeBuffer(epoll_event.sizeof * eventsMax);
  readonly #change = new NativeBuffer(epoll_event.sizeof);
  readonly #watchers = new Map<number, Watcher>();
  readonly #changed = new Set<number>();

  constructor(agenda: Agenda) {
    this.#agenda = agenda;
    this.timers = new TimerLists(() => Math.floor(agenda.nowNs / MS));
  }

  /** The descriptor waits for nothing until `want`. */
  watch(descriptor: number, onReady: Watcher['onReady']): void {
    this.#watchers.set(descriptor, { onReady, wanted: 0, known: 0 });
  }

  want(descriptor: number, events: number): void {
    const watcher = this.#watchers.get(descriptor);
    if (watcher === undefined || watcher.wanted === events) return;
    watcher.wanted = events;
    this.#changed.add(descriptor);
  }

  close(descriptor: number): void {
    this.#watchers.delete(descriptor);
    this.#changed.delete(descriptor);
    syscall(SYS.close, descriptor);
  }

  /** Returns a function after which `act` runs once, among the sockets. */
  bell(act: Act): Act {
    const descriptor = check(syscall(SYS.eventfd2, 0, O_CLOEXEC), 'eventfd2');
    this.watch(descriptor, () => {
      clearEvents(descriptor);
      act();
    });
    this.want(descriptor, EPOLLIN);
    return () => addEvent(descriptor);
  }

  /** Goes through all phases once. False: there was nothing to do, so Node would wait. */
  turn(): boolean {
    const ready = this.#poll();
    const isDue = (this.timers.nextMs ?? Number.POSITIVE_INFINITY) * MS <= this.#agenda.nowNs;
    if (!isDue && ready.length + this.pending.length + this.immediates.length + this.closing.length === 0) return false;
    runEach(ready);
    runEach(this.pending.splice(0));
    runEach(this.immediates.splice(0));
    runEach(this.closing.splice(0).toReversed());
    this.timers.runDue(drain);
    drain();
    return true;
  }

  #poll(): readonly Act[] {
    for (const descriptor of this.#changed) this.#tellKernel(descriptor, this.#watchers.get(descriptor) as Watcher);
    this.#changed.clear();
    const { address, bytes } = this.#events;
    const ready: Act[] = [];
    const count = syscall(SYS.epoll_pwait, this.#poller, address, eventsMax, 0);
    for (let at = 0; at < count * epoll_event.sizeof; at += epoll_event.sizeof) {
      const [descriptor, events] = [epoll_event.data.get(bytes, at), epoll_event.events.get(bytes, at)];
      const watcher = this.#watchers.get(descriptor);
      // An earlier callback may close it, and a new socket may get its number.
      ready.push(() => void (this.#watchers.get(descriptor) === watcher && watcher?.onReady(events)));
    }
    return ready;
  }

  #tellKernel(descriptor: number, watcher: Watcher): void {
    const { bytes, address } = this.#change;
    epoll_event.events.set(bytes, watcher.wanted);
    epoll_event.data.set(bytes, descriptor);
    const ofKnown = watcher.wanted === 0 ? EPOLL_CTL_DEL : EPOLL_CTL_MOD;
    if (watcher.wanted !== watcher.known)
      syscall(SYS.epoll_ctl, this.#poller, watcher.known === 0 ? EPOLL_CTL_ADD : ofKnown, descriptor, address);
    watcher.known = watcher.wanted;
  }
}

export function runEach(acts: readonly Act[]): void {
  for (const act of acts) {
    act();
    drain();
  }
}
