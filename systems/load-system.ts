import { externalNodeNames } from '#harness/environments';
import type { OptionHelp, TestedSystem } from '#harness/plan';
import { externalNodes } from './definition/defined-system.ts';
import { type LoadedDefinition, loadDefinition } from './definition/load-definition.ts';
import { readSecrets } from './definition/secrets.ts';
import { definitionOptions, testedDefinition } from './definition/tested-definition.ts';
import { paxos } from './paxos/paxos.ts';

/** The options of `run` that some system takes. */
export const systemOptions: Readonly<Record<string, OptionHelp>> = { ...definitionOptions, ...paxos.options };

/** The system that `--system` names, or that a definition describes. Starts nothing. @throws UsageError */
export async function loadSystem(source: string | LoadedDefinition = paxos.name): Promise<TestedSystem> {
  if (source === paxos.name) return paxos;
  const loaded = typeof source === 'string' ? await loadDefinition(source) : source;
  const external = externalNodes(loaded.definition);
  const nodes =
    external === null ? null : await externalNodeNames(external, readSecrets(loaded.name, loaded.definition));
  return testedDefinition({ ...loaded, nodes });
}
