/**
 * The answers to DNS queries (RFC 1035). They come from the `/etc/hosts` of the host that asks, because some programs have a resolver that
 * does not read it. Others would wait for seconds if their server were silent.
 */
import { fileTextOrNull } from '#foundation';
import type { Host } from '../machine/host.ts';
import { stoppedMark } from './move-host.ts';

export const namePort = 53;

/** The offsets of the flags and of the number of answers in the header. */
const flagsAt = 2;
const answerCountAt = 6;
const headerBytes = 12;
const DNS = { ANSWER: 0x8000, WANTS_RECURSION: 0x100, HAS_RECURSION: 0x80, NO_SUCH_NAME: 3 } as const;
const TYPE_A = 1;
/** A program may invent a name for each query. */
const unknownNamesMax = 100;
/** An A record for the name of the question, which lasts for 600 s, without its address. */
const recordStart = Buffer.from('c00c00010001000002580004', 'hex');

/** Null: it is no query. */
export function nameAnswer(host: Host, query: Buffer): Buffer | null {
  const labels: string[] = [];
  let at = headerBytes;
  for (let size = query[at] ?? 0; size > 0; at += 1 + size, size = query[at] ?? 0)
    labels.push(query.toString('latin1', at + 1, at + 1 + size));
  const end = at + 5; // the last label is empty; the type and the class follow
  if (query.length < end || (query.readUInt16BE(flagsAt) & DNS.ANSWER) !== 0) return null;
  const name = labels.join('.');
  const addresses = addressesOfName(host, name);
  const wantsAddress = query.readUInt16BE(at + 1) === TYPE_A;
  if (wantsAddress && addressesOfName(host, name, { ofStopped: true }).length === 0) {
    host.needs.add('unknown-name');
    const { unknownNames: known, world } = host;
    if (known.size < unknownNamesMax && !known.has(name.toLowerCase()))
      known.set(name.toLowerCase(), world.agenda.nowNs);
  }
  const given = wantsAddress ? addresses : [];
  const records = given.flatMap((address) => [recordStart, Buffer.from(address.split('.').map(Number))]);
  const answer = Buffer.concat([query.subarray(0, end), ...records]).fill(0, answerCountAt, headerBytes);
  const kept = query.readUInt16BE(flagsAt) & DNS.WANTS_RECURSION;
  answer.writeUInt16BE(kept | DNS.ANSWER | DNS.HAS_RECURSION | (addresses.length > 0 ? 0 : DNS.NO_SUCH_NAME), flagsAt);
  answer.writeUInt16BE(given.length, answerCountAt);
  return answer;
}

/** The IPv4 addresses that the /etc/hosts of a host has for a name. With `ofStopped`, also those of containers that have lost it. */
export function addressesOfName(
  { root }: Host,
  name: string,
  { ofStopped = false }: Readonly<{ ofStopped?: boolean }> = {},
): readonly string[] {
  const hosts = fileTextOrNull(root.outside(root.replacement('/etc/hosts') ?? '', true)) ?? '';
  return (ofStopped ? hosts.replaceAll(stoppedMark, '') : hosts).split('\n').flatMap((line) => {
    const [address = '', ...names] = line.replace(/#.*/, '').toLowerCase().split(/\s+/);
    return /^[\d.]+$/.test(address) && names.includes(name.toLowerCase()) ? [address] : [];
  });
}
