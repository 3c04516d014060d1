import { fstatSync, readFileSync } from 'node:fs';
import { check, type Injector, syscall, waitFor } from '#simulator/tracer';
import { CLONE_NEWPID, CLONE_PARENT, O_RDONLY, O_WRONLY, PR_SET_NAME, SYS } from '#simulator/tracer/constants';
import { sigaction } from '#simulator/tracer/structures';
import { SIGNAL } from '../linux.ts';
import type { Host } from '../machine/host.ts';
import type { ImageRoot } from '../roots/image-root.ts';

/** In Docker, the threads of the runtime use up about so many ids before the program starts. */
const idsOfRuntime = 6;
const SIG_IGN = 1;

/**
 * The process ids of one start of a container. It is a real namespace, so the kernel shows the same ids in each call that runs without a stop.
 * The supervisor knows a thread by its `tid`, and programs know it by its `innerId`.
 */
export class PidNamespace {
  /** The supervisor's path and the device of its /proc. */
  readonly procFolder: string;
  readonly procDevice: number;
  /** The process that is to become the main one. */
  readonly main: Injector;
  readonly hasInit: boolean;
  readonly #firstPid: number;

  /** `placeholder`: a child of the supervisor, which is not needed afterwards. */
  constructor(placeholder: Injector, root: ImageRoot) {
    const first = placeholder.fork(CLONE_NEWPID | CLONE_PARENT | SIGNAL.SIGCHLD);
    check(first.call(SYS.setsid), 'setsid');
    const last = String(idsOfRuntime);
    first.withFile('/proc/sys/kernel/ns_last_pid', O_WRONLY, (file) =>
      first.call(SYS.write, file, first.placeText(last), last.length),
    );
    const proc = root.mountProcesses(first);
    this.procFolder = `/proc/self/fd/${proc}`;
    this.procDevice = fstatSync(proc).dev;
    this.hasInit = !root.hasFirstProcess;
    this.main = this.hasInit ? childOfInit(first, root) : first;
    this.#firstPid = first.tid;
  }

  /** Makes a process in it whose parent is outside, as `docker exec` does. */
  join(placeholder: Injector): Injector {
    placeholder.withFile(`/proc/${this.#firstPid}/ns/pid`, O_RDONLY, (file) =>
      placeholder.call(SYS.setns, file, CLONE_NEWPID),
    );
    const joined = placeholder.fork(CLONE_PARENT | SIGNAL.SIGCHLD);
    check(joined.call(SYS.setsid), 'setsid');
    return joined;
  }

  /** Kills all its threads. The kernel lets process 1 end only when their tracer has waited for all others. */
  end(): void {
    while (syscall(SYS.kill, this.#firstPid, SIGNAL.SIGKILL) === 0) waitFor(-1);
  }
}

/** The id by which the programs of a host know a thread. */
export function innerIdOf({ pidNamespace }: Host, tid: number): number {
  if (pidNamespace === null) return tid;
  return Number(/^NSpid:.*\t(\d+)$/m.exec(readFileSync(`/proc/${tid}/status`, 'latin1'))?.[1]);
}

/** The init never runs. It ignores SIGCHLD, so the kernel removes its orphans, and the supervisor passes its signals on. */
function childOfInit(init: Injector, root: ImageRoot): Injector {
  const child = init.fork(SIGNAL.SIGCHLD);
  check(child.call(SYS.setpgid, 0, 0), 'setpgid');
  const ignoring = init.place(sigaction.encode({ sa_handler: SIG_IGN }));
  check(init.call(SYS.rt_sigaction, SIGNAL.SIGCHLD, ignoring, 0, sigaction.sa_mask.size), 'rt_sigaction');
  init.call(SYS.prctl, PR_SET_NAME, init.placeText('docker-init'));
  root.enter(init, init.tid); // otherwise /proc/1/root would lead out of the container
  return child;
}
