import type { System } from '#interfaces';
import { ask, gatewayAddress } from '#simulator';
import { blockedAttempts, type SeenAttempt, type ServiceTraces } from '../blocked-attempts.ts';
import type { SupervisedContainer } from './supervised-container.ts';

/** A simulation has no other machines. The lookups of a node and the end of a container's log show that it has looked for one. */
export async function simulatedAttempts(
  containers: readonly SupervisedContainer[],
  processes: readonly string[],
  { secrets }: Pick<System, 'secrets'>,
): Promise<readonly SeenAttempt[]> {
  const services = containers.map(({ service }) => service);
  const traces = await Promise.all(
    containers.map(async (one) => ({
      service: one.name,
      log: await one.logTail(),
      ...lookupsOf(one.name),
    })),
  );
  const ofProcesses = processes.map((service) => ({ service, log: '', ...lookupsOf(service) }));
  const names = services.flatMap(({ name, hostname, aliases }) => [name, hostname, ...aliases]);
  // The simulator itself refuses a program that connects to any other address.
  const hasAddress = (address: string, port: number): boolean =>
    address !== gatewayAddress || services.some(({ published }) => port in published);
  return blockedAttempts([...traces, ...ofProcesses], { names, hasAddress }, secrets);
}

function lookupsOf(node: string): Pick<ServiceTraces, 'lookups' | 'firstAgoMs'> {
  const names = ask('unknownNames', node);
  return {
    lookups: names.map(([name]) => name),
    firstAgoMs: new Map(names.map(([name, agoMs]) => [name, () => agoMs])),
  };
}
