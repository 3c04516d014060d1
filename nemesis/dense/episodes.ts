import { namesIn, type SinglePlan } from '../fault-plan.ts';
import { without } from '../grudge.ts';
import type { FaultStep } from '../schedule.ts';
import type { Cue } from './cue.ts';
import type { Dealer } from './dealer.ts';
import { familyOf, isRemoving } from './families.ts';

/** A step with the time since the fault before it (default: 0). `isBrief`: a crash at a system call waits only for a moment (default: false). */
export type Move = Omit<FaultStep, 'atMs' | 'cue' | 'plan'> &
  Readonly<{ plan: SinglePlan; gapMs?: number; cue?: Cue | null; isBrief?: boolean }>;

/** A few faults that belong together. Null: the run lacks a fault or an event for it. `top` stands for the anchor. */
export type Episode = (dealer: Dealer, top: string) => readonly Move[] | null;

/** The episodes of `--when any`. None knows a protocol: they use only that there are leaders, quorums and disks. */
export const episodes: Readonly<Record<'chase' | 'witness' | 'laggard' | 'flicker' | 'pile' | 'burst', Episode>> = {
  /** Each new leader is removed as soon as it leads or has acknowledged a write, and the one before comes back. */
  chase: (dealer, top) => {
    if (!dealer.has('removal') || !dealer.sees('leader-change')) return null;
    const rounds = dealer.rng.pick([2, 3, 3, 3, 4, 5]);
    return Array.from({ length: rounds }, (_, round): Move => {
      const isLast = round === rounds - 1;
      return {
        plan: dealer.fault('removal', [top]),
        aim: 'leader',
        cue: round === 0 ? null : dealer.cue([round === 1 || dealer.chance(1 / 2) ? 'leader-change' : 'write']),
        ...(isLast ? untilServed(dealer) : { healAfterMs: dealer.ms(7), untilStep: 1 }),
      };
    });
  },

  /** An exact quorum takes writes. One of its members crashes, and is then the only witness for all the other nodes. */
  witness: (dealer, top) => {
    const { nodes, rng } = dealer;
    if (!dealer.has('removal') || nodes.length < 3) return null;
    const quorum = dealer.writeQuorum([top, ...rng.shuffled(nodes.slice(1))]);
    if (quorum.length === nodes.length) return null;
    const witness = dealer.chance(1 / 4) ? top : rng.pick(quorum.slice(1));
    const hit = dealer.has('crash') && dealer.chance(5 / 6) ? [crashOf(dealer, witness)] : [];
    // After a pause or the end of their sender, old messages still arrive, and would make a second witness.
    const removal = dealer.has('cut') && dealer.chance(3 / 4) ? 'cut' : 'removal';
    const gapMs = dealer.ms(1 / 4, 1);
    const lastGapMs = hit.length === 0 ? dealer.ms(1, 3) : dealer.ms(1 / 8, 1 / 2);
    return [
      {
        plan: dealer.fault(removal, without(nodes, quorum)),
        aim: 'leader',
        healAfterMs: dealer.ms(16),
        untilStep: hit.length + 1,
      },
      ...hit.map((move): Move => ({ ...move, aim: 'same', gapMs, healAfterMs: dealer.ms(1), untilStep: 1 })),
      {
        plan: dealer.fault(removal, without(quorum, [witness])),
        aim: 'same',
        gapMs: lastGapMs,
        ...untilServed(dealer),
      },
    ];
  },

  /** A follower falls far behind. While it catches up, it is hit, and then maybe the leader. */
  laggard: (dealer, top) => {
    if (!dealer.has('removal') || dealer.nodes.length < 2) return null;
    const laggard = dealer.rng.pick(dealer.nodes.slice(1));
    const awayMs = dealer.ms(2, 8);
    const cue = dealer.cue(['rename', 'sync', 'log-line'], laggard);
    const hit = dealer.has('crash') ? crashOf(dealer, laggard) : { plan: dealer.fault('removal', [laggard]), cue };
    const ofLeader: Move = { plan: dealer.fault('removal', [top]), aim: 'same', ...untilServed(dealer) };
    const away: Move = { plan: dealer.fault('removal', [laggard]), aim: 'leader', healAfterMs: awayMs };
    if (dealer.chance(1 / 3)) return [away, { ...ofLeader, gapMs: awayMs, cue }];
    const second: Move = { ...hit, aim: 'same', gapMs: awayMs, healAfterMs: dealer.ms(1 / 20, 1) };
    return dealer.chance(1 / 2) ? [away, second] : [away, second, ofLeader];
  },

  /** During an election, the nodes that do something crash and come back at once. */
  flicker: (dealer, top) => {
    if (!dealer.has('removal') || !dealer.has('crash')) return null;
    const flickers = Array.from({ length: dealer.rng.int(1, 4) }, (): Move => {
      const cue = dealer.cue(['sync', 'log-line', 'leader-change', 'rename', 'start']);
      return { plan: dealer.fault('crash', [top]), aim: 'cue', cue, healAfterMs: dealer.ms(0, 1 / 8) };
    });
    return [{ plan: dealer.fault('removal', [top]), aim: 'leader', ...untilServed(dealer) }, ...flickers];
  },

  /** The leader is removed and may not know it. Meanwhile another fault may hit it. */
  pile: (dealer, top) => {
    if (!dealer.has('removal')) return null;
    const away: Move = { plan: dealer.fault('removal', [top]), aim: 'leader', healAfterMs: dealer.ms(3, 5) };
    const plan = dealer.chance(1 / 2) ? dealer.anyFault([top]) : null;
    return plan === null
      ? [away]
      : [away, { plan, aim: 'same', gapMs: dealer.ms(1 / 50, 1), healAfterMs: dealer.ms(2, 5) }];
  },

  /** Any faults at any moments. */
  burst: (dealer, top) => cuedFaults(dealer, top, 1 / 2),
};

