import type { ClusterNode, Members } from '#interfaces';
import { askEtcd, encoded } from './ask-etcd.ts';

type Member = Readonly<{ ID: string; peerURLs: readonly string[]; isLearner?: boolean }>;

/** As in https://etcd.io/docs/v3.5/op-guide/runtime-configuration/. A new member has the name and the address of the old one. */
export const etcdMembers: Members = {
  remove: async (at, _settings, { other }) => {
    const member = await memberOf(at, other);
    if (member !== undefined) await askEtcd(at, 'cluster/member/remove', { ID: member.ID });
  },
  add: async (at, _settings, { other }) => {
    if ((await memberOf(at, other)) === undefined)
      await askEtcd(at, 'cluster/member/add', { peerURLs: [peerUrl(other)] });
  },
  learner: {
    add: async (at, _settings, { other }) => {
      if ((await memberOf(at, other)) === undefined)
        await askEtcd(at, 'cluster/member/add', { peerURLs: [peerUrl(other)], isLearner: true });
      return (await memberOf(at, other))?.isLearner === true;
    },
    promote: async (at, _settings, { other }) => {
      const member = await memberOf(at, other);
      if (member?.isLearner !== true) return member !== undefined;
      // It answers only when it has applied the entry with which it has announced its start.
      await askEtcd(other, 'maintenance/status', {}, 500);
      return askEtcd(at, 'cluster/member/promote', { ID: member.ID });
    },
  },
  join: { 'cluster-state': 'existing' },
};

async function memberOf(at: ClusterNode, node: ClusterNode): Promise<Member | undefined> {
  // A member lists what it has applied. After a linearizable read, that is all which was decided before.
  await askEtcd(at, 'kv/range', { key: encoded('ready') }, 900);
  const { members = [] } = (await askEtcd(at, 'cluster/member/list', {})) as { members?: readonly Member[] };
  return members.find(({ peerURLs }) => peerURLs.includes(peerUrl(node)));
}

function peerUrl({ name, advertised }: ClusterNode): string {
  return `http://${advertised?.['peer']?.[name]}`;
}
