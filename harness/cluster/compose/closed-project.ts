/** Decides what closed networks change in a Compose file. Pure. */
import { UsageError } from '#foundation';
import { type ComposeFile, type ComposeService, networksOf } from './compose-file.ts';

/**
 * The file with each service in networks of the project, which the run can close. One that would use a network of this machine joins
 * `default` instead. @throws UsageError for a service in the network of a foreign container
 */
export function closedProject(file: ComposeFile, path: string): ComposeFile {
  const closed = (name: string, service: ComposeService): ComposeService => {
    if (!hasForeignNetwork(service)) return service;
    const { network_mode: mode = '', networks: _none, ...others } = service;
    if (!mode.startsWith('container:')) return others;
    const owner = Object.entries(file.services).find(([, one]) => mode === `container:${one.container_name}`);
    if (owner !== undefined) return { ...others, network_mode: `service:${owner[0]}` };
    throw new UsageError(
      `${path}: the service ${name} could reach other machines through "network_mode: ${mode}"; remove that, or write "reachesOutside: true" in the definition.`,
    );
  };
  return withServices(file, closed);
}

/** Gives each service the name server of one of its networks, unless its `dns` names a service of the project. */
export function withNameServers(file: ComposeFile, byNetwork: ReadonlyMap<string, string>): ComposeFile {
  const inside: readonly unknown[] = Object.values(file.services).flatMap((service) =>
    Object.values(networksOf(service)).flatMap((network) => network?.ipv4_address ?? []),
  );
  return withServices(file, (_name, service) => {
    const [server] = Object.keys(networksOf(service)).flatMap((key) => byNetwork.get(key) ?? []);
    const own = [service['dns']].flat().filter((address) => inside.includes(address));
    return server === undefined ? service : { ...service, dns: own.length > 0 ? own : [server] };
  });
}

/** For an empty list of networks, Compose creates one of its own. */
function hasForeignNetwork(service: ComposeService): boolean {
  return Object.keys(networksOf(service)).length === 0 && !/^(?:none$|service:)/.test(service.network_mode ?? '');
}

function withServices(
  file: ComposeFile,
  change: (name: string, service: ComposeService) => ComposeService,
): ComposeFile {
  const services = Object.entries(file.services).map(([name, service]) => [name, change(name, service)]);
  return { ...file, services: Object.fromEntries(services) };
}
