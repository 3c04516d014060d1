/** The services of a Compose file as containers of a simulation. Compose only reads the file and builds its images. */

import { isAbsolute, resolve } from 'node:path';
import { fileHash, isObject, UsageError } from '#foundation';
import type { System } from '#interfaces';
import { gatewayAddress, hostAddress } from '#simulator';
import { basesKey, buildOf, ownImage } from '../compose/built-images.ts';
import { buildImage } from '../compose/compose-build.ts';
import { type ComposeService, instancesOf, networksOf } from '../compose/compose-file.ts';
import { warnOfIgnored } from '../compose/ignored-keys.ts';
import { listedMappings } from '../compose/ports.ts';
import { projectAddresses } from '../compose/project-addresses.ts';
import { type ProjectSource, readProject, type UserProject } from '../compose/read-project.ts';
import { serviceVariants } from '../compose/service-variants.ts';
import { withoutSideServices } from '../compose/side-services.ts';
import { imageId } from '../docker/build-image.ts';
import { dockerfileAt } from '../docker/builds/build-sources.ts';
import { contextDigest } from '../images/context-digest.ts';
import { type ExportRequest, exportedImage, madeImage } from '../images/exported-image.ts';
import type { UnpackedImage } from '../images/image-cache.ts';
import { ignoredKeys, objectionTo } from './compose-keys.ts';
import { ProjectMounts } from './compose-mounts.ts';
import {
  memoryLimit,
  neededServices,
  optionalServices,
  restartRule,
  serviceSettings,
  startHooks,
  stopGraceMs,
  sysctlsOf,
} from './compose-settings.ts';
import { ignoredSettings } from './ignored-settings.ts';
import { withNestedFolders } from './nested-folders.ts';
import type { Prepared, PrepareRequest } from './prepare-services.ts';
import { nameFiles, type Service, type ServiceImage, upgradeName } from './service.ts';
import { simulationObjection } from './simulation-objection.ts';

type Host = Pick<Service, 'name' | 'hostname' | 'address' | 'subnet' | 'aliases'>;

/** @throws UsageError */
export async function composeServices(
  system: System,
  source: ProjectSource,
  request: PrepareRequest,
): Promise<Prepared> {
  const { nodes, secrets = {}, container } = system;
  const whole = await readProject(source, secrets, container?.variables?.first);
  // Any service of a set-up may hold its test commands.
  const tested =
    system.needsAllServices === true
      ? Object.keys(whole.file.services)
      : [...(system.look?.services ?? nodes), ...(source.jobs ?? [])];
  const project = withoutSideServices(
    whole,
    { tested, objectionTo: (name) => simulationObjection(whole, name) },
    request.announce,
  );
  const { file, path } = project;
  const others = Object.keys(file.services).filter(
    (name) => !nodes.includes(name) && instancesOf(file.services[name] ?? {}) > 0,
  );
  const all = [...nodes, ...others.toSorted()].map((name) => [name, file.services[name] ?? {}] as const);
  // A set-up runs only in the simulator.
  const otherwise = system.services === undefined ? ', or use --environment docker.' : '.';
  for (const [name, service] of all) {
    const objection = name in file.services ? objectionTo(name, service) : 'it is no longer in the file. Add it again';
    if (objection !== null)
      throw new UsageError(`${path}: the service ${name} cannot be simulated: ${objection}${otherwise}`);
  }
  const keys = all
    .toSorted(([one], [other]) => one.localeCompare(other, 'en', { numeric: true }))
    .flatMap(([owner, service]) => ignoredKeys(service).map((key) => ({ owner, key })));
  warnOfIgnored(project, { who: 'the simulator', keys }, request.announce);
  const hosts = hostsOf(project, all);
  const mounts = new ProjectMounts(project, {
    nodes,
    dataOf: (node) => container?.data?.(node) ?? [],
    hasDiskFaults: request.hasDiskFaults,
  });
  const [services, roots]: [Service[], Record<string, string>] = [[], {}];
  for (const [index, [name, service]] of all.entries()) {
    const { root, ...image } = await imageOf(service, project, {
      ...request,
      system: name,
      pinned: request.pinned[name],
      secrets,
    });
    const host = hosts[index] as Host;
    roots[image.id] = root;
    const possible = nodes.includes(name) ? (container?.variables?.possible(name) ?? []) : [];
    const changed: { upgrade?: ServiceImage; variants?: Record<string, ServiceImage> } = {};
    for (const variant of await serviceVariants(source, { node: name, all: possible, secrets })) {
      const exporting = { ...request, system: name, pinned: request.pinned[upgradeName(name)], secrets };
      const { root: ownRoot, ...own } = variant.hasOtherImage
        ? await imageOf(variant.service, variant.project, exporting)
        : { root, ...image };
      roots[own.id] = ownRoot;
      if (variant.hasOtherImage) changed.upgrade = own;
      (changed.variants ??= {})[variant.key] = { ...own, settings: serviceSettings(variant.service, own.settings) };
    }
    services.push({
      ...host,
      ...changed,
      image: { ...image, settings: serviceSettings(service, image.settings) },
      ...(request.hasNewContainers === true
        ? mounts.withRenewal(name, image.settings.volumes)
        : { mounts: mounts.of(name, image.settings.volumes) }),
      files: { ...nameFiles(host, hosts, givenNames(service, hosts)), ...mounts.textsOf(name) },
      modes: mounts.modesOf(name),
      needs: neededServices(
        service,
        hosts.map((other) => other.name),
      ),
      optional: optionalServices(service),
      restart: restartRule(service),
      memoryBytes: memoryLimit(service),
      sysctls: sysctlsOf(service),
      keepsInput: service['stdin_open'] === true || service['tty'] === true,
      hasInit: service['init'] === true,
      losesNames: true,
      stopGraceMs: stopGraceMs(service),
      hooks: startHooks(service),
      published: Object.fromEntries(listedMappings(service).map((mapping) => mapping.split(':').map(Number))),
    });
  }
  const ignored = services.flatMap(({ name, image }) => ignoredSettings(file, name, image.settings.health.test ?? []));
  return {
    services: withNestedFolders(services, mounts.sources),
    ignored,
    sources: { ...roots, ...mounts.sources },
  };
}

