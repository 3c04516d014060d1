import { setTimeout as sleep } from 'node:timers/promises';
import { DefiniteFailure, type Session } from '#definitions';
import type { ClusterNode } from '#interfaces';
import type { HeldKeys, LeaseAnswer, LeaseRequest } from '#workloads';
import { type Change, ZooKeeperClient } from './zookeeper-client.ts';

const parent = '/held';
const turnMsMax = 500;

/** The end of the last operation on each lease, among all clients. */
const turns = new Map<number, Promise<unknown>>();

/**
 * The workload `leases`. A lease is a session, and its keys are ephemeral znodes named `ITEM-ID-TTL`. A znode has the password of each
 * session, so any client can resume it at its own server.
 */
export async function leaseSession({ address, port }: ClusterNode): Promise<Session> {
  const client = await ZooKeeperClient.connect(address, port);
  let resumed: ZooKeeperClient | undefined;

  const open = async (f: string, { lease, ttl }: LeaseRequest): Promise<ZooKeeperClient> => {
    const timeoutMs = ttl * 1000;
    if (f === 'grant') return ZooKeeperClient.connect(address, port, { timeoutMs });
    const found = await client.get(`/lease-${lease}`);
    if (found === null) throw new DefiniteFailure('the server does not know the session yet');
    return ZooKeeperClient.connect(address, port, { timeoutMs, ticket: found.data.toString() });
  };

  const use = async (f: string, request: LeaseRequest, operation: number): Promise<LeaseAnswer> => {
    const own = await open(f, request);
    resumed = own;
    own.numberRequestsFor(operation);
    try {
      await change(own, f, request);
      return { lease: request.lease, isGone: false };
    } finally {
      own.close();
    }
  };

  return {
    close: () => {
      client.close();
      resumed?.close();
    },
    perform: (f, request: LeaseRequest, _key, { id } = { id: 0 }) =>
      f === 'read' ? heldKeys(client) : inTurn(request.lease, () => use(f, request, id)),
  };
}

/** A session that moves loses its connection, and the outcome of its request. So a client waits for the others, unless they are stuck. */
function inTurn<T>(lease: number, act: () => Promise<T>): Promise<T> {
  const earlier = turns.get(lease);
  const result =
    earlier === undefined ? act() : Promise.race([earlier, sleep(turnMsMax, null, { ref: false })]).then(act);
  const end: Promise<unknown> = Promise.allSettled([result]).then(
    () => turns.get(lease) === end && turns.delete(lease),
  );
  turns.set(lease, end);
  return result;
}

async function change(own: ZooKeeperClient, f: string, { lease, ttl, item, id }: LeaseRequest): Promise<void> {
  if (f === 'revoke') return own.endSession();
  if (f === 'renew') return own.catchUp();
  if (f === 'grant') {
    await own.create(parent, '');
    if (!(await own.create(`/lease-${lease}`, own.ticket))) throw new Error(`lease ${lease} exists`);
    return;
  }
  await own.catchUp();
  const earlier = (await own.children(parent)).filter((name) => name.startsWith(`${item}-`));
  const isDone = await own.multi([
    ...earlier.map((name): Change => ({ kind: 'delete', path: `${parent}/${name}` })),
    { kind: 'create', path: `${parent}/${item}-${id}-${ttl}`, data: '', isEphemeral: true },
  ]);
  if (!isDone) throw new DefiniteFailure('the key has changed');
}

async function heldKeys(client: ZooKeeperClient): Promise<HeldKeys> {
  await client.catchUp();
  const names = await client.children(parent);
  const held = names.map((name) => name.split('-').map(Number));
  return { term: client.epoch, held: held.map(([, id = 0, ttl = 0]) => [id, ttl]) };
}
