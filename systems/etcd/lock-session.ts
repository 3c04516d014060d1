import { clientOfRequest, DefiniteFailure, type Session, type Settings } from '#definitions';
import type { ClusterNode } from '#interfaces';
import { askEtcd, encoded } from './ask-etcd.ts';

const acquireTimeoutMs = 4500;

/** A lock belongs to a lease, which the client renews until it releases the lock. */
type Held = Readonly<{ key: unknown; renewal: NodeJS.Timeout }>;

/** By client, because one that has lost its node releases its lock in a session at another. */
const holders = new Map<number, Held>();

/** One lock for all clients. A client holds it until its lease expires, which happens if the client is silent for too long. */
export function lockSession(at: ClusterNode, { lease: seconds, renewal: isRenewed }: Settings): Session {
  let isClosed = false;
  const renewEveryMs = (Number(seconds) * 1000) / 4;

  const acquire = async (client: number): Promise<void> => {
    const { ID: lease } = await askEtcd(at, 'lease/grant', { TTL: seconds });
    const renew = (): void => {
      // The session may be closed before the lock is acquired.
      if (isClosed) clearInterval(renewal);
      else if (isRenewed !== 'no') askEtcd(at, 'lease/keepalive', { ID: lease }).catch(() => undefined);
    };
    const renewal = setInterval(renew, renewEveryMs);
    try {
      const { key } = await askEtcd(at, 'lock/lock', { name: encoded('lock'), lease }, acquireTimeoutMs);
      holders.set(client, { key, renewal });
    } catch (error) {
      clearInterval(renewal);
      // Otherwise the request would stay in the server's queue and acquire the lock with no client to release it.
      await askEtcd(at, 'lease/revoke', { ID: lease }).catch(() => undefined);
      throw error;
    }
  };

  const release = async (client: number): Promise<void> => {
    const held = holders.get(client);
    if (held === undefined) throw new DefiniteFailure('this client holds no lock');
    const { key, renewal } = held;
    clearInterval(renewal);
    await askEtcd(at, 'lock/unlock', { key });
    holders.delete(client);
  };

  return {
    perform: (f, _value, _key, request) => (f === 'acquire' ? acquire : release)(clientOfRequest(request?.id ?? 0)),
    close: () => {
      isClosed = true;
    },
  };
}
