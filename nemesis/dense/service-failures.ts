/** The names of the episodes in `policy.services.failures`. Each is about two roles, of which one calls the other. */

import type { Exchange, NodesInRoles } from '#interfaces';
import { policy } from '../policy.ts';

export type ServiceFailure = keyof typeof policy.services.failures;

/** The caller and the callee are roles. */
export type ServiceAim = Exchange & Readonly<{ failure: ServiceFailure }>;

/** In the order in which a run has them. */
export const serviceFailures = Object.keys(policy.services.failures) as readonly ServiceFailure[];

/** Whether a cluster consists of different programs. A quorum with its front nodes is one protocol, which has faults of its own. */
export function isStack({ roles }: Pick<NodesInRoles, 'roles'>): boolean {
  return roles.length > (roles.some(({ votes }) => votes === true) ? 2 : 1);
}

/** Whether each kind of request gets this failure, and not only each pair of roles. */
export function isOfRequest(failure: ServiceFailure): boolean {
  return failure.startsWith('answer:');
}

/** Such as `answer:kill:worker:db:insert+into+shipments` or `callee:hang:api:db`. */
export function serviceEpisodeName({ failure, caller, callee, words }: ServiceAim): string {
  return [failure, caller, callee, ...(isOfRequest(failure) ? [words.replaceAll(' ', '+')] : [])].join(':');
}

/** Null: it is another episode. */
export function serviceAimOf(name: string): ServiceAim | null {
  const [head, outcome, caller = '', callee = '', words = ''] = name.split(':');
  const failure = serviceFailures.find((one) => one === `${head}:${outcome}`);
  return failure === undefined || callee === '' ? null : { failure, caller, callee, words: words.replaceAll('+', ' ') };
}

/** The name and the variant of its fault, as in `--nemesis`. */
export function faultOfFailure(failure: ServiceFailure): Readonly<{ name: string; variant?: string }> {
  const [name = '', variant] = policy.services.failures[failure].fault.split(':');
  return variant === undefined ? { name } : { name, variant };
}
