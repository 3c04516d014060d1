import { orElse } from '#foundation';
import { deadlineMark } from './clock-code.ts';
import { descriptors, type Memory, procEntries, procText } from './procfs.ts';

const calls = { futex: 202, clockNanosleep: 230 };
const FUTEX_CLOCK_REALTIME = 256;
const TIMER_ABSTIME = 1;
/** A later deadline means "never". */
const horizonS = 24 * 3600;

/**
 * The current waits of a process with a deadline on the wall clock that the patch has not converted, each as a text that identifies it.
 * They come from statically linked glibc, from direct system calls and from timer descriptors.
 */
export function strandedWaits(pid: number, memory: Memory): readonly string[] {
  const ofThreads = procEntries(pid, 'task').flatMap((thread) => {
    const call = (): string => procText(pid, `task/${thread}/syscall`);
    const deadline = (): Buffer | null => {
      const address = deadlineAddress(call());
      return address === 0 ? null : orElse(() => memory.read(address, 16 + deadlineMark.length), null);
    };
    const first = deadline();
    if (first === null || first.toString('latin1', 16) === deadlineMark) return [];
    // The thread may have gone on, and used this memory for something else.
    if (deadline()?.equals(first) !== true) return [];
    const isNear = Math.abs(Number(first.readBigInt64LE()) - Date.now() / 1000) < horizonS;
    return isNear ? [`${thread} ${first.toString('hex', 0, 16)}`] : [];
  });
  const timers = [...descriptors(pid)].filter(([fd, target]) => target.endsWith('[timerfd]') && isWallTimer(pid, fd));
  return [...ofThreads, ...timers.map(([fd]) => `timer ${fd} ${performance.now()}`)];
}

/** 0: the call has no deadline on the wall clock. */
function deadlineAddress(call: string): number {
  const [number, first, second = 0, third = 0, fourth = 0] = call.split(' ').map(Number);
  if (number === calls.futex && (second & FUTEX_CLOCK_REALTIME) !== 0) return fourth;
  return number === calls.clockNanosleep && first === 0 && (second & TIMER_ABSTIME) !== 0 ? third : 0;
}

function isWallTimer(pid: number, fd: string): boolean {
  const left = /^clockid: 0$.*^settime flags: 0[13]$.*^it_value: \((\d+), (\d+)\)/ms.exec(
    procText(pid, `fdinfo/${fd}`),
  );
  return left !== null && Number(left[1]) < horizonS && Number(left[1]) + Number(left[2]) > 0;
}
