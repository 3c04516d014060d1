import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { firstDifference, type TraceDifference } from './trace-difference.ts';
import { noReceiver, packetKinds, record } from './trace-record.ts';

function recordOf([host, receiver, kind, subject, checksum = 0]: readonly [
  number,
  number,
  number,
  number,
  number?,
]): Buffer {
  const bytes = Buffer.alloc(record.size);
  bytes.writeDoubleLE(1.25e9, record.timeNs);
  bytes.writeUInt8(host, record.host);
  bytes.writeUInt8(receiver, record.receiver);
  bytes.writeUInt16LE(kind, record.kind);
  bytes.writeUInt32LE(subject, record.subject);
  bytes.writeUInt32LE(checksum, record.checksum);
  return bytes;
}

const futex = recordOf([1, noReceiver, 202, 1001]);
const reset = recordOf([2, 0, packetKinds.indexOf('RST'), 0]);
const data = (checksum: number): Buffer => recordOf([0, 1, packetKinds.indexOf('DATA'), 12, checksum]);

/** Each record is a block of its own. */
function differenceOf(one: readonly Buffer[], other: readonly Buffer[]): TraceDifference | null {
  const folder = testFolder('ballotproof-traces-');
  const pathOf = (name: string, records: readonly Buffer[]): string => {
    writeFileSync(join(folder, name), Buffer.concat([...records, Buffer.alloc(0)].map((bytes) => gzipSync(bytes))));
    return join(folder, name);
  };
  return firstDifference(pathOf('one', one), pathOf('other', other), ['n1', 'n2']);
}

test('equal traces have no difference', () => {
  expect(differenceOf([futex, data(1)], [futex, data(1)])).toBeNull();
});

test('the first different records are named, also if only their last byte differs', () => {
  expect(differenceOf([futex, data(0x1000000), futex], [futex, data(0x2000000), reset])).toEqual({
    number: 2,
    atNs: 1.25e9,
    one: 'at 1.2500000 s, 12 bytes (checksum 1000000) from n1 to n2',
    other: 'at 1.2500000 s, 12 bytes (checksum 2000000) from n1 to n2',
  });
});

test('a trace that ends early differs at its end', () => {
  expect(differenceOf([futex], [futex, reset])).toEqual({
    number: 2,
    atNs: 1.25e9,
    one: null,
    other: 'at 1.2500000 s, RST from clients to n1',
  });
  expect(differenceOf([futex], [])).toEqual({
    number: 1,
    atNs: 1.25e9,
    one: 'at 1.2500000 s, thread 1001 of n2 calls futex',
    other: null,
  });
});
