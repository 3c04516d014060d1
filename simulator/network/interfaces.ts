/** The interfaces that programs see. Real ones would need modules of the kernel, which not every machine has. */

import {
  AF_INET,
  ARPHRD_ETHER,
  ARPHRD_LOOPBACK,
  IFF_BROADCAST,
  IFF_LOOPBACK,
  IFF_LOWER_UP,
  IFF_MULTICAST,
  IFF_RUNNING,
  IFF_UP,
  SIOCGIFADDR,
  SIOCGIFBRDADDR,
  SIOCGIFDSTADDR,
  SIOCGIFFLAGS,
  SIOCGIFHWADDR,
  SIOCGIFINDEX,
  SIOCGIFMETRIC,
  SIOCGIFMTU,
  SIOCGIFNAME,
  SIOCGIFNETMASK,
  SIOCGIFTXQLEN,
} from '#simulator/tracer/constants';
import { sockaddr } from '#simulator/tracer/structures';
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

const working = IFF_UP | IFF_RUNNING | IFF_LOWER_UP;

export function interfacesOf({ ip }: Host): readonly [Interface, Interface] {
  return [
    {
      name: 'lo',
      index: INDEX.LOOPBACK,
      flags: working | IFF_LOOPBACK,
      type: ARPHRD_LOOPBACK,
      mtu: 65_536,
      mac: Buffer.alloc(6),
      ip: loopback,
      prefixBits: 8,
    },
    {
      name: 'eth0',
      index: INDEX.ETHERNET,
      flags: working | IFF_BROADCAST | IFF_MULTICAST,
      type: ARPHRD_ETHER,
      mtu: 1500,
      mac: Buffer.from([0x02, 0x42, ...ipBytes(ip, AF_INET)]),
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
  return (one.flags & IFF_BROADCAST) === 0 ? 0 : (one.ip | ~maskOf(one)) >>> 0;
}

const socketAddress = (ip: number): Buffer => addressBytes({ ip, port: 0 }, AF_INET);

/** What each `ioctl` puts after the name in a `struct ifreq`. */
export const interfaceFacts: Readonly<Record<number, (one: Interface) => Buffer>> = {
  [SIOCGIFNAME]: ({ index }) => intBytes(index),
  [SIOCGIFFLAGS]: ({ flags }) => intBytes(flags & 0xffff),
  [SIOCGIFADDR]: ({ ip }) => socketAddress(ip),
  [SIOCGIFDSTADDR]: ({ ip }) => socketAddress(ip),
  [SIOCGIFBRDADDR]: (one) => socketAddress(broadcastOf(one)),
  [SIOCGIFNETMASK]: (one) => socketAddress(maskOf(one)),
  [SIOCGIFMETRIC]: () => intBytes(0),
  [SIOCGIFMTU]: ({ mtu }) => intBytes(mtu),
  [SIOCGIFHWADDR]: ({ type, mac }) => sockaddr.encode({ sa_family: type, sa_data: mac }),
  [SIOCGIFINDEX]: ({ index }) => intBytes(index),
  [SIOCGIFTXQLEN]: () => intBytes(1000),
};
