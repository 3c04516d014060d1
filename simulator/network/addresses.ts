/** IPv4 addresses as numbers, and `struct sockaddr_in` in the memory of a program. */
import type { Arguments } from '#simulator/tracer';
import { FAMILY } from '../linux.ts';
import type { Thread } from '../processes/thread.ts';

export type Address = Readonly<{ ip: number; port: number }>;

export const loopback = 0x7f000001;

/** The host with index 0 is 10.0.0.1. */
export function hostAddress(index: number): number {
  return 0x0a000001 + index;
}

/** The address that programs find when they list the interfaces. No packet uses it. */
export const interfaceAddress: number = hostAddress(253);

export function isLoopback(ip: number): boolean {
  return ip >>> 24 === 127;
}

export function addressText(ip: number): string {
  return [24, 16, 8, 0].map((shift) => (ip >>> shift) & 255).join('.');
}

export function readAddress({ memory }: Thread, at: number): Address {
  const { view } = memory.peek(at, 8);
  return { ip: view.getUint32(4), port: view.getUint16(2) };
}

/** Fills the result of `accept` or `getsockname`. */
export function giveAddress(
  thread: Thread,
  { addressAt, addressSizeAt }: Arguments<'accept'>,
  { ip, port }: Address,
): void {
  if (addressAt === 0) return;
  const bytes = Buffer.alloc(16);
  bytes.writeUInt16LE(FAMILY.INET, 0);
  bytes.writeUInt16BE(port, 2);
  bytes.writeUInt32BE(ip, 4);
  thread.memory.write(addressAt, bytes.subarray(0, thread.memory.readInt(addressSizeAt)));
  thread.memory.writeInt(addressSizeAt, bytes.length);
}
