import { externalNodeNames } from '#harness/cluster';
import type { TestedSystem } from '#harness/plan';
import { externalNodes } from './nodes/node-origins.ts';
import { readSecrets } from './nodes/secrets.ts';
import { composeSources } from './nodes/secrets-of-run.ts';
import { type DefinitionToRun, testedDefinition } from './tested-definition.ts';

/** The system that a definition describes. Looks up the names of nodes that are defined elsewhere, and starts nothing. @throws UsageError */
export async function systemOf(loaded: DefinitionToRun): Promise<TestedSystem> {
  const external = externalNodes(loaded.definition);
  const composed = await composeSources(loaded.name, loaded.definition);
  const found =
    external === null ? null : await externalNodeNames(external, readSecrets(loaded.name, loaded.definition));
  return testedDefinition({ ...loaded, ...found, composed });
}
