import { constants, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { jobPath, launcherMark, launcherPipe, type PodRequest } from './pod-protocol.ts';
import { poll } from './poll.ts';

type NodeJob = Readonly<{ job: number; pid: number; launcher: Launcher }>;

const patienceMs = 8_000;
const stopTimeoutMs = 200;
/** A process may fork while the others are stopped. */
const stopPassesMax = 10;

/** The scripts that the launchers of a pod run. One of them is the node, which is treated like the first process of a container. */
export class PodJobs {
  readonly #launchers = new Map<string, Launcher>();
  #node: NodeJob | null = null;
  /** Those that a pause has stopped, parents first. Another fault may have stopped others. */
  #paused: number[] = [];

  async launcher(container: string): Promise<Launcher> {
    const found = await poll(() => this.#launchers.get(container) ?? findLauncher(container), patienceMs);
    if (found === null) throw new Error(`the container ${container} has no launcher`);
    this.#launchers.set(container, found);
    return found;
  }

  /** False: a container has ended. */
  get areLaunchersAlive(): boolean {
    return [...this.#launchers.values()].every(({ pid }) => livingProcess(pid) !== null);
  }

  async launch({ job, container, script, isNode }: Extract<PodRequest, { kind: 'launch' }>): Promise<void> {
    const launcher = await this.launcher(container);
    const path = jobPath(job);
    writeFileSync(`${path}.sh`, `echo $$ >${path}.pid\n${script}\n`);
    await writeFile(launcherPipe(container), `${path}\n`, { flag: constants.O_WRONLY });
    const pid = await poll(() => numberIn(`${path}.pid`), patienceMs);
    if (pid === null) throw new Error(`the launcher of the container ${container} does not answer`);
    if (isNode) this.#node = { job, pid, launcher };
  }

  /** Null: the job still runs. The node has ended only when all its processes have. */
  async status(job: number, waitMs: number): Promise<number | null> {
    const path = jobPath(job);
    const status = await poll(() => numberIn(`${path}.status`), waitMs);
    if (status === null) return null;
    if (this.#node?.job === job) {
      if (!(await killAll(this.#node, waitMs))) return null;
      [this.#node, this.#paused] = [null, []];
    }
    for (const ending of ['sh', 'pid', 'status']) rmSync(`${path}.${ending}`);
    return status;
  }

  /** A node is in state T only if all its processes are. */
  life(): Readonly<{ key: string; process: string; state: string }> | null {
    const node = this.#node;
    if (node === null || livingProcess(node.pid) === null) return null;
    const state = processesBeside(node.launcher).find((one) => one.state !== 'T')?.state ?? 'T';
    return { key: String(node.job), process: `pid ${node.pid}`, state };
  }

  async signal(name: NodeJS.Signals): Promise<void> {
    const node = this.#node;
    if (node === null) return;
    if (name === 'SIGSTOP') await this.#pause(node);
    else if (name === 'SIGCONT') for (const pid of this.#paused.splice(0).reverse()) signalProcess(pid, name);
    else if (name === 'SIGKILL') await killAll(node, 0);
    else signalProcess(node.pid, name);
  }

  async #pause({ launcher }: NodeJob): Promise<void> {
    const isNew = ({ pid, state }: PodProcess): boolean => state !== 'T' && !this.#paused.includes(pid);
    for (let pass = 0; pass < stopPassesMax; pass += 1) {
      const running = processesBeside(launcher).filter(isNew);
      if (running.length === 0) return;
      for (const { pid } of running) {
        signalProcess(pid, 'SIGSTOP');
        this.#paused.push(pid);
        // A parent such as `su` stops itself for good if it sees its child stop.
        if (running.some(({ parent }) => parent === pid))
          await poll(() => (livingProcess(pid)?.state ?? 'T') === 'T' || null, stopTimeoutMs);
      }
    }
  }
}

/** Parents die first, so that none reports the death of a child. False: a process is left after `waitMs`. */
async function killAll({ launcher }: NodeJob, waitMs: number): Promise<boolean> {
  const areGone = (): true | null => {
    const left = processesBeside(launcher);
    for (const { pid } of left) signalProcess(pid, 'SIGKILL');
    return left.length === 0 || null;
  };
  return (await poll(areGone, waitMs)) === true;
}

/** Null until the file has a whole line. */
function numberIn(path: string): number | null {
  const text = existsSync(path) ? readFileSync(path, 'latin1') : '';
  return text.endsWith('\n') ? Number(text) : null;
}

/** `state`: the letter of the kernel. */
type PodProcess = Readonly<{ pid: number; parent: number; state: string; startTicks: number }>;

/** The first process of a container, which starts its jobs. */
type Launcher = PodProcess & Readonly<{ cgroup: string }>;

/** Null: it has ended. A zombie has not while one of its threads runs, because that keeps its files and ports. */
function livingProcess(pid: number): PodProcess | null {
  const fields = procText(pid, 'stat')
    .replace(/^.*\) /s, '')
    .split(' ');
  const [state = '', parent] = fields;
  if (state === '' || ('ZX'.includes(state) && Number(fields[17]) <= 1)) return null;
  return { pid, parent: Number(parent), state, startTicks: Number(fields[19]) };
}

/** Call it before the first job, because a fork of the launcher has the same command line. Null: it has not started yet. */
function findLauncher(container: string): Launcher | null {
  const pid = allPids().find((one) => procText(one, 'cmdline').includes(`\0${launcherMark}\0${container}\0`));
  const found = pid === undefined ? null : livingProcess(pid);
  if (found === null) return null;
  const cgroup = procText(found.pid, 'cgroup');
  if (cgroup === procText(process.pid, 'cgroup'))
    throw new Error('the containers of a pod share a control group, so their processes cannot be told apart');
  return { ...found, cgroup };
}

/** The processes of a container without its launcher, the oldest first. */
function processesBeside({ cgroup }: Launcher): readonly PodProcess[] {
  return allPids()
    .filter((pid) => procText(pid, 'cgroup') === cgroup && !procText(pid, 'cmdline').includes(`\0${launcherMark}\0`))
    .flatMap((pid) => livingProcess(pid) ?? [])
    .sort((one, other) => one.startTicks - other.startTicks || one.pid - other.pid);
}

/** Does nothing if the process has ended. */
function signalProcess(pid: number, name: NodeJS.Signals): void {
  try {
    process.kill(pid, name);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
  }
}

function allPids(): readonly number[] {
  return readdirSync('/proc').map(Number).filter(Number.isInteger);
}

function procText(pid: number, file: string): string {
  try {
    return readFileSync(`/proc/${pid}/${file}`, 'latin1');
  } catch {
    return ''; // it has ended
  }
}
