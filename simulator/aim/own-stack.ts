import { shortName } from '#nemesis';
import { javaStack } from '../jvm/java-stack.ts';
import type { SourceLine } from '../jvm/source-map.ts';
import { AsyncCall } from '../processes/async-call.ts';
import type { Thread } from '../processes/thread.ts';
import { stackTop, unwind } from '../stacks/unwind.ts';
import { isWrapper, type OwnFunction, OwnFunctions } from './own-functions.ts';

/** Of the call that the function is making, a program tells an address, counted from its entry point, and a JVM the line. */
export type Frame = OwnFunction & Readonly<{ callAt?: number; source?: SourceLine | null }>;

/** The innermost `count` functions of the program's own on the stack of a thread that stands at a system call. */
export function ownStack(thread: Thread, count: number): readonly Frame[] {
  const { process, registers } = thread;
  const functions = OwnFunctions.of(process);
  if (thread instanceof AsyncCall) return [];
  if (functions.isEmpty) return process.space.jvm === undefined ? [] : javaStack(thread, process.space.jvm, count);
  const stack: Frame[] = [];
  for (const address of unwind(thread, stackTop(registers), functions.isGo)) {
    const callAt = address - process.space.breakpoints.entry;
    const own = functions.at(callAt);
    // Go calls a method of a value through one of its pointer.
    const isNew = own !== null && !isWrapper(own) && shortName(own.name) !== shortName(stack.at(-1)?.name ?? '');
    if (isNew && stack.push({ ...own, callAt }) === count) break;
  }
  return stack;
}
