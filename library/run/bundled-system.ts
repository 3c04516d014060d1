import { oneOf } from '#foundation';
import { knownSystems, loadDefinition } from '#systems';
import type { SystemDefinition } from '#systems/definition';

/** The names that `bundledSystem` takes. */
export const bundledSystemNames: readonly string[] = Object.keys(knownSystems);

/**
 * The definition of a bundled system, to extend it: `{ ...(await bundledSystem('etcd')), startSeconds: 120 }`. It is a function because some
 * definitions load an npm driver that you may not have.
 * @throws UsageError for an unknown name, or a missing driver
 */
export async function bundledSystem(name: string): Promise<SystemDefinition> {
  return (await loadDefinition(oneOf('the bundled system', name, bundledSystemNames))).definition;
}
