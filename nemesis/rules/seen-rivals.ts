import type { NamedQuorums } from '../quorum/named-quorums.ts';
import type { PlayedScene } from '../scenes/scene.ts';
import { except, type Nodes } from './node-lists.ts';

/** Whether two nodes got their rounds from phase-1 quorums without a common node, and reads followed that would show the harm. Pure. */
export function testsRivals(played: PlayedScene, quorums: NamedQuorums): boolean {
  const { scene, steps } = played;
  const readers = scene.steps.flatMap((step, place) =>
    step.kind === 'turn' && step.request === 'read' && steps[place]?.outcome === 'ok' ? step.node : [],
  );
  if (scene.leader === undefined) return readers.length > 0 && hasRivalProposers(played, quorums);
  const [side = []] = electedApart(played) ?? [];
  // A write without an answer may take effect late, so the reads have to go to the other side and back.
  const changes = readers.filter((node, place) => side.includes(node) !== side.includes(readers[place - 1] ?? node));
  return changes.length >= 2;
}

/** The groups of a scene that have each elected a leader without hearing of the others. Null: there are none. */
export function electedApart({ scene, steps }: PlayedScene): readonly Nodes[] | null {
  const [groups = null] = scene.steps.flatMap((step, place) =>
    step.kind === 'elect' && step.groups.length > 1 && steps[place]?.outcome === 'ok' ? [step.groups] : [],
  );
  return groups;
}

/** The first request has stopped after its promises, and the second gets its own from nodes that have not heard of it. */
function hasRivalProposers({ scene, steps: [first, second] }: PlayedScene, quorums: NamedQuorums): boolean {
  const [one, other] = scene.steps;
  if (one?.kind !== 'turn' || other?.kind !== 'turn' || other.request !== 'write' || first?.hasTalked === true)
    return false;
  const told = [one.node, ...(first?.waves ?? []).flatMap(({ reached }) => reached)];
  const sides = [
    [one.node, ...(first?.waves?.[0]?.heard ?? [])],
    except([other.node, ...(second?.waves?.[0]?.heard ?? [])], told),
  ];
  return !told.includes(other.node) && sides.every((side) => quorums.hold('leader-change', side));
}
