/** RFC 2544 reserves this range for tests of network devices. Some proxies use it for their own addresses. */
export const defaultPool = '198.18.0.0/15';

const subnetPrefix = 24;
const firstHost = 10;

/** A range of IPv4 addresses as numbers; `end` is the first address after it. */
type AddressRange = Readonly<{ start: number; end: number; prefix: number }>;

/** Whether a text such as `10.42.0.0/16` names a range that has room for a /24. */
export function isPool(cidr: string): boolean {
  const range = rangeOf(cidr);
  return range !== null && range.prefix >= 8 && range.prefix <= subnetPrefix;
}

/** Every /24 in `pool` that shares no address with the ranges in `used`, in order. All are in CIDR notation. */
export function freeSubnets(pool: string, used: readonly string[]): readonly string[] {
  const range = rangeOf(pool);
  if (range === null) return [];
  const taken = used.map(rangeOf).filter((other) => other !== null);
  const size = 2 ** (32 - subnetPrefix);
  return Array.from({ length: (range.end - range.start) / size }, (_, index) => range.start + index * size)
    .filter((start) => !taken.some((other) => start < other.end && other.start < start + size))
    .map((start) => `${addressText(start)}/${subnetPrefix}`);
}

/** Whether two ranges share an address. */
export function overlaps(one: string, other: string): boolean {
  const first = rangeOf(one);
  const second = rangeOf(other);
  return first !== null && second !== null && first.start < second.end && second.start < first.end;
}

/** The usual gateway in `subnet`. In an open network, it is the machine that the engine runs on. */
export function gatewayAddress(subnet: string): string {
  return subnet.replace(/\.0\/24$/, '.1');
}

/** The addresses of that machine and of the name server, if `subnet` is a closed network of holders. */
export function closedPlaces(subnet: string): Readonly<{ machine: string; nameServer: string }> {
  return { machine: nodeAddress(subnet, -1), nameServer: nodeAddress(subnet, -2) };
}

/** The address of the node at `index` (from 0) in `subnet`. The engine uses the first addresses. */
export function nodeAddress(subnet: string, index: number): string {
  return subnet.replace(/\.0\/24$/, `.${firstHost + index}`);
}

/** The addresses that a container can have, as numbers. */
export type HostRange = Readonly<{ first: number; last: number }>;

/** It is empty for anything but an IPv4 range. */
export function hostRange(cidr: string): HostRange {
  const { start = 0, end = 0 } = rangeOf(cidr) ?? {};
  return { first: start + 1, last: end - 2 };
}

/** Null for anything but an IPv4 range, for example the IPv6 range of a network. */
function rangeOf(cidr: string): AddressRange | null {
  const [, address = '', length = ''] = /^(\d+\.\d+\.\d+\.\d+)\/(\d+)$/.exec(cidr) ?? [];
  const bytes = address.split('.').map(Number);
  const prefix = Number(length);
  if (length === '' || prefix > 32 || bytes.some((byte) => byte > 255)) return null;
  const size = 2 ** (32 - prefix);
  const number = bytes.reduce((sum, byte) => sum * 256 + byte, 0);
  const start = number - (number % size);
  return { start, end: start + size, prefix };
}

/** An IPv4 address in dotted form. */
export function addressText(address: number): string {
  return [24, 16, 8, 0].map((shift) => Math.floor(address / 2 ** shift) % 256).join('.');
}
