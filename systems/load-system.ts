import { paxos } from '#cluster-node/system';
import type { LoadedDefinition } from '#definitions';
import { definitionOptions, systemOf } from '#definitions';
import type { OptionHelp, TestedSystem } from '#harness/plan';
import { controller, loadDefinition } from './load-definition.ts';

/** The options of `run` that some system takes. */
export const systemOptions: Readonly<Record<string, OptionHelp>> = { ...definitionOptions, ...paxos.options };

/** The system that `--system` names, or that a definition describes. Starts nothing. @throws UsageError */
export async function loadSystem(source: string | LoadedDefinition = paxos.name): Promise<TestedSystem> {
  if (source === paxos.name) return paxos;
  return systemOf(typeof source === 'string' ? await loadDefinition(source) : { ...source, controller });
}
