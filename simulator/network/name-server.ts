/**
 * The answers to DNS queries (RFC 1035). They come from the `/etc/hosts` of the host that asks, because some programs have a resolver that
 * does not read it. Others would wait for seconds if their server were silent.
 */
import { fileTextOrNull } from '#foundation';
import type { Host } from '../machine/host.ts';

export const namePort = 53;

const headerBytes = 12;
const FLAG = { ANSWER: 0x8000, WANTS_RECURSION: 0x100, HAS_RECURSION: 0x80, NO_SUCH_NAME: 3 } as const;
const TYPE_A = 1;
/** An A record for the name of the question, which lasts for 600 s, without its address. */
const recordStart = Buffer.from('c00c00010001000002580004', 'hex');

/** Null: it is no query. */
export function nameAnswer({ root }: Host, query: Buffer): Buffer | null {
  const labels: string[] = [];
  let at = headerBytes;
  for (let size = query[at] ?? 0; size > 0; at += 1 + size, size = query[at] ?? 0)
    labels.push(query.toString('latin1', at + 1, at + 1 + size));
  const end = at + 5; // the last label is empty; the type and the class follow
  if (query.length < end || (query.readUInt16BE(2) & FLAG.ANSWER) !== 0) return null;
  const hosts = fileTextOrNull(root.outside(root.replacement('/etc/hosts') ?? '', true)) ?? '';
  const addresses = hosts.split('\n').flatMap((line) => {
    const [address = '', ...names] = line.replace(/#.*/, '').toLowerCase().split(/\s+/);
    return /^[\d.]+$/.test(address) && names.includes(labels.join('.').toLowerCase()) ? [address] : [];
  });
  const given = query.readUInt16BE(at + 1) === TYPE_A ? addresses : [];
  const records = given.flatMap((address) => [recordStart, Buffer.from(address.split('.').map(Number))]);
  const answer = Buffer.concat([query.subarray(0, end), ...records]).fill(0, 6, headerBytes);
  const kept = query.readUInt16BE(2) & FLAG.WANTS_RECURSION;
  answer.writeUInt16BE(kept | FLAG.ANSWER | FLAG.HAS_RECURSION | (addresses.length > 0 ? 0 : FLAG.NO_SUCH_NAME), 2);
  answer.writeUInt16BE(given.length, 6);
  return answer;
}
