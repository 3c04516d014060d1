/** The interfaces that programs see. Real ones would need modules of the kernel, which not every machine has. */
import { FAMILY } from '../linux.ts';
import type { Host } from '../machine/host.ts';
import { addressBytes, ipBytes, loopback, prefixBits } from './addresses.ts';
import { intBytes } from './socket-options.ts';

export type Interface = Readonly<{
  name: string;
  index: number;
  /** `IFF_…` */
  flags: number;
  /** `ARPHRD_…` */
  type: number;
  mtu: number;
  mac: Buffer;
  ip: number;
  prefixBits: number;
}>;

export const INDEX = { LOOPBACK: 1, ETHERNET: 2 } as const;

const IFF = { UP: 1, BROADCAST: 2, LOOPBACK: 8, RUNNING: 0x40, MULTICAST: 0x1000, LOWER_UP: 0x10000 } as const;
const working = IFF.UP | IFF.RUNNING | IFF.LOWER_UP;

export function interfacesOf({ ip }: Host): readonly [Interface, Interface] {
  return [
    {
      name: 'lo',
      index: INDEX.LOOPBACK,
      flags: working | IFF.LOOPBACK,
      type: 772,
      mtu: 65_536,
      mac: Buffer.alloc(6),
      ip: loopback,
      prefixBits: 8,
    },
    {
      name: 'eth0',
      index: INDEX.ETHERNET,
      flags: working | IFF.BROADCAST | IFF.MULTICAST,
      type: 1,
      mtu: 1500,
      mac: Buffer.from([0x02, 0x42, ...ipBytes(ip, FAMILY.INET)]),
      ip,
      prefixBits,
    },
  ];
}

export function maskOf(one: Interface): number {
  return 2 ** 32 - 2 ** (32 - one.prefixBits);
}

/** 0: it has none. */
export function broadcastOf(one: Interface): number {
  return (one.flags & IFF.BROADCAST) === 0 ? 0 : (one.ip | ~maskOf(one)) >>> 0;
}

const socketAddress = (ip: number): Buffer => addressBytes({ ip, port: 0 }, FAMILY.INET);

export const SIOCGIF = {
  NAME: 0x8910,
  CONF: 0x8912,
  FLAGS: 0x8913,
  ADDR: 0x8915,
  DSTADDR: 0x8917,
  BRDADDR: 0x8919,
  NETMASK: 0x891b,
  METRIC: 0x891d,
  MTU: 0x8921,
  HWADDR: 0x8927,
  INDEX: 0x8933,
  TXQLEN: 0x8942,
} as const;

/** What each `ioctl` puts after the name in a `struct ifreq`. */
export const interfaceFacts: Readonly<Record<number, (one: Interface) => Buffer>> = {
  [SIOCGIF.NAME]: ({ index }) => intBytes(index),
  [SIOCGIF.FLAGS]: ({ flags }) => intBytes(flags & 0xffff),
  [SIOCGIF.ADDR]: ({ ip }) => socketAddress(ip),
  [SIOCGIF.DSTADDR]: ({ ip }) => socketAddress(ip),
  [SIOCGIF.BRDADDR]: (one) => socketAddress(broadcastOf(one)),
  [SIOCGIF.NETMASK]: (one) => socketAddress(maskOf(one)),
  [SIOCGIF.METRIC]: () => intBytes(0),
  [SIOCGIF.MTU]: ({ mtu }) => intBytes(mtu),
  [SIOCGIF.HWADDR]: ({ type, mac }) => Buffer.concat([intBytes(type).subarray(0, 2), mac], 16),
  [SIOCGIF.INDEX]: ({ index }) => intBytes(index),
  [SIOCGIF.TXQLEN]: () => intBytes(1000),
};
