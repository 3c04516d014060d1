import { suggestion, UsageError } from '#foundation';
import { type ComposeFile, type ComposeService, startedServices } from './compose-file.ts';

/**
 * The services that are the nodes: those that `asked` names, else all that share an image or a Dockerfile. In natural order.
 * @throws UsageError when they cannot be distinguished from the other services, or cannot be nodes
 */
export function projectNodes(file: ComposeFile, asked: readonly string[] | undefined, path: string): readonly string[] {
  const services = startedServices(file);
  const names = Object.keys(services).toSorted((left, right) => left.localeCompare(right, 'en', { numeric: true }));
  const nodes = asked ?? alike(names, services, path);
  for (const name of nodes) {
    const service = services[name];
    if (service === undefined)
      throw new UsageError(`${path}: there is no service "${name}"; ${suggestion(name, names)}`);
    const objection = objectionTo(service);
    if (objection !== null) throw new UsageError(`${path}: the service ${name} cannot be a node: ${objection}.`);
  }
  return nodes;
}

function alike(
  names: readonly string[],
  services: Readonly<Record<string, ComposeService>>,
  path: string,
): readonly string[] {
  const groups = [...Map.groupBy(names, (name) => originOf(services[name] ?? {})).values()];
  const largest = Math.max(...groups.map(({ length }) => length));
  const [nodes, ...others] = groups.filter(({ length }) => length === largest);
  if (nodes !== undefined && others.length === 0) return nodes;
  throw new UsageError(
    `${path}: no single image is used by the most services, so list the nodes: "services: [${names.join(', ')}]".`,
  );
}

/** Equal for services that run the same program. */
function originOf({ image, build }: ComposeService): string {
  if (image !== undefined) return `image ${image}`;
  if (typeof build !== 'object') return `build ${build}`;
  return `build ${JSON.stringify([build.context, build.dockerfile ?? 'Dockerfile', build.target])}`;
}

function objectionTo({ network_mode: mode, deploy, scale }: ComposeService): string | null {
  if (mode !== undefined && mode !== 'bridge') return `it does not have its own network ("network_mode: ${mode}")`;
  const replicas = Math.max(deploy?.replicas ?? 1, scale ?? 1);
  return replicas > 1 ? `it runs ${replicas} times; write one service for each node` : null;
}
