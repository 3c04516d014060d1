import type { BlockedAttempt, System } from '#interfaces';
import { gatewayAddress } from '#simulator';
import { blockedAttempts } from '../blocked-attempts.ts';
import type { SupervisedContainer } from './supervised-container.ts';

/** A simulation has no other machines, and no name server. So only the end of a log shows that a service has looked for one. */
export async function attemptsInLogs(
  containers: readonly SupervisedContainer[],
  { secrets }: Pick<System, 'secrets'>,
): Promise<readonly BlockedAttempt[]> {
  const services = containers.map(({ service }) => service);
  const traces = await Promise.all(containers.map(async (one) => ({ service: one.name, log: await one.logTail() })));
  const names = services.flatMap(({ name, hostname, aliases }) => [name, hostname, ...aliases]);
  // The simulator itself refuses a program that connects to any other address.
  const hasAddress = (address: string, port: number): boolean =>
    address !== gatewayAddress || services.some(({ published }) => port in published);
  return blockedAttempts(traces, { names, hasAddress }, secrets);
}
