/**
 * The grammar of episodes. A *pair* names two families of faults or actions, such as `pause>transfer`. Its episode has a step of each, and
 * may have a third. Who is hit, the gaps and the ends are drawn each time. Nothing here knows a protocol.
 */
import type { SinglePlan } from '../fault-plan.ts';
import { aimedGrudge } from '../faults/partition.ts';
import { without } from '../grudge.ts';
import { isWord } from '../target.ts';
import type { Dealer } from './dealer.ts';
import { type Move, untilServed } from './episodes.ts';
import { isRemoving, sortOfFamily } from './families.ts';

/** `same`: the node of the step before. `follower`: another one. `successor`: the leader that has replaced the one of the step before. */
type Role = 'leader' | 'follower' | 'same' | 'successor';

/** The role of a step, after one on the leader and after one on a follower. Steps that meet at a node matter most. */
const nextRoles: Readonly<Record<'leader' | 'follower', readonly Role[]>> = {
  leader: ['leader', 'leader', 'follower', 'follower', 'follower', 'follower', 'successor'],
  follower: ['leader', 'leader', 'same', 'same', 'same', 'follower'],
};

/** A step before its times are known. `node`: its target; of an action at the leader, the other node. */
type Aimed = Readonly<{ plan: SinglePlan; family: string; node: string; isAtSuccessor: boolean }>;

/** How a step meets the one before: while that lasts, just before that ends, or just after. */
type Meeting = Readonly<{ step: Aimed; how: 'during' | 'relieves' | 'follows' }> & Pick<Move, 'gapMs' | 'cue'>;

/** An episode of the pair. `top` stands for the leader. */
export function pairEpisode(dealer: Dealer, top: string, pair: readonly string[]): readonly Move[] {
  const steps: Aimed[] = [];
  for (const [place, family] of [...pair, ...thirdFamily(dealer, pair)].entries()) {
    const step = aimed(dealer, { top, family, before: steps.at(-1), isLast: place === 2 });
    if (step !== null) steps.push(step);
  }
  const meetings = steps.map((step, place) => meetingOf(dealer, steps[place - 1], step));
  return meetings.map(({ step, how: _how, ...start }, place): Move => {
    const aim = place === 0 || step.isAtSuccessor ? 'leader' : 'same';
    const end = endOf(dealer, { step, top, later: meetings.slice(place + 1) });
    return { plan: step.plan, aim, ...start, ...end, isBrief: true };
  });
}

/** Damage mostly stays hidden until another node has to lead. And while a node is away, one more action costs no time. */
function thirdFamily(dealer: Dealer, pair: readonly string[]): readonly string[] {
  const wanted = pair.some(isRemoving) && dealer.chance(2 / 3) ? 'changing' : 'removing';
  const families = dealer.families.filter((family) => sortOfFamily(family) === wanted && !pair.includes(family));
  return families.length > 0 && dealer.chance(pair.some(isRemoving) ? 1 / 2 : 3 / 4) ? [dealer.family(families)] : [];
}

type Situation = Readonly<{ top: string; family: string; before: Aimed | undefined; isLast: boolean }>;

function aimed(dealer: Dealer, situation: Situation): Aimed | null {
  const { rng, nodes } = dealer;
  const { top, family, before } = situation;
  const spec = dealer.specOf(family);
  const role = roleOf(dealer, situation);
  const isAtSuccessor = role === 'successor';
  const others = rng.shuffled(without(nodes, [top, before?.node ?? top]));
  const isAfterFollower = before !== undefined && before.node !== top;
  const follower = (isAfterFollower && role !== 'follower' ? before.node : others[0]) ?? nodes.at(-1) ?? top;
  if (spec.kind === 'action' && isWord(spec.target, 'leader')) {
    const plan = dealer.faultOf({ ...spec, target: null }, [top]);
    return plan === null ? null : { plan: withOther(plan, follower), family, node: follower, isAtSuccessor };
  }
  const node = role === 'leader' || isAtSuccessor ? top : follower;
  // In a large cluster, one node less changes little.
  const extra = isRemoving(family) && dealer.chance(1 / 2) ? Math.max(0, Math.ceil(nodes.length / 2) - 2) : 0;
  const drawn = dealer.stepOf(spec, [node, ...without(others, [node]).slice(0, extra)]);
  if (drawn === null) return null;
  const plan = spec.target === null && dealer.chance(1 / 2) ? awayFromLeader(drawn, { nodes, top, node }) : drawn;
  return { plan: withOther(plan, node === top ? follower : top), family, node, isAtSuccessor };
}

