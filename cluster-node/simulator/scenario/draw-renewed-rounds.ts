import type { Rng } from '#interfaces';
import { nodeNames, type QuorumSystem, quorumFamily } from '#quorums';
import { drawHoldBack } from './draw-messages.ts';
import type { Plot, Submission } from './plot.ts';
import { leaderTarget, type MessagePattern, type MessageRule, type SimFault } from './sim-scenario.ts';

/** The others elect a new leader within this time. */
const electionMs = 700;
const loneKinds: readonly string[] = ['propose', 'forward', 'phase1b'];

/**
 * One round after the other works on the same instances, and receives messages that were held back from earlier rounds. A later round
 * opens an instance again only if its phase 1 finds no vote there. So the first command goes to a *loner*, which votes for it, but whose
 * proposals and reports do not arrive. The loner is a follower, or the first leader. In the last round other commands collide.
 */
export function drawRenewedRounds(rng: Rng, system: QuorumSystem, fromMs: number): Plot | null {
  const names = nodeNames(system);
  const quorums = quorumFamily(system);
  const without = (...nodes: readonly string[]): number =>
    names.reduce((set, name, node) => (nodes.includes(name) ? set : set | (1 << node)), 0);
  const [leader = '', ...followers] = names;
  const [follower, uninformed = ''] = rng.shuffled(followers);
  const loner = follower === undefined || rng.int(0, 2) === 0 ? leader : follower;
  // if every fast quorum needs the loner, the first report ends a recovery
  const fastNodes = rng.int(0, 7) === 0 ? without() : without(loner);
  if (!quorums.isFast(fastNodes) || !quorums.isPhase1(without(loner))) return null;
  const isLeader = loner === leader;
  const rounds = drawRounds(rng, isLeader ? fromMs + electionMs : fromMs, isLeader ? rng.int(1, 2) : rng.int(2, 5));
  const collidesAtMs = (rounds.at(-1)?.atMs ?? fromMs) + 40 + 40 * rng.fraction();
  const untilMs = collidesAtMs + 120;
  const span = { fromMs, untilMs };
  const lost = (match: MessagePattern): MessageRule => ({ match: { ...match, ...span }, action: { kind: 'drop' } });
  const held = (match: MessagePattern, copy: boolean): MessageRule => ({
    match: { ...match, ...span },
    action: { ...drawHoldBack(rng, ['same-instance', 'same-instance', 'same-instance', 'later-round']), copy },
  });
  const messages: MessageRule[] = loneKinds.map((kind) => lost({ kind, from: loner }));
  // a node that misses phase 1 and the proposals learns of a round only from the messages about single instances
  if (quorums.isPhase1(without(loner, uninformed)) && rng.int(0, 2) > 0)
    messages.push(...['phase1a', 'propose'].map((kind) => lost({ kind, to: uninformed })));
  if (isLeader) messages.push(held({ from: loner }, false));
  else if (rng.int(0, 3) > 0) messages.push(held({ kind: 'phase2b', from: loner }, false));
  // without its reports a recovery stays open until the next round
  if (rng.int(0, 3) > 0) messages.push(held({ kind: 'phase1b-instance' }, false));
  messages.push(held({}, true));
  const colliding = rng.shuffled(names.filter((node) => node !== loner)).slice(0, rng.int(1, 3));
  const first: readonly Submission[] = [
    { atMs: fromMs, node: loner },
    ...colliding.map((node) => ({ atMs: collidesAtMs, node })),
  ];
  // in a classic round the leader sends a 2a for its command
  const classic: SimFault = { atMs: fromMs - 100, kind: 'begin-round', node: leader, roundKind: 'classic' };
  // The leader does not know of a vote that is held back, so it is asked to recover the instance.
  const recoveries = [fromMs, ...rounds.map(({ atMs }) => atMs)].flatMap((atMs): readonly SimFault[] =>
    rng.int(0, 1) === 0
      ? []
      : [{ atMs: atMs + 30 + 25 * rng.fraction(), kind: 'recover', node: leaderTarget, instance: 1 }],
  );
  const faults = [...(isLeader ? [classic] : []), ...rounds, ...recoveries].sort((a, b) => a.atMs - b.atMs);
  return {
    name: 'renewed rounds',
    system,
    faults,
    messages,
    healAtMs: untilMs + 600,
    lostForGood: [],
    quiet: { first, untilMs },
  };
}

/** Most rounds last long enough for a recovery to begin. */
function drawRounds(rng: Rng, fromMs: number, count: number): readonly SimFault[] {
  let atMs = fromMs;
  return Array.from({ length: count }, (): SimFault => {
    atMs += 60 + 80 * rng.fraction();
    return { atMs, kind: 'begin-round', node: leaderTarget, roundKind: rng.int(0, 7) === 0 ? 'classic' : 'fast' };
  });
}
