import { without } from '../grudge.ts';
import type { Nodes } from './log-draft.ts';
import type { Election } from './scene.ts';
import type { SceneStage } from './scene-stage.ts';

/** `candidates`: the nodes that can lead. */
type ElectionParts = Readonly<{ stage: SceneStage; candidates: Nodes; limitMs: number }>;

/** A winner that hears no classic quorum may give up within a few heartbeats. */
const askEveryMs = 60;

/** Returns the leader of each group, or undefined for one that had none in time. The messages between the groups stay held. */
export async function playElection(
  { groups, writes = false }: Election,
  { stage, candidates, limitMs }: ElectionParts,
): Promise<readonly (string | undefined)[]> {
  const { cluster, gate, hopMs, signal } = stage;
  const leadersIn = async (nodes: Nodes): Promise<Nodes> => {
    const leads = await Promise.all(nodes.map(async (node) => candidates.includes(node) && stage.leads(node)));
    return nodes.filter((_, place) => leads[place]);
  };
  // Rivals need new terms. So an old leader only listens to its group until it has given up.
  let old = groups.length > 1 ? await leadersIn(groups.flat()) : [];
  const divide = (): void =>
    gate.hold(without(cluster.nodes, groups.flat()), ...groups.map((group) => without(group, old)));
  divide();
  await stage.sleep(4 * hopMs); // a deposed leader hears of that
  const winners = groups.map((): string | undefined => undefined);
  const haveAllWon = async (): Promise<boolean> => {
    if (old.length > 0) {
      for (const group of groups) gate.pass({ from: without(group, old), to: group });
      old = await leadersIn(old);
      divide();
    }
    for (const [place, group] of groups.entries()) {
      const [winner] = winners[place] === undefined ? await leadersIn(without(group, old)) : [];
      if (winner === undefined) continue;
      winners[place] = winner;
      if (writes) stage.clients.send(winner, 'write');
      await stage.sleep((writes ? 10 : 2) * hopMs);
    }
    return !winners.includes(undefined);
  };
  if (await haveAllWon()) return winners;
  // The others would go on to higher terms, and depose the winner. Nodes that need no vote would all lead when they wake.
  const [only = [], ...more] = groups;
  const asleep = more.length === 0 && only.length > 1 ? without(cluster.nodes, only) : [];
  const pause = { kind: 'pause', nodes: asleep } as const;
  const active = asleep.length === 0 ? null : await stage.addFault(pause, { mayOverlap: true });
  await stage.until(haveAllWon, limitMs, askEveryMs);
  if (active !== null) gate.hold(only);
  await active?.heal(signal);
  return winners;
}
