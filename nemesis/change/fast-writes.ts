import type { Clock, MessageGate } from '#interfaces';
import { nodeNames, nodeSetOf, pathTest, type QuorumPath, type QuorumSystem } from '#quorums';

/** `proposer`: the node that gets the writes. It does not lead. `leader` null: the definition has none. */
export type WriteTrial = Readonly<{
  system: QuorumSystem;
  proposer: string;
  leader: string | null;
  gate: MessageGate;
  clock: Pick<Clock, 'sleep'>;
  /** `isHeld`: the usual operations wait. `repeatWrite` says whether a write through that node has succeeded. */
  load: { isHeld: boolean; repeatWrite(node: string): Promise<boolean> };
  signal: AbortSignal;
}>;

/** `fast`: a write needed these `voters` in a way that no classic round does. `unclear`: it needed them, but a recovery might too. */
export type SeenWrite = Readonly<{ kind: 'none' } | { kind: 'fast' | 'unclear'; voters: readonly string[] }>;

/** The time that the nodes get for each message, in one try after the other. All hops together stay below usual election timeouts. */
const hopsMs = [10, 10, 20, 20, 40, 80] as const;
/** The usual load runs between two tries, so that the nodes can open a fast round. */
const betweenTriesMs = 700;
/** For open operations to end, and for their results to reach all nodes. */
const drainMs = 250;

/**
 * Looks for a write on the fast path, without reading any message. The proposer gets one round trip to the `living` acceptors. Their
 * answers reach the leader too, which may count them and tell the proposer. But no other node hears from the leader, so it cannot
 * collect votes in a classic round. If the write succeeds, nodes are left out until it needs all the remaining ones.
 */
export async function seeFastWrite(trial: WriteTrial, living: readonly string[]): Promise<SeenWrite> {
  const { clock, load, signal } = trial;
  for (const hopMs of hopsMs) {
    load.isHeld = true;
    await clock.sleep(drainMs, signal);
    const voters = await neededNodes(trial, living, hopMs);
    load.isHeld = false;
    const kind = voters === null ? 'none' : kindOf(trial, voters);
    if (voters !== null && kind !== 'none') return { kind, voters };
    await clock.sleep(betweenTriesMs, signal);
  }
  return { kind: 'none' };
}

function kindOf({ system, proposer, leader }: WriteTrial, voters: readonly string[]): SeenWrite['kind'] {
  const isFast = holds(system, 'fast', voters);
  if (leader === null) {
    // A proposer that has prepared its round needs only one round trip too, and may ask for its next promises in it.
    const needsAllFor = (path: 'classic' | 'leaderChange'): boolean =>
      holds(system, path, voters) &&
      voters.every((node) => node === proposer || !holds(system, path, without(voters, node)));
    return isFast && !needsAllFor('classic') && !needsAllFor('leaderChange') ? 'fast' : 'none';
  }
  const pair = nodeNames(system).filter((node) => node === proposer || node === leader);
  if (voters.every((node) => pair.includes(node))) return 'none';
  return isFast || !holds(system, 'classic', pair) ? 'fast' : 'unclear';
}

/** Null: the write did not succeed with all of them, or the nodes did not behave the same way each time. */
async function neededNodes(
  trial: WriteTrial,
  living: readonly string[],
  hopMs: number,
): Promise<readonly string[] | null> {
  if ((await tryWrite(trial, living, hopMs)) !== 'done') return null;
  let needed = living;
  for (const node of living.filter((one) => one !== trial.proposer && one !== trial.leader)) {
    const outcome = await tryWrite(trial, without(needed, node), hopMs);
    if (outcome === 'done') needed = without(needed, node);
    else if (outcome === 'failed' || (await tryWrite(trial, needed, hopMs)) !== 'done') return null;
  }
  return needed;
}

/** `waited`: the write succeeded only after all messages had been let through. */
async function tryWrite(
  { proposer, leader, gate, clock, load, signal }: WriteTrial,
  voters: readonly string[],
  hopMs: number,
): Promise<'done' | 'waited' | 'failed'> {
  const learners = leader === null ? [proposer] : [proposer, leader];
  const hops = [
    { from: [proposer], to: [...voters, ...learners] },
    { from: [...voters, ...learners], to: learners },
    ...(leader === null ? [] : [{ from: [leader], to: [proposer] }]),
  ];
  let isDone = false;
  let wasDone: boolean;
  gate.hold([]);
  const write = load.repeatWrite(proposer).then((isOk) => (isDone = isOk));
  try {
    await clock.sleep(hopMs, signal);
    for (const hop of hops) {
      gate.pass(hop);
      await clock.sleep(hopMs, signal);
    }
    wasDone = isDone;
  } finally {
    gate.open();
    await write;
  }
  await clock.sleep(drainMs, signal);
  if (wasDone) return 'done';
  return isDone ? 'waited' : 'failed';
}

function without(nodes: readonly string[], left: string): readonly string[] {
  return nodes.filter((node) => node !== left);
}

function holds(system: QuorumSystem, path: QuorumPath, nodes: readonly string[]): boolean {
  return pathTest(system, path)(nodeSetOf(nodes, nodeNames(system)));
}
