import { threadsOf, tidOf } from '../jvm/java-stack.ts';
import type { Jvm } from '../jvm/jvm.ts';
import { VmMemory } from '../jvm/vm-memory.ts';
import type { Thread } from '../processes/thread.ts';

/** The owner of a monitor that another thread has created for a lock that was already held. */
const anonymous = 1;
const lockStackMax = 8;

/** For each thread of a JVM that waits to enter `synchronized`, the thread that holds the monitor, by their ids. Null: it is not known. */
export function monitorOwners({ memory }: Thread, jvm: Jvm): ReadonlyMap<number, number | null> {
  const owners = new Map<number, number | null>();
  try {
    const vm = new VmMemory(jvm.library, memory);
    const threads = threadsOf(vm);
    for (const thread of threads) {
      const monitor = vm.pointer(thread, ...fieldNames('_current_pending_monitor'));
      if (monitor === 0) continue;
      const owner = threads.find((other) => other !== thread && holds(vm, other, monitor));
      owners.set(tidOf(vm, thread), owner === undefined ? null : tidOf(vm, owner));
    }
  } catch (error) {
    // A later release may have other structures. Then its threads are shown without their monitors.
    if (!(error instanceof RangeError)) throw error;
  }
  return owners;
}

/** Depending on the release, a monitor names its owner by a number, by its address, or by an address on its stack. */
function holds(vm: VmMemory, thread: number, monitor: number): boolean {
  const owner = vm.pointer(monitor, 'ObjectMonitor::_owner');
  if (owner === 0) return false;
  if (owner === anonymous)
    return lockedObjects(vm, thread).includes(vm.number(vm.pointer(monitor, 'ObjectMonitor::_object')));
  if (vm.has('JavaThread::_monitor_owner_id')) return owner === vm.pointer(thread, 'JavaThread::_monitor_owner_id');
  const depth = vm.pointer(thread, ...fieldNames('_stack_base')) - owner;
  return owner === thread || (depth > 0 && depth <= vm.pointer(thread, ...fieldNames('_stack_size')));
}

function lockedObjects(vm: VmMemory, thread: number): readonly number[] {
  const stack = thread + vm.offset('JavaThread::_lock_stack');
  const [from, to] = [stack + vm.offset('LockStack::_base[0]'), thread + vm.int(stack, 'LockStack::_top')];
  return Array.from({ length: Math.min((to - from) / 8, lockStackMax) }, (_, place) => vm.number(from + 8 * place));
}

function fieldNames(field: string): readonly string[] {
  return [`JavaThread::${field}`, `Thread::${field}`];
}
