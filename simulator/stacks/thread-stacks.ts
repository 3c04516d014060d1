import { basename } from 'node:path';
import { jvmOf } from '../aim/own-code.ts';
import { javaStack } from '../jvm/java-stack.ts';
import type { Host } from '../machine/host.ts';
import type { Thread } from '../processes/thread.ts';
import type { StackFrame, ThreadStack } from '../protocol.ts';
import { allFrames, ownFrames, type RawStack, type StackReader } from './stack-reader.ts';
import { stackTop } from './unwind.ts';

/** `owner`: the thread that holds the futex that it waits for without a deadline, if that turns out to be a mutex of glibc. */
type SeenThread = Pick<ThreadStack, 'node' | 'program' | 'call'> &
  Readonly<{ tid: number; owner: number | null; stack: RawStack; methods: readonly StackFrame[] | null }>;

/** The offset of `__owner` in a `pthread_mutex_t`. */
const ownerAt = 8;
const threadsMax = 300;
const methodsMax = 12;

/** Where the threads of the nodes stood when the cluster was first seen to be stuck. */
export class ThreadStacks {
  readonly #reader: StackReader;
  #seen: readonly SeenThread[] | null = null;

  constructor(reader: StackReader) {
    this.#reader = reader;
  }

  look(nodes: readonly Host[]): void {
    this.#seen ??= nodes.flatMap((host) =>
      [...host.threads()]
        .filter(({ process }) => !process.isBeside && !process.isPaused)
        .slice(0, threadsMax)
        .map((thread) => this.#read(thread)),
    );
  }

  /** Equal threads are given once. */
  named(): readonly ThreadStack[] {
    const seen = this.#seen ?? [];
    const isIn = ({ stack, call }: SeenThread, pattern: RegExp): boolean =>
      call === 'futex' && allFrames(stack).some(({ name, isOwn }) => !isOwn && pattern.test(name ?? ''));
    const owners = new Map(seen.filter((one) => isIn(one, /pthread_mutex_lock/)).map(({ tid, owner }) => [tid, owner]));
    const held = new Set(owners.values());
    const lockOf = (one: SeenThread): ThreadStack['lock'] => {
      if (waitsForItself(one.tid, owners)) return 'deadlock';
      if (isIn(one, /pthread_(?:mutex|rwlock)_\w*lock|_contended$/)) return 'waits';
      return held.has(one.tid) ? 'holds' : null;
    };
    const stacks = seen.map((one) => {
      const { node, program, call, methods, stack } = one;
      return { node, program, call, lock: lockOf(one), frames: methods ?? ownFrames(stack) };
    });
    return [...Map.groupBy(stacks, (one) => JSON.stringify(one)).values()].flatMap((same) =>
      same.slice(0, 1).map((one) => ({ ...one, count: same.length })),
    );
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
    return { node: host.name, program: process.name, call, tid, owner, stack, methods };
  }
}

function waitsForItself(tid: number, owners: ReadonlyMap<number, number | null>): boolean {
  const chain = new Set<number>();
  for (let next = owners.get(tid); typeof next === 'number' && !chain.has(next); next = owners.get(next))
    chain.add(next);
  return chain.has(tid);
}
