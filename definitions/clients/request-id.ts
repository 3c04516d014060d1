import { randomInt } from 'node:crypto';
import type { Attempt } from '#interfaces';

const operationsPerClient = 2 ** 28;
/** The numbers of clients begin at random, because running containers may remember the ids of earlier runs. */
const firstClient = randomInt(2 ** 24);
const clients = new Map<string, number>();
let singleRequests = 0;

/** A whole number below 2^53. It is the same for all attempts of an operation, and differs for all others. */
export function requestIdOf({ client, sequence }: Pick<Attempt, 'client' | 'sequence'>): number {
  const number = clients.get(client) ?? firstClient + clients.size;
  clients.set(client, number);
  return number * operationsPerClient + sequence;
}

/** The same number for all operations of one client, whichever session performs them. */
export function clientOfRequest(id: number): number {
  return Math.floor(id / operationsPerClient);
}

/** The id of a request that is sent once and is no operation of a workload. */
export function newRequestId(): number {
  singleRequests += 1;
  return requestIdOf({ client: '', sequence: singleRequests });
}
