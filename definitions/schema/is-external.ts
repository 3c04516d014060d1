import type { DefinitionData } from './key-types.ts';

/** Whether a Compose file or running containers define the nodes. */
export function isExternal({ compose, containers }: DefinitionData): boolean {
  return compose !== undefined || containers !== undefined;
}