/** An operator acts on a node, which crashes meanwhile. Or the operator acts on the leader, while a follower falls behind. */
export const operate: Episode = (dealer, top) => {
  if (!dealer.has('action')) return null;
  const act = (node: string): Move => ({ plan: dealer.fault('action', [node]), healAfterMs: dealer.ms(1, 2) });
  if (dealer.has('crash') && dealer.chance(2 / 3)) {
    const node = dealer.rng.pick(dealer.nodes);
    return [
      { ...act(node), aim: 'leader' },
      { ...crashOf(dealer, node), aim: 'same', healAfterMs: dealer.ms(1 / 20, 1) },
    ];
  }
  if (!dealer.has('removal') || dealer.nodes.length < 3) return null;
  const awayMs = dealer.ms(2, 6);
  return [
    { plan: dealer.fault('removal', [dealer.rng.pick(dealer.nodes.slice(1))]), aim: 'leader', healAfterMs: awayMs },
    { ...act(top), aim: 'same', gapMs: Math.round(awayMs / 2) },
  ];
};

/** A member leaves and a new one joins. Meanwhile the leader or another member is removed, or crashes. */
export const reshuffle: Episode = (dealer, top) => {
  if (!dealer.has('members')) return null;
  const member = dealer.rng.pick(dealer.nodes);
  const change: Move = { plan: dealer.fault('members', [member]), aim: 'leader', healAfterMs: dealer.ms(2, 5) };
  const node = member !== top && dealer.chance(1 / 2) ? top : dealer.rng.pick(without(dealer.nodes, [member]));
  if (dealer.has('crash') && dealer.chance(1 / 3))
    return [
      change,
      { ...crashOf(dealer, node), aim: 'same', gapMs: dealer.ms(0, 5), healAfterMs: dealer.ms(1 / 20, 1) },
    ];
  if (!dealer.has('removal')) return [change];
  const away: Move = { plan: dealer.fault('removal', [node]), aim: 'leader', healAfterMs: dealer.ms(2, 6) };
  const [first, second] = dealer.chance(1 / 3) ? [away, change] : [change, away];
  return [first, { ...second, aim: 'same', gapMs: dealer.ms(0, 5) }];
};

/** A wrong clock matters most to a leader that has to notice that it no longer leads. The clock stays wrong until the leader is back. */
export const deposed: Episode = (dealer, top) => {
  if (!dealer.has('absence') || !dealer.has('clock')) return null;
  // Its answers are stale only after its successor has changed some keys.
  const healAfterMs = dealer.ms(6);
  const untilWrites = dealer.rng.int(4, 12);
  return [
    { plan: dealer.fault('absence', [top]), aim: 'leader', healAfterMs, untilWrites },
    {
      plan: dealer.fault('clock', [top]),
      aim: 'same',
      gapMs: dealer.ms(1 / 50, 1),
      healAfterMs,
      untilWrites: untilWrites + 2,
    },
  ];
};

/** The power of all nodes fails just after a write. No replica can then make up for what another one has not synced. */
export const blackout: Episode = (dealer) =>
  dealer.has('power') ? [{ plan: dealer.fault('power', dealer.nodes), healAfterMs: dealer.ms(1 / 20, 1 / 2) }] : null;

/**
 * All nodes crash while they store a write, so none can repair another. They recover, take some writes and crash again, because a
 * recovery that has left a file damaged shows only at the next one.
 */
