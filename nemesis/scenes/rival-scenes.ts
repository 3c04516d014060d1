import { invariant } from '#foundation';
import type { Rng } from '#interfaces';
import { without } from '../grudge.ts';
import type { NamedQuorums } from '../quorum/named-quorums.ts';
import { rivalQuorums } from '../quorum/rival-quorums.ts';
import { joined } from './draw-quorums.ts';
import type { Nodes } from './log-draft.ts';
import type { Scene, SceneStep, Turn } from './scene.ts';

/** `number`: how many such scenes the run has played. Their forms take turns. */
type RivalSetting = Readonly<{ quorums: NamedQuorums; leader: string | null; mayRestart: boolean; number: number }>;

/** `promisers`: the rest of its phase-1 quorum. `voters`: all other nodes, with the other rival only if a classic quorum needs it. */
type Rival = Readonly<{ node: string; promisers: Nodes; voters: Nodes }>;

/**
 * A scene in which two nodes get their rounds from phase-1 quorums that share no node. Neither hears of the other, so they come to the same
 * round unless each round has an owner. The quorums have to allow that. Pure.
 */
export function rivalScene(setting: RivalSetting, rng: Rng): Scene {
  const { quorums, leader } = setting;
  const sides = rivalQuorums(quorums, joined(leader === null ? [] : [leader], rng.shuffled(quorums.nodes)));
  invariant(sides !== null, 'the quorums allow rivals');
  const headOf = (side: Nodes): string => side.findLast((node) => quorums.frontNodes.includes(node)) ?? '';
  const rivalOf = (own: Nodes, other: Nodes): Rival => {
    const node = headOf(own);
    const apart = without(joined(own, without(quorums.nodes, other), other), [headOf(other)]);
    const voters = quorums.hold('classic', apart) ? apart : joined(apart, other);
    return { node, promisers: without(own, [node]), voters: without(voters, [node]) };
  };
  const rivals = [rivalOf(sides[0], sides[1]), rivalOf(sides[1], sides[0])] as const;
  return leader === null ? { steps: ofProposers(rivals) } : { leader, steps: ofLeaders(rivals, leader, setting) };
}

/** A read has its promises before a write begins, and proposes the old value after that write has succeeded. */
function ofProposers([one, other]: readonly [Rival, Rival]): readonly SceneStep[] {
  const asks = ({ promisers }: Rival): Turn['waves'] => (promisers.length === 0 ? [] : [{ to: promisers }]);
  return [
    { ...turn(one, 'read'), waves: [...asks(one), { to: [] }], stops: true },
    { ...turn(other, 'write'), waves: [...asks(other), { to: other.voters }] },
    turn(one, 'resume'),
    turn(one, 'read'),
    { kind: 'free', nodes: [other.node], request: 'read' },
  ];
}

/**
 * Each winner gets a write at once, before a lease can end. If they have won the same term, their logs look equal and stay different. So the
 * answers go back and forth when the two sides lead by turns.
 */
function ofLeaders(
  [one, other]: readonly [Rival, Rival],
  leader: string,
  { mayRestart, number }: RivalSetting,
): readonly SceneStep[] {
  const groups = [one, other].map(groupOf);
  const restart = (nodes: Nodes): readonly SceneStep[] => (mayRestart ? [{ kind: 'kill', nodes }] : []);
  // Some leaders never give way to their own followers, and a restart ends all leases at the same time.
  const start: readonly SceneStep[] = [
    { kind: 'free', nodes: [leader], request: 'write' },
    ...(number % 2 === 1 ? restart(groups.flat()) : []),
  ];
  const end: SceneStep = { kind: 'free', nodes: [one.node, other.node], request: 'read' };
  const needsOther = one.voters.includes(other.node);
  // Some leaders take no write before a classic quorum has their first entry.
  if (number % 3 === 1 && !needsOther) {
    const turns = (['resume', 'write', 'read'] as const).flatMap((request) => [
      turn(one, request),
      turn(other, request),
    ]);
    return [...start, { kind: 'elect', groups }, ...turns, end];
  }
  // A leader does not vote for another one of its own term, so that term has to end first.
  const nextTerm: readonly SceneStep[] =
    one.promisers.length > 0 ? [{ kind: 'cut-off', nodes: one.promisers.slice(0, 1) }] : restart([one.node]);
  const reads = [one, other, one, other, one].flatMap((rival): readonly SceneStep[] => [
    { kind: 'elect', groups: [groupOf(rival)] },
    turn(rival, 'read'),
  ]);
  return [...start, { kind: 'elect', groups, writes: true }, ...(needsOther ? nextTerm : []), ...reads, end];
}

function groupOf({ node, promisers }: Rival): Nodes {
  return [node, ...promisers];
}

function turn({ node, voters }: Rival, request: Turn['request']): Turn {
  return { kind: 'turn', node, request, waves: [{ to: voters }] };
}
