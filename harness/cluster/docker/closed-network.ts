/**
 * A closed network is an ordinary bridge, because current engines give an internal one no default route, by which programs find their own
 * address. That route leads to the usual gateway, where nobody answers. This machine has another address there, for the clients, and a guard.
 */
import type Docker from 'dockerode';
import type { Secrets } from '#foundation';
import { blockedAttempts, type SeenAttempt } from '../blocked-attempts.ts';
import { hostNames } from '../compose/host-names.ts';
import { containerFile } from './container-file.ts';
import { ownContainer } from './controller/own-container.ts';
import { clusterLabel } from './labels.ts';
import { heardInNetworks } from './name-server.ts';
import { overlaps } from './subnet.ts';

/** `container` owns the network of the service. `dialled`: as `FilterAgent.unanswered`. */
export type ClosedService = Readonly<{
  service: string;
  container: string;
  log(): Promise<string>;
  dialled(): Promise<readonly string[]>;
}>;

/** The engine takes the default route from the reserved address with this name. */
export const defaultRoute = 'DefaultGatewayIPv4';

export function networksOfCluster(docker: Docker, name: string): Promise<readonly Docker.NetworkInspectInfo[]> {
  return docker.listNetworks({ filters: { label: [`${clusterLabel}=${name}`] } });
}

/** What the services in the closed networks of the cluster `name` have tried to reach. Its containers have to exist. */
export async function attemptsInCluster(
  services: readonly ClosedService[],
  { docker, name, secrets }: Readonly<{ docker: Docker; name: string; secrets: Secrets | undefined }>,
): Promise<readonly SeenAttempt[]> {
  if (services.length === 0) return [];
  const [{ asked, sought }, networks, controller, seen] = await Promise.all([
    heardInNetworks(docker, name),
    networksOfCluster(docker, name),
    ownContainer(docker),
    Promise.all(
      services.map(async (one) => ({
        service: one.service,
        inspected: await docker.getContainer(one.container).inspect(),
        log: await one.log(),
        dialled: await one.dialled(),
      })),
    ),
  ]);
  const all = seen.map(({ inspected }) => inspected);
  const pools = networks.flatMap(({ IPAM }): readonly Pool[] => IPAM?.Config ?? []);
  const gateways = pools.flatMap((pool) => pool.AuxiliaryAddresses?.[defaultRoute] ?? []);
  const traces = await Promise.all(
    seen.map(async ({ inspected, ...one }) => {
      // A container that has ended has only the address of its next start.
      const own = Object.values<Endpoint>(inspected.NetworkSettings.Networks).map(
        ({ IPAddress, IPAMConfig }) => IPAddress || IPAMConfig?.IPv4Address,
      );
      const hasFailed = inspected.State.ExitCode !== 0;
      const questions = asked.filter(({ sender }) => own.includes(sender));
      const lookups = questions.map((question) => question.name);
      const firstAgoMs = new Map(
        questions.toReversed().map((question) => [question.name, () => Date.now() - question.unixMs]),
      );
      const firstDomains = lookups.length === 0 ? [] : await firstDomainsOf(docker.getContainer(inspected.Id));
      return {
        ...one,
        hasSentOut: sought.some(({ sender, address }) => own.includes(sender) && gateways.includes(address)),
        hasFailed,
        lookups,
        firstAgoMs,
        firstDomains,
      };
    }),
  );
  const hasAddress = (address: string): boolean =>
    pools.some(
      (pool) => overlaps(pool.Subnet ?? '', `${address}/32`) && pool.AuxiliaryAddresses?.[defaultRoute] !== address,
    );
  const joined = Object.values<Endpoint>(controller?.NetworkSettings.Networks ?? {}).map(({ IPAddress }) => IPAddress);
  const guarded = [...pools.flatMap(({ Gateway }) => Gateway ?? []), ...joined];
  return blockedAttempts(traces, { names: all.flatMap((one) => hostNames(one, all)), hasAddress, guarded }, secrets);
}

/** As in `ServiceTraces`. The engine writes `ndots:0` unless the user or the machine has another value. */
async function firstDomainsOf(container: Docker.Container): Promise<readonly string[]> {
  const settings = await containerFile(container, '/etc/resolv.conf').then(String, () => '');
  const isBareFirst = /^options\b.*\bndots:0\b/m.test(settings);
  return isBareFirst ? [] : (/^search\s+(.*)/m.exec(settings)?.[1]?.match(/\S*[^\s.]/g) ?? []);
}

type Pool = Readonly<{
  Subnet?: string | undefined;
  Gateway?: string | undefined;
  AuxiliaryAddresses?: Partial<Record<string, string>> | undefined;
}>;
type Endpoint = Readonly<{ IPAddress: string; IPAMConfig?: Readonly<{ IPv4Address?: string }> | null }>;
