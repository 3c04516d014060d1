/** The holder of a pod waits here for its controller. The port is above Linux's ephemeral range. */
export const controlPort = 61_986;

/** A volume in memory, which all containers of a pod share. It has the scripts, which may contain secrets. */
export const podFolder = '/.ballotproof';
export const busybox: string = `${podFolder}/busybox`;
/** A named pipe. The holder appends all that arrives there to the log of the node. */
export const outputPipe: string = `${podFolder}/output`;
/** In the command line of a launcher, and of the shells that wait for its jobs. */
export const launcherMark = 'ballotproof-launcher';

/** The named pipe from which the launcher of a container reads the paths of its jobs. */
export function launcherPipe(container: string): string {
  return `${podFolder}/to-${container}`;
}

/** The files of a job are this path with `.sh`, `.pid`, `.status` and `.out`. */
export function jobPath(job: number): string {
  return `${podFolder}/jobs/${job}`;
}

/** A request that only the holder of a pod takes. The comments say what the text of its answer is. */
export type PodRequest = Readonly<{ id: number }> &
  (
    | Readonly<{ kind: 'write'; path: string; text: string }>
    | Readonly<{ kind: 'remove'; path: string }>
    /** The next bytes in base64, after waiting at most `waitMs` for some. A missing file is empty. */
    | Readonly<{ kind: 'read'; path: string; fromBytes: number; waitMs: number }>
    /** Runs a script of busybox in a container. `isNode`: all processes of the container end with it. */
    | Readonly<{ kind: 'launch'; job: number; container: string; script: string; isNode: boolean }>
    /** The exit status of the job; empty if it still runs after `waitMs`. */
    | Readonly<{ kind: 'status'; job: number; waitMs: number }>
    /** A `NodeLife` or null, as JSON. */
    | Readonly<{ kind: 'life' }>
    | Readonly<{ kind: 'signal'; name: NodeJS.Signals }>
    /** The content of `/proc/PID/cgroup` for the processes of a container. */
    | Readonly<{ kind: 'cgroup'; container: string }>
    /** The answer of the clock agent to this line. */
    | Readonly<{ kind: 'clock'; line: string }>
  );
