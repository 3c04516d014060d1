import { exposedNodes } from '#nemesis';
import type { SystemPlan } from './tested-system.ts';

/** The nodes that `kill:move` may hit in this environment. Pure. */
export function movableNodes(system: Pick<SystemPlan<unknown>, 'nodes' | 'roles' | 'can'>): readonly string[] {
  return system.can.has('new-address') ? exposedNodes(system, { kind: 'kill', variant: 'move' }) : [];
}