export const outages: Episode = (dealer) => {
  if (!dealer.has('crash')) return null;
  const downMs = dealer.ms(1 / 4, 1 / 2);
  return Array.from({ length: dealer.rng.int(2, 4) }, (_, round): Move => {
    const plan = dealer.fault(dealer.has('store') && dealer.chance(3 / 4) ? 'store' : 'crash', dealer.nodes);
    return { plan, healAfterMs: downMs, ...(round > 0 && { gapMs: downMs, cue: dealer.cue(['write']) }) };
  });
};

/** A node crashes while it stores a write, and comes back at once. */
export const relapse: Episode = (dealer, top) => {
  if (!dealer.has('crash')) return null;
  const hit = dealer.has('store') ? { plan: dealer.fault('store', [top]) } : crashOf(dealer, top);
  return [{ ...hit, healAfterMs: dealer.ms(1 / 20, 1 / 2) }];
};

/** The operator does not know of the faults: every second episode has an action on any node, at no cost in time. */
export function withAction(dealer: Dealer, moves: readonly Move[]): readonly Move[] {
  if (!dealer.has('action') || dealer.chance(1 / 2)) return moves;
  const plan = dealer.fault('action', [dealer.rng.pick(dealer.nodes)]);
  return [...moves, { plan, aim: 'same', gapMs: dealer.ms(1 / 20, 1), healAfterMs: dealer.ms(1, 2) }];
}

/** Messages from or to the leader are held while the leadership changes, and arrive in a later term. */
export const straggler: Episode = (dealer, top) => {
  const chase = dealer.has('hold') && dealer.nodes.length > 1 ? episodes.chase(dealer, top) : null;
  if (chase === null) return null;
  const follower = dealer.rng.pick(dealer.nodes.slice(1));
  const plan = dealer.chance(1 / 2) ? dealer.hold(top, follower) : dealer.hold(follower, top);
  // The release comes with a change of leader or its first write, or at any moment.
  const end = dealer.chance(2 / 3)
    ? { healAfterMs: dealer.ms(16), untilStep: dealer.rng.int(2, chase.length) }
    : { healAfterMs: dealer.ms(2, 8) };
  const gapMs = dealer.ms(1 / 8, 1);
  return [{ plan, aim: 'leader', ...end }, ...chase.map((move, place) => (place === 0 ? { ...move, gapMs } : move))];
};

/** Threads stall for a long time, because a race needs many tries. Meanwhile the leader may change. */
export const stutter: Episode = (dealer, top) => {
  if (!dealer.has('stall')) return null;
  const plan = dealer.fault('stall', dealer.chance(1 / 2) ? dealer.nodes : [dealer.rng.pick(dealer.nodes)]);
  const stall: Move = { plan, aim: 'leader', healAfterMs: dealer.ms(3, 8) };
  if (!dealer.has('removal') || dealer.chance(1 / 2)) return [stall];
  return [stall, { plan: dealer.fault('removal', [top]), aim: 'same', gapMs: dealer.ms(1, 3), ...untilServed(dealer) }];
};

/** Any faults, of which this share waits for an event. Those hit the node of the event, unless their entry names a target. */
export function cuedFaults(dealer: Dealer, top: string, cuedShare: number): readonly Move[] {
  return Array.from({ length: dealer.rng.int(2, 5) }).flatMap((): readonly Move[] => {
    const cue = dealer.chance(cuedShare) ? dealer.cue() : null;
    const plan = dealer.anyFault(cue === null ? null : [top]);
    if (plan === null) return [];
    const isAimed = cue !== null && plan.on === 'nodes' && plan.target === null;
    const gapMs = cue === null ? dealer.ms(1 / 20, 2) : 0;
    // Some last until the others take a write, so that a cluster that never does is noticed.
    const isServed = isRemoving(familyOf(namesIn(plan)[0] ?? '')) && dealer.chance(1 / 4);
    const end = isServed ? untilServed(dealer) : { healAfterMs: dealer.ms(1 / 4, 5) };
    return [{ plan, cue, ...(isAimed && { aim: 'cue' }), gapMs, ...end }];
  });
}

/** The end of a fault that removes the leader: its successor has served some clients. */
export function untilServed(dealer: Dealer): Pick<Move, 'healAfterMs' | 'untilWrites'> {
  return { healAfterMs: dealer.ms(5), untilWrites: dealer.rng.int(1, 4) };
}

/** A crash at a system call finds its own moment. Any other waits for a write. */
function crashOf(dealer: Dealer, node: string): Pick<Move, 'plan' | 'cue'> {
  const plan = dealer.fault('crash', [node]);
  if (plan.on === 'nodes' && plan.fault.kind === 'crash') return { plan };
  return { plan, cue: dealer.chance(1 / 2) ? dealer.cue(['write']) : dealer.cue(['sync', 'rename'], node) };
}
