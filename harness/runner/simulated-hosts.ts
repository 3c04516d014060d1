import { dirname } from 'node:path';
import type { System } from '#interfaces';
import type { SimulationRequest } from '#simulator';
import type { Service } from '../environments/simulated/service.ts';
import { type RunFiles, readJson, runFiles, writeJson } from '../run/run-store.ts';

type HostParts = Pick<SimulationRequest, 'nodes' | 'networks' | 'sources' | 'prepared' | 'memoryBytes'>;

/**
 * The hosts of a simulation. For nodes that run images it exports those, and records their ids in the run. `repeats`: the directory of the
 * run that this one repeats, whose images come first.
 * @throws UsageError
 */
export async function simulatedHosts(
  system: System,
  {
    files,
    repeats,
    hasDiskFaults,
    signal,
  }: Readonly<{ files: RunFiles; hasDiskFaults: boolean; repeats: string | undefined; signal: AbortSignal }>,
): Promise<HostParts> {
  const limitsOf = (hosts: readonly Pick<Service, 'name' | 'memoryBytes'>[]): Record<string, number> =>
    Object.fromEntries(
      hosts.flatMap(({ name, memoryBytes }) => {
        const bytes = system.memoryBytes ?? memoryBytes;
        return bytes === undefined ? [] : [[name, bytes]];
      }),
    );
  if (system.process !== undefined) {
    const memoryBytes = limitsOf(system.nodes.map((name) => ({ name })));
    return { nodes: system.nodes, memoryBytes, sources: {}, prepared: null };
  }
  const { prepareServices, upgradeName } = await import('../environments/simulated/prepare-services.ts'); // it loads the engine's client
  const stored = repeats === undefined ? undefined : readJson(runFiles(repeats).images);
  const { sources, ...prepared } = await prepareServices(system, {
    store: dirname(dirname(files.directory)),
    pinned: (stored ?? {}) as Readonly<Record<string, string>>,
    announce: (line) => void process.stderr.write(`${line}\n`),
    hasDiskFaults,
    signal,
  });
  const { services, upgrade } = prepared;
  const ids = Object.fromEntries(services.map(({ name, image }) => [name, image.id]));
  writeJson(files.images, { ...ids, ...(upgrade !== null && { [upgradeName]: upgrade.id }) });
  return {
    nodes: services.map(({ name }) => name),
    networks: Object.fromEntries(
      services.map(({ name, address, published }) => [name, { address, ownLoopback: true, published }]),
    ),
    memoryBytes: limitsOf(services),
    sources,
    prepared,
  };
}
