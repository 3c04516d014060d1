import { parseNodeOptions } from '#cluster-node';
import { installedHere, supportedFaults } from '#harness/environments';
import type { Capabilities, Cluster, Environment, RunPlace, System } from '#ports';
import type { SimObserver } from '#simulator';
import { unsimulatedKinds } from './sim-fault-injector.ts';
import { SimRunCluster } from './sim-run-cluster.ts';

const disksElsewhere = 'for real ones use --environment process or docker';

/**
 * Runs the nodes of a system in this process, in virtual time and checked by oracles. The command line of a node configures it, so
 * that simulated nodes accept and refuse the same options as real ones.
 */
export class SimEnvironment implements Environment {
  readonly name = 'sim';
  readonly #observer: SimObserver | null;

  /** `observer` receives every event until the end of the run. */
  constructor(observer: SimObserver | null = null) {
    this.#observer = observer;
  }

  async capabilities(): Promise<Capabilities> {
    return {
      available: true,
      remedies: [],
      ...supportedFaults({
        refuses: {
          ...Object.fromEntries(
            unsimulatedKinds.map((kind) => [kind, 'it has no injector for them; use --environment process or docker']),
          ),
          'starve:files': 'simulated nodes open no files',
          power: `a simulated kill already loses unsynced writes; ${disksElsewhere}`,
          disk: `"ballotproof hunt" injects simulated disk faults; ${disksElsewhere}`,
          own: 'custom faults work only in Docker',
        },
      }),
    };
  }

  async start(system: System, place: RunPlace, signal: AbortSignal): Promise<Cluster> {
    signal.throwIfAborted();
    const [first = ''] = system.nodes;
    const somewhere = { host: '127.0.0.1', port: 1 };
    const { args } = system.command({
      node: first,
      installation: installedHere,
      dataDirectory: place.directory,
      traceFile: place.directory,
      listen: { host: somewhere.host, peerPort: 0, clientPort: 0, adminPort: 0 },
      peers: Object.fromEntries(system.nodes.filter((node) => node !== first).map((node) => [node, somewhere])),
    });
    const options = parseNodeOptions(args.slice(1));
    const cluster = new SimRunCluster(options, place, this.#observer);
    await cluster.ready(60_000, signal);
    return cluster;
  }
}
