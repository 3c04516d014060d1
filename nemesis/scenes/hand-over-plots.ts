/**
 * Scenes for nodes with two settings. A node with the first one learns that a write is chosen, with as few votes as its setting allows. A
 * node with the second one then runs phase 1, hears as few of those voters as its own setting allows, and reads.
 */
import { without } from '../grudge.ts';
import type { NamedQuorums } from '../quorum/named-quorums.ts';
import { joined } from './draw-quorums.ts';
import { type Choice, chosenClassic } from './log-choices.ts';
import type { LogDraft, Nodes } from './log-draft.ts';
import type { Scene } from './scene.ts';

/**
 * Who learns of the choice. Stores differ in who counts the votes of a fast round, so a fast write goes to the `leader`, to a follower that
 * talks to the leader (`via`), or to a `follower` alone. That follower may get its votes only after the election (`late`), or the leader may
 * recover the instance without an election (`recovery`). Without a leader, `follower` is the only fast form.
 */
export type HandOverForm = 'classic' | 'leader' | 'via' | 'follower' | 'late' | 'recovery';

/**
 * A leader that finds no value to keep often takes its own vote, or that of the first or the last node, by number or by arrival. So the
 * nodes with the losing vote are the `first` in all these ways, or the `last`, or in `any` place.
 */
export type LoserPlace = 'first' | 'last' | 'any';

/** `first`, `second`: the nodes that may get each setting, the cheapest first. The draft has the quorums of the first setting. */
export type HandOverPlot = Readonly<{
  form: HandOverForm;
  loserPlace: LoserPlace;
  first: Nodes;
  second: Nodes;
  secondQuorums: NamedQuorums;
}>;

/** `first`, `second`: the nodes that need each setting. */
export type HandOverScene = Readonly<Record<'first' | 'second', Nodes> & { scene: Scene }>;

/** Pure, apart from the draft. */
export function handOverUnderLeader(plot: HandOverPlot, draft: LogDraft): HandOverScene {
  const { form } = plot;
  const { leader } = draft;
  const proposer = form === 'leader' ? leader : draft.proposerIn(without(plot.first, [leader]));
  // A write without an answer may take effect at any time, so a client more often notices a cas that wins.
  const request = draft.rng.pick(['cas', 'cas', 'write'] as const);
  const { learners, voters, losers } =
    form === 'classic' ? chosenClassic(draft) : chosenFast(plot, draft, { proposer, request });
  draft.quorums = plot.secondQuorums;
  const order = joined(losers, draft.othersThan(...learners, ...voters), voters.toReversed(), learners);
  if (form === 'recovery') {
    const to = without(order, [leader]);
    draft.turn(leader, 'resume', [{ to }]);
    draft.turn(leader, 'read', [{ to }]);
    return { scene: draft.endWithReadsAt(...learners, leader), first: learners, second: [leader] };
  }
  const asked = (senders: Nodes): Nodes => arranged(draft.quorum('leader-change', senders, order), plot, draft);
  const mayWin = (node: string): boolean =>
    plot.second.includes(node) && !learners.includes(node) && !draft.leaders.includes(node);
  const node = draft.proposerIn(joined(asked([]), order).filter(mayWin));
  const promisers = asked([node]);
  // Nodes that elect no node that is behind choose another winner among the promisers.
  const second = [node, ...promisers].filter((one) => mayWin(one) && draft.quorums.frontNodes.includes(one));
  draft.elect(node, promisers);
  if (form === 'late') for (const voter of voters) draft.tell(voter, 'resume', learners);
  draft.turn(node, 'read', [{ to: draft.quorum('classic', [node], without(order, learners)) }]);
  return { scene: draft.endWithReadsAt(...learners, node), first: learners, second };
}

/** A proposer goes on as soon as it has its quorum, so one order of the nodes serves all its phases. Pure, apart from the draft. */
export function handOverWithoutLeader(plot: HandOverPlot, draft: LogDraft): HandOverScene {
  const writer = draft.proposerIn(plot.first);
  const readers = without(plot.second, [writer]);
  const unaware = draft.proposerIn(readers);
  const order = joined(draft.othersThan(writer, unaware), [unaware]);
  if (plot.form === 'classic') draft.turn(writer, 'write', [{ to: order }]);
  const { voters, losers } =
    plot.form === 'classic'
      ? { voters: draft.quorum('classic', [writer], order), losers: [] }
      : chosenFast(plot, draft, { proposer: writer, request: 'write' });
  draft.quorums = plot.secondQuorums;
  // The rival has an open request, and may take no other one.
  const reader = draft.proposerIn(without(joined([unaware], readers), losers.slice(0, 1)), readers);
  const known = joined(losers, draft.othersThan(writer, ...voters), voters.toReversed(), [writer]);
  const promisers = arranged(draft.quorum('leader-change', [reader], known), plot, draft);
  draft.turn(reader, 'read', [{ to: joined(promisers, known) }]);
  const { steps } = draft.endWithReadsAt(writer);
  return { scene: { steps }, first: [writer], second: [reader] };
}

/** Exactly a fast quorum votes for the write, and all other nodes have voted for the request of a rival, which is the first loser. */
function chosenFast(
  { form, loserPlace }: HandOverPlot,
  draft: LogDraft,
  { proposer, request }: Readonly<{ proposer: string; request: 'write' | 'cas' }>,
): Choice {
  const { leader, quorums } = draft;
  const learners = form === 'via' ? joined([proposer, leader]) : [proposer];
  const others = without(quorums.nodes, learners).filter((node) => quorums.isAcceptor(node));
  const missing =
    form === 'recovery' ? [leader] : { first: others.slice(0, 1), last: others.slice(-1), any: [] }[loserPlace];
  const voters = draft.quorum('fast', learners, draft.othersThan(...missing));
  const losers = without(joined(missing, draft.othersThan()), [...learners, ...voters]);
  const rival = losers.filter((node) => quorums.frontNodes.includes(node)).slice(0, 1);
  for (const node of rival) draft.tell(node, request, losers);
  const more = form === 'via' ? { via: leader } : { stops: proposer !== leader };
  if (form === 'late') draft.tell(proposer, 'write', voters);
  else draft.turn(proposer, 'write', [{ to: voters }], more);
  return { learners, voters, losers: joined(rival, losers) };
}

/** `quorum` begins with its losers. */
function arranged(quorum: Nodes, { loserPlace }: HandOverPlot, draft: LogDraft): Nodes {
  return loserPlace === 'first' ? quorum : loserPlace === 'last' ? quorum.toReversed() : draft.rng.shuffled(quorum);
}
