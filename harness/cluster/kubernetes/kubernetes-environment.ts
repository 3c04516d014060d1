import { mkdir } from 'node:fs/promises';
import { resolve } from 'node:path';
import { invariant, NoRoute, UsageError } from '#foundation';
import { podVariable } from '#harness/plan';
import type { Capabilities, Cluster, Environment, RunContext, System } from '#interfaces';
import { startCluster } from '../cluster.ts';
import { needsRelay } from '../docker/relay/relayed-links.ts';
import { missingClockPatch } from '../injectors/clock/patched-clocks.ts';
import { supportedFaults, unsupervised } from '../injectors/supported-faults.ts';
import type { PodApi } from './pod-api.ts';
import { PodCluster } from './pod-cluster.ts';
import { tunnelCapabilities } from './pod-tunnels.ts';
import { remotePodApi } from './remote-pod-api.ts';

const usualReadyTimeoutMs = 20_000;

/** Only a controller in a pod reaches the nodes of `system`. The command starts again there. */
export class OutsideOfCluster extends NoRoute {
  readonly system: System;

  constructor(system: System) {
    super('the clients of a run on Kubernetes have to be in a pod', 'Use the command "ballotproof"');
    this.system = system;
  }
}

/** Runs nodes in pods. */
export class KubernetesEnvironment implements Environment {
  readonly name = 'kubernetes';
  /** Null: this process is outside of the cluster. */
  readonly #api: PodApi | null;

  constructor(api: PodApi | null = process.env[podVariable] === undefined ? null : remotePodApi) {
    this.#api = api;
  }

  /** Outside of the cluster: the faults that work if the namespace permits them. */
  async capabilities({ hidesClocks = false }: Pick<System, 'hidesClocks'> = {}): Promise<Capabilities> {
    const refused = (await this.#api?.refusedCapabilities(['SYS_PTRACE', ...tunnelCapabilities])) ?? {};
    const noLibrary = 'the built-in node in a pod cannot get another clock: use --environment docker';
    const lacks = {
      clock: hidesClocks ? (missingClockPatch() ?? refused['SYS_PTRACE'] ?? null) : noLibrary,
      // The links of the built-in node pass through proxies.
      'bad-links': hidesClocks ? (refused['NET_ADMIN'] ?? refused['MKNOD'] ?? null) : null,
      disks: 'they need loop devices, which only a privileged pod has: use --environment docker or sim',
      calls: 'system calls are not traced in pods: use --environment docker or sim',
      supervision: unsupervised,
      'new-container': 'they need a Compose file: use --environment docker or sim',
    };
    const refuses = {
      partition: refused['NET_ADMIN'] ?? null,
      'starve:files': 'the limits of a process in a pod cannot be changed: use --environment docker or sim',
    };
    return { available: true, remedies: [], ...supportedFaults({ lacks, refuses }) };
  }

  async reach(system: System): Promise<void> {
    refuseNodes(system);
    if (this.#api === null) throw new OutsideOfCluster(system);
  }

  /** @throws NodeLost too */
  async start(system: System, place: RunContext, signal: AbortSignal): Promise<Cluster> {
    const api = this.#api;
    refuseNodes(system);
    if (api === null) throw new OutsideOfCluster(system);
    const { container: setup, readyTimeoutMs = usualReadyTimeoutMs } = system;
    invariant(setup !== undefined, 'the plan has checked that the system runs in containers');
    const [noTunnels] = Object.values(
      needsRelay(system, place) ? await api.refusedCapabilities(tunnelCapabilities) : {},
    );
    if (noTunnels !== undefined) throw new UsageError(`the links between pods cannot be delayed: ${noTunnels}.`);
    const directory = resolve(place.directory);
    await mkdir(directory, { recursive: true });
    const driver = new PodCluster({ api, system, setup, place: { ...place, directory } });
    const parts = { driver, system, runDirectory: directory, readyTimeoutMs };
    return startCluster(parts, AbortSignal.any([signal, driver.lost])).catch((error: unknown) => {
      driver.lost.throwIfAborted();
      throw error;
    });
  }
}

/** @throws UsageError if somebody else defines the nodes, or if their names are none for pods */
function refuseNodes({ name, nodes, container }: System): void {
  invariant(container !== undefined, 'the plan has checked that the system runs in containers');
  const { image } = container;
  if ('compose' in image || 'containers' in image)
    throw new UsageError(
      `${name}: the nodes of "${'compose' in image ? 'compose' : 'containers'}" cannot run in pods. Give the definition an "image" or a "dockerfile", or use --environment docker.`,
    );
  const odd = nodes.find((node) => !/^[a-z\d-]{0,31}[a-z\d]$/.test(node));
  if (odd !== undefined)
    throw new UsageError(
      `${name}: a pod cannot be called ${odd}. Use up to 32 lowercase letters, digits and inner dashes in the name.`,
    );
}
