import { fileTextOrNull } from '#foundation';
import { type FoundNode, listedMappings, namedServices, stackService, type UserProject } from '#harness/cluster';
import type { YamlDefinition } from '../schema/key-types.ts';
import { type HealthRequest, healthRequest } from './health-request.ts';
import { passedPaths } from './passed-paths.ts';
import { writtenPath } from './written-path.ts';

/** What the files say about a container of a role. It has no secret. */
export type DeclaredService = Readonly<{
  /** It differs from `service` for a replica. */
  name: string;
  service: string;
  role: string;
  /** The same number for the same image. */
  image: number;
  /** Its place in the Compose files. */
  order: number;
  isBuilt: boolean;
  hasVolumes: boolean;
  restartsAlways: boolean;
  /** The containers that its settings name. */
  names: readonly string[];
  /** Ports inside the container. `listed` begins with the published ones. */
  published: readonly number[];
  listed: readonly number[];
  /** As `host:container`. */
  mappings: readonly string[];
  health: HealthRequest | null;
  /** The paths that are worth a request, the most trusted first. */
  paths: readonly string[];
}>;

/** Many images have such a path without a health check that names it. */
const usualPaths = ['/health', '/healthz', '/healthcheck', '/api/health'];
const pathsMax = 12;

export function declaredServices(
  { file, paths }: Pick<UserProject, 'file' | 'paths'>,
  found: readonly FoundNode[],
  { roles = {} }: YamlDefinition,
  secrets: readonly string[],
): readonly DeclaredService[] {
  // Compose prints the services in the order of the alphabet.
  const text = paths.map((one) => fileTextOrNull(one)?.replace(/^.*?^services:/ms, '') ?? '').join('\n');
  const indent = /^ +(?=[\w"'])/m.exec(text)?.[0] ?? '';
  const inOrder = Array.from(text.matchAll(new RegExp(`^${indent}["']?([\\w.-]+)["']?:`, 'gm')), ([, name]) => name);
  const all = found.map((node) => {
    const own = stackService(node.node, file);
    const health = healthRequest(own);
    return { ...node, own, health: health && { ...health, path: writtenPath(health.path, secrets) } };
  });
  const checked = all.flatMap(({ health }) => health?.path ?? []);
  return all.map(({ node, service, origin, hasVolumes, own, health }) => {
    const [role = service, keys] =
      Object.entries(roles).find(([name, { services = [name] }]) => services.includes(service)) ?? [];
    const passed = passedPaths(own).flatMap((prefix) =>
      [...checked, '/'].map((end) => writtenPath(`${prefix.replace(/\/$/, '')}${end}`, secrets)),
    );
    return {
      name: node,
      service,
      role,
      image: all.findIndex((other) => other.origin === origin),
      order: inOrder.includes(service) ? inOrder.indexOf(service) : inOrder.length,
      isBuilt: own.isBuilt,
      hasVolumes,
      restartsAlways: keys?.restart === 'always',
      names: namedServices(node, file),
      published: own.published,
      listed: own.ports,
      mappings: listedMappings(own.given),
      health,
      paths: [...new Set([health?.path ?? '/', '/', ...checked, ...passed, ...usualPaths])].slice(0, pathsMax),
    };
  });
}
