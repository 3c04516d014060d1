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

/** The names of all cases of an entry of `--nemesis`, the cheapest first. `isAlone`: there is one node. */
export function casesOf(choice: FaultChoice, isAlone: boolean): readonly string[] {
  const fault = printFault(choice);
  if (isAlone || !takesTarget(choice)) return [`leader:${fault}`, `leader:${fault}:then-node`];
  const alone = [`follower:${fault}`, `leader:${fault}`];
  return [...alone, ...alone.map((name) => `${name}:then-node`), `follower:${fault}:then-leader`];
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
  const sort = sortOfFamily(familyOf(faultName(spec)));
  const burst = { writes: draws.count(writes) };
  const first: Move = { plan: step.plan, aim: 'leader', burst, healAfterMs: draws.ms(length) };
  const use = draws.canRemove ? 'removal' : 'crash';
  if (one.removed === null || !draws.has(use)) return [first];
  const node = one.removed === 'leader' ? anchor : step.node;
  const end = node === anchor && draws.canRemove ? untilServed(draws) : { healAfterMs: draws.ms(length) };
  const removal: Move = { plan: draws.fault(use, [node]), aim: 'same', ...end };
  const gapMs = draws.ms(gap[sort]);
  if (sort !== 'removing')
    return [
      { ...first, healAfterMs: first.healAfterMs + gapMs },
      { ...removal, gapMs },
    ];
  // Two removals at once leave no quorum. So a node that was away is taken again while it catches up, or the cluster has to rely on it at once.
  return one.removed === 'node'
    ? [first, { ...removal, gapMs: first.healAfterMs + gapMs }]
    : [
        { ...first, healAfterMs: 2 * first.healAfterMs, untilStep: 1 },
        { ...removal, gapMs: first.healAfterMs },
      ];
}
