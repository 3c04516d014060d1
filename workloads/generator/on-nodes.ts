import type { Intent } from './each.ts';

/** Repeats each intent on every node, grouped by intent. */
export function onNodes(nodes: readonly string[], intents: readonly Intent[]): readonly Intent[] {
  return intents.flatMap((intent) => nodes.map((node) => ({ ...intent, node })));
}
