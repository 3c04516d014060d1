import { basename } from 'node:path';
import { orElse } from '#foundation';
import { jvmOf } from '../aim/own-code.ts';
import { javaStack } from '../jvm/java-stack.ts';
import type { Host } from '../machine/host.ts';
import type { Thread } from '../processes/thread.ts';
import type { StackFrame, ThreadStack } from '../protocol.ts';
import { restingGoroutines } from './goroutines.ts';
import { monitorOwners } from './java-monitors.ts';
import { allFrames, ownFrames, type RawStack, type StackReader } from './stack-reader.ts';
import { stackTop } from './unwind.ts';

/** `owner`: the thread that holds the futex that it waits for without a deadline, if that turns out to be a mutex of glibc. */
type SeenThread = Pick<ThreadStack, 'node' | 'program' | 'call'> &
  Readonly<{ tid: number; owner: number | null; stack: RawStack; methods: readonly StackFrame[] | null }>;

type SeenGoroutines = Pick<ThreadStack, 'node' | 'program' | 'count'> & Readonly<{ stack: RawStack }>;

/** The offset of `__owner` in a `pthread_mutex_t`. */
const ownerAt = 8;
const threadsMax = 300;
const methodsMax = 12;
const holderFrames = 2;
/** The first match counts, because a write lock begins with a mutex. Idle goroutines receive and select, so those waits say nothing. */
const goWaits = [
  [/^sync\.\W*RWMutex\W+Lock$/, 'a write lock'],
  [/sync\.\W*Mutex\W+lockSlow$/, 'a sync.Mutex'],
  // The compiler inlines `RLock`.
  [/^sync\.runtime_Semacquire(?:Mutex|RWMutexR)$/, 'a read lock'],
  [/^runtime\.chansend$/, 'a send on a channel'],
] as const;

/** Where the threads of the nodes stood when the cluster was first seen to be stuck. */
export class ThreadStacks {
  readonly #reader: StackReader;
  readonly #goroutines: SeenGoroutines[] = [];
  readonly #monitorOwners = new Map<number, number | null>();
  #seen: readonly SeenThread[] | null = null;

  constructor(reader: StackReader) {
    this.#reader = reader;
  }

  look(nodes: readonly Host[]): void {
    this.#seen ??= nodes.flatMap((host) => {
      const threads = [...host.threads()].filter(({ process }) => !process.isBeside && !process.isPaused);
      for (const thread of new Map(threads.map((one) => [one.process, one])).values()) this.#readRuntime(thread);
      return threads.slice(0, threadsMax).map((thread) => this.#read(thread));
    });
  }

  /** Equal threads are given once. */
  named(): readonly ThreadStack[] {
    const seen = this.#seen ?? [];
    const isIn = ({ stack, call }: SeenThread, pattern: RegExp): boolean =>
      call === 'futex' && allFrames(stack).some(({ name, isOwn }) => !isOwn && pattern.test(name ?? ''));
    const owners = new Map(seen.filter((one) => isIn(one, /pthread_mutex_lock/)).map(({ tid, owner }) => [tid, owner]));
    for (const [tid, owner] of this.#monitorOwners) owners.set(tid, owner);
    const held = new Set(owners.values());
    const lockOf = (one: SeenThread): ThreadStack['lock'] => {
      if (waitsForItself(one.tid, owners)) return 'deadlock';
      if (owners.has(one.tid) || isIn(one, /pthread_(?:mutex|rwlock)_\w*lock|_contended$/)) return 'waits';
      return held.has(one.tid) ? 'holds' : null;
    };
    const framesOf = ({ methods, stack }: SeenThread): readonly StackFrame[] => methods ?? ownFrames(stack);
    const threads = seen.map((one): ThreadStack => {
      const { node, program, call, tid } = one;
      const holder = seen.find((other) => other.tid === owners.get(tid));
      return {
        node,
        program,
        call,
        lock: lockOf(one),
        frames: framesOf(one),
        count: 1,
        ...(this.#monitorOwners.has(tid) && { waitsFor: 'a monitor' }),
        ...(holder && { holder: holder === one ? 'itself' : framesOf(holder).slice(0, holderFrames) }),
      };
    });
    const stacks = [...threads, ...this.#goroutines.flatMap(blockedGoroutines)];
    return [...Map.groupBy(stacks, (one) => JSON.stringify({ ...one, count: 0 })).values()].flatMap((same) =>
      same.slice(0, 1).map((one) => ({ ...one, count: same.reduce((sum, { count }) => sum + count, 0) })),
    );
  }

  /** Reads what Go or a JVM knows about the process of the thread. */
  #readRuntime(thread: Thread): void {
    const { host, process } = thread;
    const { jvm } = process.space;
    for (const [id, owner] of jvm === undefined ? [] : monitorOwners(thread, jvm))
      this.#monitorOwners.set(tidOf(host, id), owner && tidOf(host, owner));
    for (const { top, count } of orElse(() => restingGoroutines(thread), []))
      this.#goroutines.push({ node: host.name, program: process.name, count, stack: this.#reader.read(thread, top) });
  }

  #read(thread: Thread): SeenThread {
    const { tid, host, process, wait, registers, memory, args } = thread;
    const call = wait === null || thread.hasNewCall || thread.loop !== null ? null : thread.callName;
    const jvm = process.space.jvm === undefined ? null : jvmOf(process);
    const methods =
      jvm &&
      javaStack(thread, jvm, methodsMax).map(({ name, source }) => ({
        name,
        ...(source && { file: basename(source.file), line: source.line }),
      }));
    const owner = call === 'futex' && wait?.deadline === null ? memory.readInt((args.wordAt ?? 0) + ownerAt) : null;
    const stack = jvm === null ? this.#reader.read(thread, stackTop(registers)) : [];
    return { node: host.name, program: process.name, call, tid, owner: owner && tidOf(host, owner), stack, methods };
  }
}

/** Go does not record who holds a lock, so no cycle can be proved. */
function blockedGoroutines({ stack, ...seen }: SeenGoroutines): readonly ThreadStack[] {
  const names = allFrames(stack).map(({ name }) => name ?? '');
  const [, waitsFor] = goWaits.find(([pattern]) => names.some((name) => pattern.test(name))) ?? [];
  if (names[0] !== 'runtime.gopark' || waitsFor === undefined) return [];
  const frames = ownFrames(stack).filter(({ name }) => name?.startsWith('sync.') !== true);
  return [{ ...seen, call: null, lock: 'waits', waitsFor, isGoroutine: true, frames }];
}

/** Locks name their owners by inner ids, which several containers may have. 0: the thread has ended. */
function tidOf(host: Host, innerId: number): number {
  return host.threadWithId(innerId)?.tid ?? 0;
}

function waitsForItself(tid: number, owners: ReadonlyMap<number, number | null>): boolean {
  const chain = new Set<number>();
  for (let next = owners.get(tid); typeof next === 'number' && !chain.has(next); next = owners.get(next))
    chain.add(next);
  return chain.has(tid);
}
