import type { BlockedAttempt, System } from '#interfaces';
import { ask, gatewayAddress } from '#simulator';
import { blockedAttempts } from '../blocked-attempts.ts';
import type { SupervisedContainer } from './supervised-container.ts';

/** A simulation has no other machines. The lookups of a container and the end of its log show that it has looked for one. */
export async function simulatedAttempts(
  containers: readonly SupervisedContainer[],
  { secrets }: Pick<System, 'secrets'>,
): Promise<readonly BlockedAttempt[]> {
  const services = containers.map(({ service }) => service);
  const traces = await Promise.all(
    containers.map(async (one) => ({
      service: one.name,
      log: await one.logTail(),
      lookups: ask('unknownNames', one.name),
    })),
  );
  const names = services.flatMap(({ name, hostname, aliases }) => [name, hostname, ...aliases]);
  // The simulator itself refuses a program that connects to any other address.
  const hasAddress = (address: string, port: number): boolean =>
    address !== gatewayAddress || services.some(({ published }) => port in published);
  return blockedAttempts(traces, { names, hasAddress }, secrets);
}
