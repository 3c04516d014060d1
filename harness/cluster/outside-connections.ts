/** Finds the connections to other machines in the kernel's tables of TCP sockets. */
import { BlockList, isIPv4, SocketAddress } from 'node:net';
import { networkInterfaces } from 'node:os';

/** `target`: `address:port`. `ends` tells it from all others. `inode` is `0` once the program has closed it. `isWaiting`: it has no answer yet. */
export type OutsideConnection = Readonly<{ target: string; ends: string; inode: string; isWaiting: boolean }>;

/** A lookup writes nothing, and a long answer comes over TCP. */
export const nameServerPort = 53;

/** It skips the connections to 127.0.0.1, of which a busy run leaves many thousands. */
const row = /^ *\d+: (\w+):(\w{4}) (?!(?:0{16}FFFF0000)?0100007F:)(\w+):(\w{4}) (\w\w)(?: +\S+){5} +(\d+)/gm;
const states = { waiting: '02', listening: '0A' } as const;

/** Reads the tables of one network. It remembers the ports of servers, because a connection that one has accepted can outlast it. */
export class OutsideConnections {
  readonly #inside = new BlockList();
  readonly #served = new Set<string>();

  /** `inside`: the addresses and subnets that belong to no other machine, beside loopback. */
  constructor(inside: readonly string[]) {
    for (const one of ['127.0.0.0/8', '::1', ...inside]) {
      const [address = '', bits = isIPv4(address) ? 32 : 128] = one.split('/');
      this.#inside.addSubnet(address, Number(bits), familyOf(address));
    }
  }

  /** Those that were opened from this network. `tables`: the text of /proc/net/tcp, of /proc/net/tcp6, or of both. */
  in(tables: string): readonly OutsideConnection[] {
    const rows = [...tables.matchAll(row)];
    for (const [, , port = '', , , state] of rows) if (state === states.listening) this.#served.add(port);
    const outside = new Set(
      [...new Set(rows.map(([, , , remote = '']) => remote))].filter((hex) => this.#isOutside(addressIn(hex))),
    );
    return rows.flatMap(([, local, localPort = '', remote = '', remotePort = '', state, inode = '']) => {
      const port = Number.parseInt(remotePort, 16);
      if (!outside.has(remote) || local === remote || this.#served.has(localPort) || port === nameServerPort) return [];
      const address = addressIn(remote);
      const target = `${isIPv4(address) ? address : `[${address}]`}:${port}`;
      return { target, ends: `${localPort} ${target}`, inode, isWaiting: state === states.waiting };
    });
  }

  #isOutside(address: string): boolean {
    return !this.#inside.check(address, familyOf(address));
  }
}

const engineBridge = /^(?:docker\d+|br-[\da-f]{12})$/;

/** The addresses of the machine or container of this process, and the subnets of its own containers. */
export function ownAddresses(
  interfaces: ReturnType<typeof networkInterfaces> = networkInterfaces(),
): readonly string[] {
  return Object.entries(interfaces).flatMap(([name, all = []]) =>
    all.map(({ address, cidr }) => (engineBridge.test(name) ? (cidr ?? address) : address)),
  );
}

function familyOf(address: string): 'ipv4' | 'ipv6' {
  return isIPv4(address) ? 'ipv4' : 'ipv6';
}

/** The kernel prints words of 32 bits in the order of the machine. Java reaches IPv4 through mapped addresses. */
function addressIn(hex: string): string {
  const bytes = Buffer.from(hex.replace(/^0{16}FFFF0000/, ''), 'hex').swap32();
  if (bytes.length === 4) return bytes.join('.');
  return new SocketAddress({ address: bytes.toString('hex').replace(/.{4}(?!$)/g, '$&:'), family: 'ipv6' }).address;
}
