import type Docker from 'dockerode';
import { suggestion, UsageError } from '#foundation';

/** Compose names the service of a container in this label. */
export const serviceLabel = 'com.docker.compose.service';

/** A container in the engine's listing. */
export type ListedContainer = Readonly<{
  Id: string;
  Names: readonly string[];
  State: string;
  Labels: Readonly<Record<string, string>>;
}>;

/** The containers with a label (`name=value`), running or not, by node name. */
export async function containersLabelled(
  docker: Docker,
  { containers: label, services }: Readonly<{ containers: string; services?: readonly string[] }>,
): Promise<ReadonlyMap<string, string>> {
  if (!/^[^=]+=./.test(label))
    throw new UsageError(`"containers: ${label}" is not a label with a value, such as "app=store".`);
  const listed = await docker.listContainers({ all: true, filters: { label: [label] } });
  return chosenContainers(listed, { label, services });
}

/**
 * The ids of the containers that are the nodes, by name, in natural order. A node is named after its service, or after its container if the
 * service has several.
 * @throws UsageError when one is missing or does not run
 */
export function chosenContainers(
  listed: readonly ListedContainer[],
  { label, services }: Readonly<{ label: string; services: readonly string[] | undefined }>,
): ReadonlyMap<string, string> {
  const count = Map.groupBy(listed, ({ Labels }) => Labels[serviceLabel]);
  const named = new Map(
    listed.map((container) => {
      const service = container.Labels[serviceLabel];
      const isAlone = service !== undefined && count.get(service)?.length === 1;
      return [isAlone ? service : (container.Names[0] ?? container.Id).replace(/^\//, ''), container] as const;
    }),
  );
  const names = [...named.keys()].toSorted((left, right) => left.localeCompare(right, 'en', { numeric: true }));
  if (names.length === 0)
    throw new UsageError(`no container has the label ${label}; "docker ps --filter label=${label}" lists them.`);
  const replicasOf = (service: string): readonly string[] =>
    count.has(service) && !named.has(service)
      ? names.filter((name) => named.get(name)?.Labels[serviceLabel] === service)
      : [service];
  return new Map(
    (services?.flatMap(replicasOf) ?? names).map((name) => {
      const container = named.get(name);
      if (container === undefined) {
        throw new UsageError(`no container with the label ${label} is called "${name}"; ${suggestion(name, names)}`);
      }
      if (container.State === 'running') return [name, container.Id];
      throw new UsageError(
        `the container of ${name} is ${container.State}; start it first, or leave it out of "services".`,
      );
    }),
  );
}
