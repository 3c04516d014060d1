import { crc32 } from 'node:zlib';
import { type Secrets, withoutSecrets } from '#foundation';

/** The CRC-32 of data without its secrets, because a weak password could be guessed from that of a login. */
export function packetChecksum(data: Buffer | string, secrets: Secrets): number {
  if (data.length === 0) return 0;
  if (Object.keys(secrets).length === 0) return crc32(data);
  return crc32(Buffer.from(withoutSecrets(Buffer.from(data).toString('latin1'), secrets), 'latin1'));
}
