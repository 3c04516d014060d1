import { isObject, jsonOrNull } from '#foundation';
import type { Address, KnownQuorums, QuorumChange, QuorumControl } from '#interfaces';
import { type QuorumSystem, systemJson } from '#quorums';
import { askAdminJson, postAdmin } from './admin-client.ts';

/** Changes the quorums of built-in nodes through their administration ports. */
export const paxosQuorumControl: QuorumControl = {
  nodeAt: (node, address) => {
    const admin = (): Address => {
      const { client, adminPort } = address();
      return { host: client.host, port: adminPort ?? 0 };
    };
    return {
      node,
      known: (timeoutMs) => askQuorums(admin(), timeoutMs),
      change: (quorums, timeoutMs) => requestQuorums(admin(), quorums, timeoutMs),
    };
  },
};

/** The quorums known to the built-in node with this administration port; null: no such node answers within `timeoutMs`. */
async function askQuorums(admin: Address, timeoutMs: number): Promise<KnownQuorums | null> {
  const status = await askAdminJson(admin, '/status', timeoutMs);
  if (!isObject(status)) return null;
  const { quorums: system, quorumsNumber: number, areQuorumsSettled: isSettled, leads, round, decisions } = status;
  if (!isObject(system) || typeof system['kind'] !== 'string' || typeof number !== 'number') return null;
  if (!isObject(round) || !isObject(decisions)) return null;
  return {
    system: system as QuorumSystem, // a node describes its own quorums
    number,
    isSettled: isSettled === true,
    numberInUse: Number(round['quorums']),
    leads: leads === true,
    decisions: Number(decisions['fast']) + Number(decisions['classic']),
  };
}

/** Asks the built-in node with this administration port to change the quorums, and waits for the outcome. */
async function requestQuorums(admin: Address, quorums: QuorumSystem, timeoutMs: number): Promise<QuorumChange> {
  const answer = await postAdmin(admin, '/quorums', systemJson(quorums), timeoutMs);
  const body: unknown = answer === null ? null : jsonOrNull(answer.body);
  if (answer?.status === 200 && isObject(body)) return { kind: 'changed', number: Number(body['number']) };
  if (answer === null) return { kind: 'unknown', reason: `the node did not answer within ${timeoutMs} ms` };
  const reason = isObject(body) ? String(body['error']) : `the node answered with status ${answer.status}`;
  return { kind: answer.status === 400 || answer.status === 404 ? 'refused' : 'unknown', reason };
}