/** All services share one network, in which each has one address. */
function hostsOf({ file, path }: UserProject, all: readonly (readonly [string, ComposeService])[]): readonly Host[] {
  const inSubnets = Object.entries(file.networks ?? {}).flatMap(([key, network]) => {
    const subnet = network?.ipam?.config?.find((range) => range.subnet?.includes('.'))?.subnet;
    return subnet === undefined ? [] : [projectAddresses(file, { key, pool: { subnet }, path })];
  });
  const fixed = Object.fromEntries(
    all.flatMap(([name, service]) => {
      const given = Object.values(networksOf(service)).map((network) => network?.ipv4_address);
      const address = [...given, ...inSubnets.map((network) => network.fixed[name])].find((one) => one !== undefined);
      return address === undefined ? [] : [[name, { address, ownLoopback: true }]];
    }),
  );
  // The name of the project is that of its folder. So only a file that uses it depends on it.
  const words = new Set(JSON.stringify(all).match(/[\w.-]+/g));
  return all.map(([name, service], index) => {
    const { container_name: container, hostname = name, domainname: domain } = service;
    const networks = Object.entries(networksOf(service));
    const numbered = [`${file.name}-${name}-1`, `${file.name}_${name}_1`];
    const inNetworks = networks.flatMap(([key]) =>
      [name, container, ...numbered].map((host) => `${host}.${file.networks?.[key]?.name ?? `${file.name}_${key}`}`),
    );
    const aliases = [
      ...(container === undefined ? [] : [container]),
      ...(typeof domain === 'string' ? [`${String(hostname)}.${domain}`] : []),
      ...networks.flatMap(([, network]) => network?.aliases ?? []),
      ...[...numbered, ...inNetworks].filter((alias) => words.has(alias)),
    ];
    const subnet = inSubnets.find((network) => name in network.fixed)?.pool.subnet;
    const address = hostAddress(name, index, fixed);
    return { name, hostname: String(hostname), address, ...(subnet !== undefined && { subnet }), aliases };
  });
}

/** The lines of /etc/hosts for `links` and `extra_hosts`. The latter have a tab, with which they outlast the stop of a service. */
function givenNames(
  { links = [], extra_hosts: extra = [] }: ComposeService,
  hosts: readonly Host[],
): readonly string[] {
  const linked = (links as readonly string[]).flatMap((link) => {
    const [name, alias] = link.split(':');
    const address = hosts.find((host) => host.name === name)?.address;
    return alias === undefined || address === undefined ? [] : `${address} ${alias}`;
  });
  const given = Array.isArray(extra)
    ? extra.map((line) => String(line).split(/[:=](.*)/))
    : Object.entries(extra as object);
  const fixed = given.flatMap(([alias, address]) =>
    address === 'host-gateway'
      ? `${gatewayAddress}\t${alias}`
      : [address].flat().flatMap((one) => (typeof one === 'string' ? `${one.replaceAll(/[[\]]/g, '')}\t${alias}` : [])),
  );
  return [...linked, ...fixed];
}

async function imageOf(
  service: ComposeService,
  project: UserProject,
  request: ExportRequest & Pick<Required<System>, 'secrets'>,
): Promise<UnpackedImage> {
  const build = buildOf(service, project.file);
  if (build === undefined) return exportedImage({ name: service.image ?? '' }, request);
  return madeImage(
    {
      source: await sourceOf(build, request.store),
      place: ownImage(build),
      make: async ({ docker, variables }) => {
        request.announce(`building the image of ${request.system} ...`);
        await buildImage(build, project, { ...request, docker, variables });
        return { id: (await imageId(docker, ownImage(build))) ?? '', [Symbol.asyncDispose]: async () => undefined };
      },
    },
    request,
  );
}

/** The inputs of a build and of those that it rests on, without the paths of this machine. */
async function sourceOf(build: NonNullable<ComposeService['build']>, store: string): Promise<string> {
  const {
    context = '.',
    dockerfile = 'Dockerfile',
    additional_contexts: named,
    [basesKey]: bases,
    ...options
  }: Exclude<typeof build, string> = typeof build === 'string' ? { context: build } : build;
  const { path } = dockerfileAt(resolve(context, dockerfile));
  const files = isAbsolute(context)
    ? [await contextDigest(context, { store, dockerfile: path }), await fileHash(path).catch(() => null)]
    : [context, dockerfile];
  const further: unknown[] = [];
  for (const [name, place] of Object.entries(isObject(named) ? named : {})) {
    const base = isObject(bases) ? (bases[name] as typeof build | undefined) : undefined;
    if (base !== undefined) further.push([name, await sourceOf(base, store)]);
    else further.push([name, isAbsolute(String(place)) ? await contextDigest(String(place), { store }) : place]);
  }
  return JSON.stringify([files, options, ...further]);
}
