import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { clientsSender } from '#nemesis';
import { callName } from '#simulator/tracer/call-numbers';
import { localEffects, noReceiver, onOwnHost, packetKinds, record } from './trace-record.ts';

/** The first records that differ, in words; null: that trace has ended. `number` counts from 1. `atNs`: the time of the earlier one. */
export type TraceDifference = Readonly<{ number: number; atNs: number; one: string | null; other: string | null }>;

/** Compares two trace files of runs with these nodes. Null: they are equal. @throws if a file cannot be read */
export function firstDifference(onePath: string, otherPath: string, nodes: readonly string[]): TraceDifference | null {
  const one = gunzipSync(readFileSync(onePath));
  const other = gunzipSync(readFileSync(otherPath));
  if (one.equals(other)) return null;
  let at = 0;
  while (one[at] === other[at]) at += 1;
  const index = Math.floor(at / record.size);
  const textIn = (trace: Buffer): string | null =>
    trace.length < (index + 1) * record.size ? null : recordText(trace.subarray(index * record.size), nodes);
  const times = [one, other].flatMap((trace) =>
    textIn(trace) === null ? [] : trace.readDoubleLE(index * record.size + record.timeNs),
  );
  return { number: index + 1, atNs: Math.min(...times), one: textIn(one), other: textIn(other) };
}

function recordText(bytes: Buffer, nodes: readonly string[]): string {
  const name = (offset: number): string => nodes[bytes.readUInt8(offset)] ?? clientsSender;
  const time = `at ${(bytes.readDoubleLE(record.timeNs) / 1e9).toFixed(7)} s`;
  const kind = bytes.readUInt16LE(record.kind);
  const subject = bytes.readUInt32LE(record.subject);
  if (bytes.readUInt8(record.receiver) === noReceiver) {
    return `${time}, thread ${subject} of ${name(record.host)} calls ${callName(kind)}`;
  }
  const checksum = bytes.readUInt32LE(record.checksum).toString(16);
  if (bytes.readUInt8(record.receiver) === onOwnHost)
    return `${time}, ${localEffects[kind]} on ${name(record.host)} (${subject}, checksum ${checksum})`;
  const data = `${packetKinds[kind] === 'UDP' ? 'a datagram of ' : ''}${subject} bytes (checksum ${checksum})`;
  const what = subject === 0 ? packetKinds[kind] : data;
  return `${time}, ${what} from ${name(record.host)} to ${name(record.receiver)}`;
}
