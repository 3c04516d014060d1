/**
 * The grammar of episodes. A *pair* names two families of faults or actions, such as `pause>transfer`. Its episode has a step of each, and
 * may have a third. Who is hit, the gaps and the ends are drawn each time. Nothing here knows a protocol.
 */
import type { SinglePlan } from '../fault-plan.ts';
import { without } from '../grudge.ts';
import { isWord } from '../target.ts';
import type { Dealer } from './dealer.ts';
import { type Move, untilServed } from './episodes.ts';
import { isRemoving } from './families.ts';

/** A step before its times are known. `node`: its target; at an action of the leader, the other node. */
type Aimed = Readonly<{ plan: SinglePlan; family: string; node: string; isAtSuccessor: boolean }>;

/** An episode of the pair. `top` stands for the leader. */
export function pairEpisode(dealer: Dealer, top: string, pair: readonly string[]): readonly Move[] {
  const steps: Aimed[] = [];
  for (const family of [...pair, ...thirdFamily(dealer)]) {
    const step = aimed(dealer, { top, family, before: steps.at(-1) });
    if (step !== null) steps.push(step);
  }
  return timed(dealer, top, steps);
}

/** Damage mostly stays hidden until another node has to lead, so the third step tends to remove one. */
function thirdFamily(dealer: Dealer): readonly string[] {
  if (dealer.chance(1 / 2)) return [];
  const removals = dealer.families.filter(isRemoving);
  return [dealer.family(removals.length > 0 && dealer.chance(2 / 3) ? removals : dealer.families)];
}

type Situation = Readonly<{ top: string; family: string; before: Aimed | undefined }>;

/** The roles: the leader or its successor, the node of the step before, and another follower. */
function aimed(dealer: Dealer, { top, family, before }: Situation): Aimed | null {
  const { rng, nodes } = dealer;
  const spec = dealer.specOf(family);
  const isAtSuccessor =
    before !== undefined && removesLeader(before, top) && dealer.sees('leader-change') && dealer.chance(1 / 4);
  const same = before === undefined || before.node === top ? [] : [before.node];
  const others = rng.shuffled(without(nodes, [top, ...same]));
  const followers = [...same, ...same, ...others.slice(0, 1)];
  const follower = followers.length === 0 ? top : rng.pick(followers);
  if (spec.kind === 'action' && isWord(spec.target, 'leader')) {
    const plan = dealer.faultOf({ ...spec, target: null }, [top]);
    return plan === null ? null : { plan: withOther(plan, follower), family, node: follower, isAtSuccessor };
  }
  // A node that is cut off cannot be cut off again.
  const isRepeated = before?.family === 'partition' && family === 'partition' && !isAtSuccessor;
  const node = isRepeated
    ? rng.pick([...others, ...(before.node === top && others.length > 0 ? [] : [top])])
    : isAtSuccessor || dealer.chance(same.length === 0 ? 1 / 2 : 2 / 5)
      ? top
      : follower;
  // In a large cluster, one node less changes little.
  const extra = isRemoving(family) && dealer.chance(1 / 2) ? Math.ceil(nodes.length / 2) - 2 : 0;
  const plan = dealer.stepOf(spec, [node, ...without(others, [node]).slice(0, Math.max(0, extra))]);
  return plan === null ? null : { plan: withOther(plan, node === top ? follower : top), family, node, isAtSuccessor };
}

/** `other`: the `{other}` of an action, and the member that is asked first for a change of members. */
function withOther(plan: SinglePlan, other: string): SinglePlan {
  if (plan.on !== 'nodes') return plan;
  const { fault } = plan;
  const takesOther = fault.kind === 'action' || fault.kind === 'remove-member' || fault.kind === 'replace-member';
  return takesOther && !fault.nodes.includes(other) ? { ...plan, fault: { ...fault, other } } : plan;
}

function removesLeader({ family, node }: Aimed, top: string): boolean {
  return node === top && isRemoving(family);
}

/** A step mostly lasts while the later ones begin. Sometimes the next one comes just after its heal, or just before. */
function timed(dealer: Dealer, top: string, steps: readonly Aimed[]): readonly Move[] {
  const moves: Move[] = [];
  let restMs = 0;
  let next: Readonly<{ step: Aimed; gapMs: number; isAfterHeal: boolean }> | null = null;
  for (const [place, step] of [...steps.entries()].toReversed()) {
    const end = endOf(dealer, { step, top, restMs, next });
    const isAfterHeal = place > 0 && !step.isAtSuccessor && dealer.chance(1 / 5);
    const start = place === 0 ? {} : startOf(dealer, step, isAfterHeal);
    const aim = place === 0 || step.isAtSuccessor ? 'leader' : 'same';
    moves.unshift({ plan: step.plan, aim, ...start, ...end, isBrief: true });
    next = { step, gapMs: start.gapMs ?? 0, isAfterHeal };
    restMs += step.isAtSuccessor ? dealer.ms(1) : next.gapMs;
  }
  return moves;
}

function startOf(dealer: Dealer, { isAtSuccessor }: Aimed, isAfterHeal: boolean): Pick<Move, 'gapMs' | 'cue'> {
  if (isAtSuccessor) return { cue: dealer.cue(['leader-change']) };
  if (isAfterHeal) return { gapMs: dealer.ms(1 / 2, 2.5) };
  const cue = dealer.chance(1 / 4) ? dealer.cue(['write', 'write', 'sync']) : null;
  if (cue !== null) return { cue: { ...cue, withinMs: dealer.ms(1 / 2) } };
  return { gapMs: dealer.chance(2 / 3) ? dealer.ms(0, 1 / 8) : dealer.ms(1 / 8, 2) };
}

type Ending = Readonly<{
  step: Aimed;
  top: string;
  /** The time until the last step begins. */
  restMs: number;
  next: Readonly<{ step: Aimed; gapMs: number; isAfterHeal: boolean }> | null;
}>;

function endOf(
  dealer: Dealer,
  ending: Ending,
): Pick<Move, 'healAfterMs' | 'untilStep' | 'untilWrites' | 'outlastsNext'> {
  const { step, top, restMs, next } = ending;
  if (next?.isAfterHeal === true) return { healAfterMs: Math.max(1, next.gapMs - dealer.ms(0, 1 / 4)) };
  // What a step has held back arrives after the next one is over, and after later writes.
  const holdsBack = isRemoving(step.family) || step.family === 'connection';
  if (holdsBack && next !== null && !isRemoving(next.step.family) && dealer.chance(1 / 2))
    return { healAfterMs: next.gapMs + dealer.ms(4), untilWrites: dealer.rng.int(1, 2), outlastsNext: true };
  if (!isRemoving(step.family)) return { healAfterMs: restMs + dealer.ms(1 / 8, 1) };
  // Two removals may leave no quorum, which tests little.
  const isRelieved = next !== null && isRemoving(next.step.family) && dealer.chance(2 / 3);
  if (isRelieved) return { healAfterMs: dealer.ms(6), untilStep: 1 };
  if (dealer.chance(removesLeader(step, top) ? 2 / 3 : next === null ? 1 / 3 : 0)) return untilServed(dealer);
  return { healAfterMs: restMs + (dealer.chance(1 / 3) ? dealer.ms(0, 1 / 8) : dealer.ms(1 / 8, 2)) };
}
