import { invariant, UsageError } from '#foundation';
import type { Capabilities, Cluster, Environment, RunContext, System } from '#interfaces';
import { ask, nodePlaces, type UnknownFunction } from '#simulator';
import { missingForTracer, missingPageSize } from '#simulator/tracer/availability';
import { withAssertionVariables } from '../assertion-files.ts';
import { startCluster } from '../cluster.ts';
import { awaitJob } from '../compose/await-job.ts';
import { recordVersions } from '../docker/record-images.ts';
import type { AssertionFolders, ClusterResources } from '../drivers.ts';
import { linkDelays } from '../injectors/links/link-delays.ts';
import { noFaults, supportedFaults } from '../injectors/supported-faults.ts';
import { composeUp, settle } from './compose-up.ts';
import type { ControllerEvents } from './controller-events.ts';
import { HealthChecks } from './health-checks.ts';
import { ImageDriver } from './image-driver.ts';
import { namespaces } from './namespaces.ts';
import { ProgramDriver, type SupervisedPorts } from './program-driver.ts';
import type { PreparedServices, Service } from './service.ts';
import { simulatedAttempts } from './simulated-attempts.ts';
import { SupervisedContainer } from './supervised-container.ts';
import {
  supervisedBadLinks,
  supervisedGate,
  supervisedInterferences,
  supervisedLinks,
  supervisedTraps,
} from './supervised-faults.ts';
import { supervisedNetworks } from './supervised-networks.ts';

/** `clients`: the services that are clients of the nodes. */
type Members = Pick<ClusterResources, 'drivers' | 'startsFirstAlone' | 'networks' | 'sideServices'> &
  Readonly<{ clients?: readonly string[] }>;

/** Node n1 has port 20100, and its named ports follow. Adding 10000, as Redis Cluster does, gives no other node's port. */
const portsFrom = 20_000;
const portsPerNode = 100;

/** Why programs cannot be simulated on this machine, with the remedy; null: they can. */
export function missingSupervision(): string | null {
  const found = missingForTracer() ?? missingPageSize() ?? namespaces();
  return typeof found === 'string' ? found : 'missing' in found ? found.missing : null;
}

/** The environment `sim` of a definition: its own programs or images in virtual time. Only a controller that is supervised itself can start them. */
export class SupervisedEnvironment implements Environment {
  readonly name = 'sim';
  readonly #events: ControllerEvents | null;

  /** `events` null: this process is not supervised. */
  constructor(events: ControllerEvents | null = null) {
    this.#events = events;
  }

  async capabilities(): Promise<Capabilities> {
    const missing = missingSupervision();
    if (missing !== null) return { available: false, remedies: [`${missing}.`], ...noFaults };
    return {
      available: true,
      remedies: [],
      ...supportedFaults({}),
    };
  }

  async start(system: System, place: RunContext, signal: AbortSignal): Promise<Cluster> {
    const events = this.#events;
    const { process: setup, nodes, readyTimeoutMs = 20_000 } = system;
    if (events === null)
      throw new UsageError(`this command cannot simulate ${system.name}; use --environment process or docker.`);
    const ports = new Map(setup && nodes.map((node, index) => [node, portsOf(index, setup.portNames ?? [])]));
    const numberOf = (node: string, name: string): number => {
      const { port, named } = ports.get(node) as SupervisedPorts;
      return named[name] ?? port;
    };
    const delays = linkDelays(nodes, place);
    const started: SupervisedContainer[] = [];
    const create = async (_: AbortSignal, assertions: AssertionFolders): Promise<ClusterResources> => {
      const all = [...ports].map(([node, { port, named }]) => [node, [port, ...Object.values(named)]] as const);
      ask(
        'begin',
        Object.fromEntries(all),
        nodes.map((from) => nodes.map((to) => (from === to ? 0 : delays({ from, to })))),
      );
      const router = setup?.router?.({
        directory: place.directory,
        isVirtual: true,
        ...(ask('isCapturing') && { capture: (message) => ask('captureMessage', message) }),
      });
      const { clients = [], ...members }: Members =
        setup === undefined
          ? await imageNodes(system, { events, readyTimeoutMs, assertions, started }, signal)
          : {
              networks: supervisedNetworks(),
              drivers: nodes.map(
                (node) => new ProgramDriver({ node, setup, ports, events, upgrade: system.upgrade, router }),
              ),
            };
      ask('beginHistory'); // the cluster starts its clock next
      return {
        ...members,
        links: router ?? supervisedLinks(clients, numberOf),
        router,
        listeners: events.listeners,
        interferences: supervisedInterferences,
        gate: router?.gate ?? supervisedGate,
        calls: (nowMs) => ask('requestTimes', nowMs),
        traps: supervisedTraps(events),
        ...supervisedBadLinks(),
      };
    };
    // The end of the supervisor removes everything.
    const remove = async (): Promise<void> => undefined;
    const driver = {
      create,
      remove,
      blockedAttempts: () => simulatedAttempts(started, setup === undefined ? [] : system.nodes, system),
    };
    const { directory: runDirectory, intervalMs, firstStartFaults } = place;
    const cluster = await startCluster(
      { driver, system, runDirectory, readyTimeoutMs, isSimulated: true, intervalMs, firstStartFaults },
      signal,
    );
    const unknown = ask('beginServing');
    if (unknown === null) return cluster;
    await cluster[Symbol.asyncDispose]();
    throw new UsageError(unknownFunctionText(system.name, unknown));
  }
}

