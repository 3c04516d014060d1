import type { BundledClient, Server, Session } from '#definitions';
import { itemsOf } from '#foundation';
import { askEtcd, encoded, keysIn } from './ask-etcd.ts';
import { leads } from './etcd.ts';
import { registerSession } from './register-session.ts';

/** etcd in a Compose file. */
export const anyEtcd: BundledClient = {
  usualPort: 2379,
  dataFolders: (settings) => [
    ...settings.each.map(
      (own) => own.value('(?:etcd-)?data-dir') ?? `${own.value('(?:etcd-)?name') ?? 'default'}.etcd`,
    ),
    ...settings.values('(?:etcd-)?wal-dir'),
    '/var/lib/etcd',
  ],
  logins: (settings) => [
    ...settings.ofProject.values('etcd-root-password').map((password) => ({ user: 'root', password })),
    {},
  ],
  promises: () => ({ faults: ['power'], needs: 'majority', recovers: true }),
  ready: (at) => askEtcd(at, 'kv/range', { key: encoded('ready') }).then(() => true),
  // Single members with the default settings all have the same id of their cluster, so only a write shows that they share data.
  areJoined: async (all) => {
    const entry = { key: encoded('joined'), value: encoded(true) };
    for (const first of all.slice(0, 1)) await askEtcd(first, 'kv/put', entry);
    const answers = await Promise.all(all.map((at) => askEtcd(at, 'kv/range', { key: entry.key })));
    return answers.every(({ kvs }) => itemsOf(kvs).length > 0);
  },
  tryWork: (at) => askEtcd(at, 'kv/put', { key: encoded('ready'), value: encoded(true) }),
  leader: leads,
  workloads: { set: setSession, register: (at) => registerSession(at, {}) },
};

/** Each element is a key, so no later write can hide a lost one. */
function setSession(at: Server): Session {
  return {
    perform: async (f, value) => {
      if (f === 'add') return askEtcd(at, 'kv/put', { key: encoded(`set/${value}`), value: encoded(value) });
      const { kvs } = await askEtcd(at, 'kv/range', { key: encoded('set/'), range_end: encoded('set0') });
      return keysIn(kvs).map((entry) => entry.value);
    },
  };
}
