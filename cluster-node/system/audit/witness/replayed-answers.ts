import { InputsDamage, JournalDamage } from '#cluster-node';
import type { CollectedNode } from '#interfaces';
import type { PaxosSettings } from '../../paxos-system.ts';
import { RecordedNode } from '../../recorded-node.ts';
import type { NodeTraffic, SeenTraffic } from './seen-traffic.ts';

/**
 * Adds the answers of real nodes, which they do not record: each incarnation is replayed from its recorded inputs, with the node's original
 * rules, even if they were broken. Returns null if a node's files cannot be replayed.
 */
export function withAnswers(
  nodes: readonly NodeTraffic[],
  files: readonly CollectedNode[],
  plan: PaxosSettings,
): readonly NodeTraffic[] | null {
  try {
    return nodes.map((node) => {
      const { journal = null } = files.find((each) => each.node === node.node) ?? {};
      if (journal === null || node.clock === 'run') return node;
      const recorded = new RecordedNode(node.node, journal, plan);
      return { ...node, lives: node.lives.map((life) => withAnswersOf(life, recorded)) };
    });
  } catch (error) {
    if (error instanceof InputsDamage || error instanceof JournalDamage) return null;
    throw error;
  }
}

function withAnswersOf(life: SeenTraffic, recorded: RecordedNode): SeenTraffic {
  const inputs = recorded.inputsOf(life.incarnation ?? 0);
  if (inputs === null) return { ...life, answered: [] };
  const answered = [...recorded.replay(inputs)].flatMap(({ batch, effects }) =>
    effects.flatMap((effect) =>
      effect.kind === 'answer' ? [{ atMs: batch?.nowMs ?? 0, value: effect.value, outcome: effect.outcome }] : [],
    ),
  );
  return { ...life, answered };
}