function unknownFunctionText(system: string, { name, kind, similar }: UnknownFunction): string {
  const advice = {
    native: 'If the compiler has inlined it, name its caller.',
    jvm: 'Name the class that declares the method. Methods of the JDK and of well-known libraries do not count.',
    none: 'Only programs in Go, those in C, C++ or Rust with symbols, and those on a HotSpot JVM have functions; use --when log-line=TEXT.',
  }[kind];
  const question = similar.length === 0 ? '' : `Did you mean ${similar.join(', ')}? `;
  return `--when: ${system} has no function "${name}". ${question}${advice}`;
}

/** The services of a Compose file start here, as in Docker. @throws UsageError */
async function imageNodes(
  system: System,
  {
    events,
    readyTimeoutMs,
    assertions,
    started,
  }: Readonly<{
    events: ControllerEvents;
    readyTimeoutMs: number;
    assertions: AssertionFolders;
    started: SupervisedContainer[];
  }>,
  signal: AbortSignal,
): Promise<Members> {
  const { container: setup, nodes, services: hooks } = system;
  invariant(setup !== undefined, 'the plan has checked that the system has a program or an image');
  const { services } = ask('prepared') as PreparedServices;
  const variablesOf = ({ name }: Service): Readonly<Record<string, string>> =>
    hooks?.prepare(nodePlaces(name).directory) ??
    (nodes.includes(name) ? {} : withAssertionVariables(assertions.folderOf(name)));
  const containers = services.map(
    (service) => new SupervisedContainer(withVariables(service, variablesOf(service)), events),
  );
  if (hooks === undefined) started.push(...containers); // a set-up has no definition that could open its network
  const drivers = containers
    .slice(0, nodes.length)
    .map((container) => new ImageDriver({ container, system, setup, events }));
  const networks = supervisedNetworks(containers);
  await recordVersions(drivers, setup);
  if ('compose' in setup.image) {
    using checks = new HealthChecks(containers);
    await composeUp(containers, checks, signal);
    const named = (names: readonly string[] = []) => containers.filter(({ name }) => names.includes(name));
    for (const job of named(setup.image.jobs))
      await awaitJob({ name: job.name, end: async () => job.end, logTail: () => job.logTail() }, signal);
    if (system.look !== undefined) await system.look.watch(named(system.look.services), signal);
    if (hooks !== undefined) return { drivers, networks, clients: await hooks.settle(containers, signal) };
    await Promise.all(drivers.map((driver) => settle(driver, { system, all: drivers, readyTimeoutMs }, signal)));
  }
  const sideServices = containers.slice(nodes.length);
  return {
    drivers,
    networks,
    startsFirstAlone: setup.startsFirstAlone,
    ...(sideServices.length > 0 && { sideServices }),
  };
}

function withVariables(service: Service, variables: Readonly<Record<string, string>>): Service {
  const { settings } = service.image;
  const image = { ...service.image, settings: { ...settings, variables: { ...settings.variables, ...variables } } };
  return { ...service, image };
}

function portsOf(index: number, names: readonly string[]): SupervisedPorts {
  const port = portsFrom + portsPerNode * (index + 1);
  return { port, named: Object.fromEntries(names.map((name, at) => [name, port + 1 + at])) };
}
