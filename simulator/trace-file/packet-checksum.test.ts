import { crc32 } from 'node:zlib';
import { expect, test } from 'vitest';
import { packetChecksum } from './packet-checksum.ts';

const login = (password: string, user = 'app'): number =>
  packetChecksum(Buffer.from(`AUTH ${user} ${password}\r\n`), { PASSWORD: password });

test('the checksum of a login depends on all but its password', () => {
  expect(login('hunter2')).toBe(login('letmein'));
  expect(login('hunter2')).not.toBe(login('hunter2', 'other'));
});

test('data without a secret has its plain checksum', () => {
  const data = Buffer.from([0, 0xff, 0xc3, 0x28]);
  expect(packetChecksum(data, { PASSWORD: 'hunter2' })).toBe(crc32(data));
});