function roleOf(dealer: Dealer, { top, family, before, isLast }: Situation): Role {
  if (before === undefined) return dealer.chance(family === 'connection' ? 2 / 3 : 1 / 2) ? 'leader' : 'follower';
  const isAfterLeader = before.node === top;
  const hasRemoved = isRemoving(before.family);
  // Nothing has removed a node so far.
  if (isRemoving(family) && !hasRemoved && dealer.chance(isLast || before.family === 'connection' ? 2 / 3 : 1 / 3))
    return 'leader';
  const isCutOff = (role: Role): boolean =>
    family === 'partition' && before.family === family && role === (isAfterLeader ? 'leader' : 'same');
  const isPossible = (role: Role): boolean =>
    role === 'successor' ? hasRemoved && dealer.sees('leader-change') : !isCutOff(role);
  return dealer.rng.pick(nextRoles[isAfterLeader ? 'leader' : 'follower'].filter(isPossible));
}

/** A fault of connections on the data that the leader sends, to all or to `node`. Other faults stay as they are. */
function awayFromLeader(
  plan: SinglePlan,
  { nodes, top, node }: Readonly<{ nodes: readonly string[]; top: string; node: string }>,
): SinglePlan {
  if (plan.on !== 'nodes' || plan.fault.kind !== 'connection') return plan;
  return { ...plan, fault: { ...plan.fault, links: aimedGrudge('mute', node === top ? nodes : [top, node], [top]) } };
}

/** `other`: the `{other}` of an action, and the member that is asked first for a change of members. */
function withOther(plan: SinglePlan, other: string): SinglePlan {
  if (plan.on !== 'nodes') return plan;
  const { fault } = plan;
  const takesOther = fault.kind === 'action' || fault.kind === 'remove-member' || fault.kind === 'replace-member';
  return takesOther && !fault.nodes.includes(other) ? { ...plan, fault: { ...fault, other } } : plan;
}

/** Whether messages pile up during a step, or its node falls behind. */
function holdsBack({ family }: Aimed): boolean {
  return isRemoving(family) || family === 'connection';
}

function meetingOf(dealer: Dealer, before: Aimed | undefined, step: Aimed): Meeting {
  if (before === undefined) return { step, how: 'during' };
  // Two removals at once may leave no quorum, which tests little. And held data matters most if it arrives late, when nobody can repair its effect.
  const isHold = before.family === 'connection';
  const how =
    holdsBack(before) && isRemoving(step.family) && dealer.chance(isHold ? 5 / 6 : 2 / 3) ? 'relieves' : 'during';
  if (step.isAtSuccessor) return { step, how, cue: dealer.cue(['leader-change']) };
  const waitsForWrite = dealer.chance(how === 'relieves' ? (isHold ? 5 / 6 : 2 / 3) : 1 / 8);
  const cue = waitsForWrite ? dealer.cue(['write']) : null;
  if (cue !== null) return { step, how, cue: { ...cue, nth: dealer.rng.int(1, 2), withinMs: dealer.ms(2) } };
  if (how === 'during' && dealer.chance(1 / 8)) return { step, how: 'follows', gapMs: dealer.ms(1 / 2, 2.5) };
  return { step, how, gapMs: dealer.chance(3 / 4) ? dealer.ms(0, 1 / 8) : dealer.ms(1 / 8, 2) };
}

type Ending = Readonly<{ step: Aimed; top: string; later: readonly Meeting[] }>;

function endOf(
  dealer: Dealer,
  { step, top, later }: Ending,
): Pick<Move, 'healAfterMs' | 'untilStep' | 'untilWrites' | 'outlastsNext'> {
  const [next] = later;
  const restMs = later.reduce((sum, { gapMs, cue }) => sum + (gapMs ?? (cue?.withinMs ?? 0) / 4), 0);
  const lasting = (min: number, max: number) => ({ healAfterMs: Math.round(restMs) + dealer.ms(min, max) });
  if (next?.how === 'follows') return { healAfterMs: Math.max(1, (next.gapMs ?? 0) - dealer.ms(0, 1 / 4)) };
  if (next?.how === 'relieves') return { healAfterMs: dealer.ms(6), untilStep: 1 };
  if (!holdsBack(step)) return lasting(1 / 8, 1);
  const removesLeader = step.node === top && isRemoving(step.family);
  if (removesLeader && dealer.chance(3 / 4)) return untilServed(dealer);
  if (removesLeader || dealer.chance(1 / 4)) return lasting(0, 2);
  // What it has held back arrives after the next step is over, and after later writes.
  const outlastsNext = next !== undefined && !isRemoving(next.step.family);
  const untilWrites = dealer.rng.int(1, 2);
  return { ...lasting(3, 3), untilWrites, ...(outlastsNext && { outlastsNext }) };
}
