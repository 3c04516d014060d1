import { roundWords } from '#cluster-node';
import { isObject } from '#foundation';
import type { Address, StateDigest, StatusReport } from '#interfaces';
import { askAdmin, askAdminJson } from './admin-client.ts';

/** The status of a built-in node. It has more fields. */
export type PaxosStatus = StatusReport &
  Readonly<{
    incarnation: number;
    leader: string | null;
    round: NonNullable<StatusReport['round']>;
    chosenThrough: number;
    applied: number;
  }>;

const healthTimeoutMs = 500;

/** Whether the node at this administration port answers `/health` with status 200 within half a second. */
export async function askHealth(port: number | null): Promise<boolean> {
  return port !== null && (await askAdmin(local(port), '/health', healthTimeoutMs))?.status === 200;
}

/** The status of the node at this administration port; null without a response within `timeoutMs`. */
export async function askStatus(port: number | null, timeoutMs: number): Promise<PaxosStatus | null> {
  const answer = port === null ? null : await askAdminJson(local(port), '/status', timeoutMs);
  if (!isStatusReport(answer)) return null;
  const receivedMessages = receivedIn(answer);
  return {
    ...answer,
    roundText: roundText(answer.round),
    ...(receivedMessages !== null && { receivedMessages }),
  };
}

/** For example `fast round 2`, or `fast round 2 with quorums 1` after a change of the quorums. */
export function roundText({ number, kind }: PaxosStatus['round']): string {
  const [words = ''] = roundWords(number, [''])
    .replace(/ of [^ ,]*/, '')
    .split(',');
  return `${kind} ${words}`;
}

function receivedIn(answer: object): number | null {
  const traffic = 'traffic' in answer && isObject(answer.traffic) ? answer.traffic : {};
  const received = traffic['receivedMessages'];
  return typeof received === 'number' ? received : null;
}

/** The digest of the node's state machine; null without a response within `timeoutMs`. */
export async function askDigest(port: number | null, timeoutMs: number): Promise<StateDigest | null> {
  const answer = port === null ? null : await askAdminJson(local(port), '/digest', timeoutMs);
  return isDigest(answer) ? { applied: answer.applied, digest: answer.digest } : null;
}

/** An address on this machine. */
function local(port: number): Address {
  return { host: '127.0.0.1', port };
}

function isStatusReport(value: unknown): value is PaxosStatus {
  return (
    isObject(value) &&
    typeof value['node'] === 'string' &&
    typeof value['incarnation'] === 'number' &&
    typeof value['leads'] === 'boolean' &&
    (value['leader'] === null || typeof value['leader'] === 'string') &&
    isObject(value['round']) &&
    typeof value['round']['number'] === 'number' &&
    (value['round']['kind'] === 'classic' || value['round']['kind'] === 'fast') &&
    typeof value['chosenThrough'] === 'number' &&
    typeof value['applied'] === 'number' &&
    Array.isArray(value['alarms'])
  );
}

function isDigest(value: unknown): value is StateDigest {
  return isObject(value) && typeof value['applied'] === 'number' && typeof value['digest'] === 'string';
}
