import { type NodeForm } from '#harness/plan';
import type { Settings, SystemDefinition } from '../definition.ts';
import { sampleData, sampleLaunch } from './sample-launch.ts';

/**
 * Whether a node finds its state again after a kill: its definition lists `data` for containers, or gives a process its data directory.
 * Otherwise a kill is a loss of data, which no quorum setting has to survive.
 */
export function keepsData(definition: SystemDefinition, form: NodeForm, settings: Settings): boolean {
  if (form === 'image') return (definition.data ?? []).length > 0;
  return sampleLaunch(definition, form, settings).includes(sampleData);
}
