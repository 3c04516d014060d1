/** How the processes of a node are recognised: by a text in their `cgroup` or `environ` file, or by their session. */
export type NodeMark = Readonly<{ file: 'cgroup' | 'environ'; text: string; session?: number }>;

/** A JSON line on the standard input of the agent. Requests are performed in order, and each gets a `ClockAnswer`. */
export type ClockRequest = Readonly<{ node: string }> &
  (
    | Readonly<{ kind: 'watch'; mark: NodeMark }>
    | Readonly<{ kind: 'turn'; offsetMs: number }>
    | Readonly<{ kind: 'read' }>
  );

/** A call for the time by a server: the time that it got was `aheadMs` ahead of the true one. */
export type ServerRead = Readonly<{ program: string; aheadMs: number }>;

/** The state of a node after a request. */
export type ClockAnswer = Readonly<{
  /** The number of its processes. */
  processes: number;
  /** Whether all of them have the true time. */
  isTrue: boolean;
  /** The latest read since its clock became wrong; null: there was none, or the request was no `read`. */
  read: ServerRead | null;
  /** Why its clock cannot be changed; null: it can. */
  obstacle: string | null;
  /** Whether a wrong clock may have made it hang or spin in a way that a real clock cannot. */
  isHarmed: boolean;
}>;
