/** A program may stop its own threads and read their registers, from a child that shares its memory. LeakSanitizer does so at each exit. */

import { Registers, vectorRegisters } from '#simulator/tracer';
import { architecture } from '#simulator/tracer/architecture';
import { ERRNO, NT_PRSTATUS, PTRACE_ATTACH, PTRACE_DETACH, PTRACE_GETREGSET } from '#simulator/tracer/constants';
import { iovec } from '#simulator/tracer/structures';
import { SIGNAL } from '../linux.ts';
import type { Thread } from '../processes/thread.ts';
import { answerMissing, type Handlers, handlers } from './handlers.ts';

const { readRequest, vectorSet } = architecture.ptrace;

export const tracingCalls: Handlers = handlers({
  ptrace: (thread, { command, tid, value, resultAt }) => {
    const { host, process, memory } = thread;
    const target = host.threadWithId(tid);
    const isKnown = [readRequest, PTRACE_ATTACH, PTRACE_DETACH, PTRACE_GETREGSET].includes(command);
    if (isKnown && target === undefined) return thread.answer(-ERRNO.ESRCH);
    if (!isKnown || target?.process.space !== process.space || target.process === process)
      return answerMissing(thread, 'the system call ptrace', 'EPERM');
    if (command === PTRACE_ATTACH) {
      target.tracer = process;
      process.cleanUps.add(() => detach(target));
    } else if (target.tracer !== process) return thread.answer(-ERRNO.ESRCH);
    else if (command === PTRACE_DETACH) detach(target);
    else if (command === readRequest) memory.write(resultAt, new Registers(target.tid).load().general);
    else if (![NT_PRSTATUS, vectorSet].includes(value)) return thread.answer(-ERRNO.EINVAL);
    else {
      const all = value === NT_PRSTATUS ? new Registers(target.tid).load().general : vectorRegisters(target.tid);
      const bytes = all.subarray(0, memory.get(iovec.iov_len, resultAt));
      memory.write(memory.get(iovec.iov_base, resultAt), bytes);
      memory.set(iovec.iov_len, resultAt, bytes.length);
    }
    thread.answer(0);
  },
});

/** Answers a `wait4` for a thread that the caller has attached to. False: it waits for something else. */
export function giveTracedStop(thread: Thread, tid: number, statusAt: number): boolean {
  if (tid <= 0 || thread.host.threadWithId(tid)?.tracer !== thread.process) return false;
  if (statusAt !== 0) thread.memory.writeInt(statusAt, (SIGNAL.SIGSTOP << 8) | 0x7f);
  thread.answer(tid);
  return true;
}

function detach(target: Thread): void {
  target.tracer = null;
  target.world.turns.release();
}
