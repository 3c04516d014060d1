/** A *case* is one fault on the leader or on a follower, alone or followed by a removal. A hunt tries each once. Nothing here knows a protocol. */
import { faultSource, kindOfWord } from '../fault-kinds.ts';
import { faultName } from '../fault-plan.ts';
import type { SingleSpec } from '../fault-spec.ts';
import { without } from '../grudge.ts';
import { policy } from '../policy.ts';
import { type FaultChoice, printFault } from '../survived-faults.ts';
import { target } from '../target.ts';
import { type Move, untilServed } from './episodes.ts';
import { familyOf, sortOfFamily } from './families.ts';
import type { FaultDraws } from './fault-draws.ts';
import { stepAt } from './pairs.ts';

/** `fault`: an entry of `--nemesis`. `removed`: who is taken away next; null: nobody. The text is `follower:stall:sync:then-node`. */
export type FaultCase = Readonly<{ fault: string; isAtLeader: boolean; removed: 'node' | 'leader' | null }>;

const { length, gap, writes } = policy.list;

/** The case that an episode names; null: it is another one. */
export function caseOf(name: string): FaultCase | null {
  const [, node, fault, removed] = /^(leader|follower):(.+?)(?::then-(node|leader))?$/.exec(name) ?? [];
  if (fault === undefined) return null;
  return { fault, isAtLeader: node === 'leader', removed: removed === 'node' || removed === 'leader' ? removed : null };
}

/** The names of all cases of an entry of `--nemesis`. `isAlone`: there is one node. */
export function casesOf(
  choice: FaultChoice,
  isAlone: boolean,
): Readonly<Record<'alone' | 'followed', readonly string[]>> {
  const fault = printFault(choice);
  const hasFollower = !isAlone && takesTarget(choice);
  const alone = [...(hasFollower ? [`follower:${fault}`] : []), `leader:${fault}`];
  const followed = [
    ...alone.map((name) => `${name}:then-node`),
    ...(hasFollower ? [`follower:${fault}:then-leader`] : []),
  ];
  return { alone, followed };
}

/** An entry for each variant that the choice allows. */
export function eachVariant(choice: FaultChoice): readonly FaultChoice[] {
  const kind = kindOfWord(choice.name);
  const variants = kind === null || choice.variant !== undefined ? [] : faultSource(kind).variants;
  return variants.length === 0 ? [choice] : variants.map((variant) => ({ ...choice, variant }));
}

function takesTarget({ name, variant }: FaultChoice): boolean {
  const kind = kindOfWord(name) ?? 'action';
  const entry = { text: name, kind, name, variants: variant === undefined ? null : [variant], target: target('one') };
  return (faultSource(kind).objection?.(entry, Number.POSITIVE_INFINITY) ?? null) === null;
}

/** The steps of a case, whose fault is `spec`. `anchor` stands for the leader. */
export function caseEpisode(draws: FaultDraws, anchor: string, one: FaultCase, spec: SingleSpec): readonly Move[] {
  const [follower = anchor] = draws.rng.shuffled(without(draws.nodes, [anchor]));
  const step = stepAt(draws, spec, { anchor, follower, victims: [one.isAtLeader ? anchor : follower] });
  if (step === null) return [];
  const family = familyOf(faultName(spec));
  const [sort, isHeld] = [sortOfFamily(family), family === 'connection'];
  const burst = { writes: draws.count(writes) };
  const first: Move = { plan: step.plan, aim: 'leader', burst, healAfterMs: draws.ms(length) };
  // A partition would stop the data that was held back.
  const use = draws.canRemove && !(isHeld && draws.has('restart')) ? 'removal' : 'restart';
  if (one.removed === null || !draws.has(use)) return [first];
  const node = one.removed === 'leader' ? anchor : step.node;
  const end = node === anchor && draws.canRemove ? untilServed(draws) : { healAfterMs: draws.ms(length) };
  const removal: Move = { plan: draws.fault(use, [node]), aim: 'same', ...end };
  const gapMs = draws.ms(gap[isHeld ? 'slowing' : sort]);
  // Held data arrives when nobody can repair its effect. Two removals at once would leave no quorum, so the second one ends the first too.
  if (isHeld || (sort === 'removing' && one.removed === 'leader'))
    return [
      { ...first, healAfterMs: 2 * first.healAfterMs, untilStep: 1 },
      { ...removal, gapMs: isHeld ? gapMs : first.healAfterMs },
    ];
  // A node that was away is taken again while it catches up.
  if (sort === 'removing') return [first, { ...removal, gapMs: first.healAfterMs + gapMs }];
  return [
    { ...first, healAfterMs: first.healAfterMs + gapMs },
    { ...removal, gapMs },
  ];
}
