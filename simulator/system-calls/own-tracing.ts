/** A program may stop its own threads and read their registers, from a child that shares its memory. LeakSanitizer does so at each exit. */
import { Registers, vectorRegisters } from '#simulator/tracer';
import { ERROR, SIGNAL } from '../linux.ts';
import type { Thread } from '../processes/thread.ts';
import { answerMissing, type Handlers, handlers } from './handlers.ts';

const REQUEST = { GETREGS: 12, ATTACH: 16, DETACH: 17, GETREGSET: 0x4204 } as const;
const NT = { PRSTATUS: 1, X86_XSTATE: 0x202 } as const;

export const tracingCalls: Handlers = handlers({
  ptrace: (thread, { command, tid, value, resultAt }) => {
    const { host, process, memory } = thread;
    const target = [...host.threads()].find((one) => one.tid === tid);
    const isKnown = Object.values<number>(REQUEST).includes(command);
    if (isKnown && target === undefined) return thread.answer(-ERROR.ESRCH);
    if (!isKnown || target?.process.space !== process.space || target.process === process)
      return answerMissing(thread, 'the system call ptrace', 'EPERM');
    if (command === REQUEST.ATTACH) {
      target.tracer = process;
      process.cleanUps.add(() => detach(target));
    } else if (target.tracer !== process) return thread.answer(-ERROR.ESRCH);
    else if (command === REQUEST.DETACH) detach(target);
    else if (command === REQUEST.GETREGS) memory.write(resultAt, new Registers(tid).load().bytes);
    else if (!Object.values<number>(NT).includes(value)) return thread.answer(-ERROR.EINVAL);
    else {
      const all = value === NT.PRSTATUS ? new Registers(tid).load().bytes : vectorRegisters(tid);
      const bytes = all.subarray(0, memory.readWord(resultAt + 8));
      memory.write(memory.readWord(resultAt), bytes);
      memory.writeWords(resultAt + 8, bytes.length);
    }
    thread.answer(0);
  },
});

/** Answers a `wait4` for a thread that the caller has attached to. False: it waits for something else. */
export function giveTracedStop(thread: Thread, tid: number, statusAt: number): boolean {
  if (tid <= 0 || ![...thread.host.threads()].some((one) => one.tid === tid && one.tracer === thread.process))
    return false;
  if (statusAt !== 0) thread.memory.writeInt(statusAt, (SIGNAL.SIGSTOP << 8) | 0x7f);
  thread.answer(tid);
  return true;
}

function detach(target: Thread): void {
  target.tracer = null;
  target.world.turns.release();
}
