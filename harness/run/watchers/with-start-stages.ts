import type { System } from '#interfaces';
import type { RunObserver } from '../run-execution.ts';

/** A system that tells `observe` how far its first start has come: the stage of the node that is furthest behind. */
export function withStartStages(system: System, observe: RunObserver): System {
  const waiting = new Set<string>();
  let told = '';
  let isOver = false;
  const tell: NonNullable<System['onStage']> = (stage, detail = '') => {
    isOver ||= stage === 'first operation';
    if (told !== `${stage} ${detail}`) observe({ kind: 'stage', stage, detail });
    told = `${stage} ${detail}`;
  };
  const tellWaiting = (node: string, isReady: boolean): void => {
    if (isReady) waiting.delete(node);
    else waiting.add(node);
    const all = [...waiting].map((one) => ({ node: one, ...system.unreadiness?.(one) }));
    const last = all.find(({ stage }) => stage === 'port') ?? all[0];
    if (last?.stage !== undefined) tell(last.stage, `${last.node}: ${last.evidence}`);
  };
  return {
    ...system,
    onStage: tell,
    isReady: (at) => {
      const answer = system.isReady(at);
      if (!isOver) void answer.then((isReady) => tellWaiting(at.node, isReady)).catch(() => undefined);
      return answer;
    },
  };
}
