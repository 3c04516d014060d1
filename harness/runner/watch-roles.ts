import type { Op } from '#checker';
import type { Cluster, SeenActivity } from '#interfaces';
import { mayStillLoop } from '../judge/restart-loops.ts';
import { roleFacts, runCourse } from '../judge/role-facts.ts';

/** Simulated time is cheap, so there the wait covers a job that runs every two minutes. */
const waitMsMax = { virtual: 125_000, real: 30_000 } as const;
/** `restart: always` hides the exits of a worker, so a simulation watches it for at least this long after the faults. */
const workerMsMin = 25_000;
const everyMs = 1000;

type Watch = Readonly<{
  roles: Cluster['roles'];
  ops: readonly Op[];
  isVirtual: boolean;
  mayWait: boolean;
  /** Whether a node that fails at each start is a violation. */
  judgesLoops: boolean;
  signal: AbortSignal;
}>;

/** At the end of a run, waits for each role that has not worked yet, and for each node that may keep failing. Null: the cluster cannot tell. */
export async function watchRoles(
  cluster: Cluster,
  { roles, ops, isVirtual, mayWait, judgesLoops, signal }: Watch,
): Promise<SeenActivity | null> {
  const { clock } = cluster;
  if (cluster.activity === undefined) return null;
  const course = runCourse(ops);
  const hasWorker = roles.some(({ restarts, servesClients }) => restarts === true && !servesClients);
  const watched = roles.flatMap(({ restarts, servesClients, nodes }) =>
    judgesLoops && restarts === true && !servesClients ? nodes : [],
  );
  const leastMs = isVirtual && hasWorker ? course.healedMs + workerMsMin : 0;
  const endMs = clock.nowNs() / 1e6 + waitMsMax[isVirtual ? 'virtual' : 'real'];
  for (;;) {
    const seen = { atMs: clock.nowNs() / 1e6, isWhole: true, nodes: cluster.activity() };
    const isSettled = seen.atMs >= leastMs && roleFacts(roles, course, seen).every((role) => role.isSettled);
    const mayLoop = seen.nodes.some((one) => watched.includes(one.node) && mayStillLoop(one, course, seen.atMs));
    if ((isSettled && !mayLoop) || seen.atMs >= endMs) return seen;
    if (!mayWait || signal.aborted || cluster.unexpectedExits().length > 0) return { ...seen, isWhole: false };
    await clock.sleep(everyMs, signal).catch(() => undefined);
  }
}
