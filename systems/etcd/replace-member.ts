import { waitUntil } from '#foundation';
import type { ClusterNode, CustomFault } from '#interfaces';
import { type Answer, askEtcd } from './ask-etcd.ts';

type Member = Readonly<{ ID: string; name?: string; peerURLs: readonly string[] }>;

const changeTimeoutMs = 5000;
const patienceMs = 20_000;

/**
 * Replaces members one at a time, as operators do after the loss of a disk: the old one is removed from the cluster, and a
 * new one without data takes its name and address. While the fault is in force, the new member has not started.
 */
export const replaceMember: CustomFault = {
  inject: async ({ nodes, kill, run }, victims) => {
    for (const victim of victims) {
      await run(victim, 'true'); // refuses an image without a shell, in which the old data could not be removed
      await kill(victim);
      const helper = nodes.find((node) => !victims.includes(node));
      if (helper === undefined) throw new Error('one member must remain');
      const old = await memberOf(helper, victim);
      if (old !== undefined) await change(helper, 'cluster/member/remove', { ID: old.ID });
      await change(helper, 'cluster/member/add', { peerURLs: [peerUrl(victim)] });
    }
  },
  probe: async ({ nodes }, victims) => {
    const helper = nodes.find((node) => !victims.includes(node));
    const members = helper === undefined ? [] : await Promise.all(victims.map((victim) => memberOf(helper, victim)));
    // A member has no name until it has started.
    const isInForce =
      members.length > 0 && members.every((member) => member !== undefined && member.name === undefined);
    const names = victims.map(({ name }) => name).join(', ');
    return { isInForce, evidence: `${names} ${isInForce ? 'is a new member that has not started' : 'is a member'}` };
  },
  heal: async ({ start }, victims) => {
    for (const victim of victims) await start(victim, 'replacement');
  },
};

/**
 * Changes the membership, and retries until that succeeds. The killed member may have been the leader, and a cluster accepts a new member
 * only after the others have been connected for some seconds.
 */
async function change(helper: ClusterNode, path: string, request: object): Promise<Answer> {
  let answer: Answer = {};
  let refusal: unknown = null;
  const isDone = async (): Promise<boolean> => {
    try {
      answer = await askEtcd(helper, path, request, changeTimeoutMs);
      return true;
    } catch (error) {
      refusal = error;
      return false;
    }
  };
  if (await waitUntil(isDone, { timeoutMs: patienceMs, everyMs: 500 })) return answer;
  throw refusal;
}

async function memberOf(helper: ClusterNode, node: ClusterNode): Promise<Member | undefined> {
  const { members = [] } = (await change(helper, 'cluster/member/list', {})) as { members?: readonly Member[] };
  return members.find(({ peerURLs }) => peerURLs.includes(peerUrl(node)));
}

function peerUrl({ name }: ClusterNode): string {
  return `http://${name}:2380`;
}
