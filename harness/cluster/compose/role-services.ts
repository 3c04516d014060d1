import type { ExternalNodes } from '#interfaces';
import { clientsSender } from '#nemesis';
import { type ComposeService, instancesOf, networksOf } from './compose-file.ts';
import type { UserProject } from './read-project.ts';

type Project = Pick<UserProject, 'file'>;
type Replicas = ReadonlyMap<string, readonly string[]>;

/**
 * The file in which each replica of a role is a service of its own, such as `api1`, so that it can be a node. The name of the service still
 * leads to all of them. `replicas` has their names, by service. A service with a reserved name gets a number too.
 */
export function roleServices(
  { file }: Project,
  { services: chosen = [], ofRoles }: Pick<ExternalNodes, 'services' | 'ofRoles'>,
): Pick<UserProject, 'file' | 'replicas'> {
  if (ofRoles === undefined) return { file };
  const replicas = new Map<string, readonly string[]>();
  for (const [name, service] of Object.entries(file.services)) {
    const length = instancesOf(service);
    // Many records have the names of nodes as their keys, and each object has a `constructor`.
    const isReserved = name === clientsSender || name in {};
    if (isReserved ? length > 0 : length > 1 && chosen.includes(name))
      replicas.set(name, replicaNames(name, length, [Object.keys(file.services), ...replicas.values()].flat()));
  }
  const services = Object.entries(file.services).flatMap(([name, given]) => {
    const service = withReplicasOfOthers(ofRoles.restarting.includes(name) ? restarting(given) : given, replicas);
    const hostsOf = (number: number): readonly string[] => [
      name,
      `${file.name}-${name}-${number}`,
      `${file.name}_${name}_${number}`,
    ];
    return (
      replicas.get(name)?.map((node, index) => [node, replica(service, hostsOf(index + 1))] as const) ?? [
        [name, service] as const,
      ]
    );
  });
  return { file: { ...file, services: Object.fromEntries(services) }, replicas };
}

function replicaNames(service: string, length: number, taken: readonly string[]): readonly string[] {
  for (let start = /\d$/.test(service) ? `${service}-` : service; ; start += start.endsWith('-') ? 'r' : '-') {
    const names = Array.from({ length }, (_, index) => `${start}${index + 1}`);
    if (!names.some((name) => taken.includes(name))) return names;
  }
}

/** The policy covers only the start of the project. After that the harness restarts the node. */
function restarting({ deploy, ...service }: ComposeService): ComposeService {
  const { restart_policy: _, ...rest } = deploy ?? {};
  return { ...service, ...(Object.keys(rest).length > 0 && { deploy: rest }), restart: 'always' };
}

function replica(given: ComposeService, hosts: readonly string[]): ComposeService {
  const { scale: _, deploy, ...service } = given;
  const networks = Object.entries(networksOf(service)).map(
    ([key, network]) => [key, { ...network, aliases: [...(network?.aliases ?? []), ...hosts] }] as const,
  );
  return {
    ...service,
    ...(deploy !== undefined && { deploy: { ...deploy, replicas: 1 } }),
    ...(networks.length > 0 && { networks: Object.fromEntries(networks) }),
  };
}

function withReplicasOfOthers(service: ComposeService, replicas: Replicas): ComposeService {
  const { depends_on: needed, links } = service;
  const needs = Object.entries(needed ?? {}).flatMap(([name, how]) =>
    (replicas.get(name) ?? [name]).map((one) => [one, how] as const),
  );
  const linked = (link: string): readonly string[] => {
    const [name = '', alias = name] = link.split(':');
    return replicas.get(name)?.map((one) => `${one}:${alias}`) ?? [link];
  };
  return {
    ...service,
    ...(needed !== undefined && { depends_on: Object.fromEntries(needs) }),
    ...(Array.isArray(links) && { links: links.map(String).flatMap(linked) }),
  };
}
