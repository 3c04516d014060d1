import type { OwnFault } from '#ports';
import type { SystemDefinition } from './definition.ts';
import { processFaults } from './named-processes.ts';

/** All faults that a definition adds, by their name in `--nemesis`. */
export function ownFaultsOf({ ownFaults, processes = {} }: SystemDefinition): Readonly<Record<string, OwnFault>> {
  return { ...processFaults(Object.keys(processes)), ...ownFaults };
}
