import { existsSync } from 'node:fs';
import type { SystemDefinition } from '#definitions';
import { oneOf, UsageError } from '#foundation';
import { bundledYaml } from '#harness/stored';
import { knownSystems, loadDefinition } from '#systems';

/** The names that `bundledSystem` takes. */
export const bundledSystemNames: readonly string[] = Object.keys(knownSystems).filter(
  (name) => !existsSync(bundledYaml(name)),
);

/**
 * The definition of a bundled system, to extend it: `{ ...(await bundledSystem('etcd')), startSeconds: 120 }`. It is a function because some
 * definitions load an npm driver that you may not have.
 *
 * It runs only in containers, because its `process` would ignore another `command` or image, and other clients may assume the usual ports.
 * `withProcess` keeps `process` and its `ports`, for an extension that works with them.
 * @throws UsageError for an unknown name, a system in YAML, or a missing driver
 */
export async function bundledSystem(
  name: string,
  { withProcess = false }: Readonly<{ withProcess?: boolean }> = {},
): Promise<SystemDefinition> {
  if (Object.hasOwn(knownSystems, name) && !bundledSystemNames.includes(name))
    throw new UsageError(`${name} is written in YAML; to change it, copy the folder of ${bundledYaml(name)}.`);
  const { definition } = await loadDefinition(oneOf('the bundled system', name, bundledSystemNames));
  const { process, ports: _, ...inContainers } = definition;
  return withProcess || process === undefined ? definition : inContainers;
}
