import type { Rng } from '#interfaces';
import { fullNodeSet, nodeNames, type QuorumSystem, quorumFamily } from '#quorums';
import type { Plot } from './plot.ts';
import type { SimFault } from './sim-scenario.ts';

/** The leader notices within this time which nodes are gone. */
const noticeMs = 450;

/**
 * So many nodes crash or fall silent that the leader is irreplaceable. Then it or a follower is paused, cut off or restarted. In the end
 * the leader is lost for good and the others come back, or they stay away and the leader has to continue. protocol.md 4.9.
 */
export function drawIrreplaceable(rng: Rng, system: QuorumSystem, fromMs: number): Plot | null {
  const [leader = '', ...others] = nodeNames(system);
  const away = drawAway(rng, system);
  const quorums = quorumFamily(system);
  const withoutLeader = fullNodeSet(quorums.nodes) & ~1;
  const mayLoseLeader = quorums.isPhase1(withoutLeader) && quorums.isClassic(withoutLeader);
  if (away === null || (!mayLoseLeader && rng.int(0, 3) > 0)) return null;
  const followers = others.filter((node) => !away.includes(node));
  const awayAtMs = fromMs + 200 * rng.fraction();
  const troubles: SimFault[] = [];
  let atMs = awayAtMs + noticeMs;
  for (let left = rng.int(1, 2); left > 0; left -= 1) {
    const forMs = rng.pick([700, 700, 1_400]) + 300 * rng.fraction();
    troubles.push(...drawTrouble(rng, { leader, followers }, atMs, forMs));
    atMs += forMs + 200 * rng.fraction();
  }
  const isLeaderLost = mayLoseLeader && rng.int(0, 2) > 0;
  const healAtMs = atMs + (isLeaderLost ? 1_000 * rng.fraction() : 100);
  const forMs = healAtMs;
  // Nodes that only cannot send follow the leader to the end. Restarted nodes would begin rounds without a probe.
  const departures: readonly SimFault[] =
    rng.int(0, 3) < (isLeaderLost ? 3 : 1)
      ? away.map((node) => ({ atMs: awayAtMs, kind: 'isolate', node, direction: 'out', forMs }))
      : [{ atMs: awayAtMs, kind: 'crash', nodes: away, forMs }];
  const end: readonly SimFault[] = isLeaderLost ? [{ atMs, kind: 'crash', nodes: [leader], forMs }] : [];
  const faults = [...departures, ...troubles, ...end];
  return {
    name: 'an irreplaceable leader',
    system,
    faults,
    messages: [],
    healAtMs,
    lostForGood: isLeaderLost ? [leader] : away,
  };
}

/** Followers without which the rest hold a classic quorum, but no phase-1 quorum. Null: none were found. */
function drawAway(rng: Rng, system: QuorumSystem): readonly string[] | null {
  const names = nodeNames(system);
  const quorums = quorumFamily(system);
  const away: string[] = [];
  let rest = fullNodeSet(names.length);
  for (const node of rng.shuffled(names.slice(1))) {
    away.push(node);
    rest &= ~(1 << names.indexOf(node));
    if (!quorums.isPhase1(rest)) return quorums.isClassic(rest) ? away : null;
  }
  return null;
}

function drawTrouble(
  rng: Rng,
  { leader, followers }: Readonly<{ leader: string; followers: readonly string[] }>,
  atMs: number,
  forMs: number,
): readonly SimFault[] {
  const direction = rng.pick(['both', 'in', 'out'] as const);
  const paused: SimFault = { atMs, kind: 'pause', node: leader, forMs };
  const isolated: SimFault = { atMs, kind: 'isolate', node: leader, direction, forMs };
  if (followers.length === 0) return [rng.pick([paused, isolated])];
  const node = rng.pick(followers);
  return rng.pick<readonly SimFault[]>([
    [paused],
    [isolated],
    [isolated],
    [{ atMs, kind: 'pause', node, forMs }],
    [{ atMs, kind: 'cut', links: [{ from: leader, to: node }], forMs }],
    // the follower comes back to a leader that hears too few nodes, and sends probes instead of heartbeats
    [
      { atMs, kind: 'isolate', node: leader, direction: 'in', forMs: forMs + 600 },
      { atMs, kind: 'crash', nodes: [node], forMs: 600 },
    ],
  ]);
}
