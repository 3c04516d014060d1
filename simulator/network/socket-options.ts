import { constants } from 'node:os';
import { linger, timeval, ucred } from '#simulator/tracer/structures';
import { type SimulatedSysctl, type Sysctls, sysctlNumber } from './sysctls.ts';

const { EINVAL } = constants.errno;

/** Options as `LEVEL/NUMBER`. */
export const OPTION = {
  IP_TTL: '0/2',
  IP_OPTIONS: '0/4',
  IP_PKTINFO: '0/8',
  IP_RECVTTL: '0/12',
  IP_RECVTOS: '0/13',
  IP_MTU: '0/14',
  IP_FREEBIND: '0/15',
  IP_ADD_MEMBERSHIP: '0/35',
  IP_ADD_SOURCE_MEMBERSHIP: '0/39',
  SO_ORIGINAL_DST: '0/80',
  SO_REUSEADDR: '1/2',
  SO_TYPE: '1/3',
  SO_ERROR: '1/4',
  SO_SNDBUF: '1/7',
  SO_RCVBUF: '1/8',
  SO_KEEPALIVE: '1/9',
  SO_LINGER: '1/13',
  SO_REUSEPORT: '1/15',
  SO_PEERCRED: '1/17',
  SO_RCVTIMEO: '1/20',
  SO_SNDTIMEO: '1/21',
  SO_BINDTODEVICE: '1/25',
  SO_TIMESTAMP: '1/29',
  SO_ACCEPTCONN: '1/30',
  SO_TIMESTAMPNS: '1/35',
  SO_TIMESTAMPING: '1/37',
  SO_PROTOCOL: '1/38',
  SO_DOMAIN: '1/39',
  SO_ZEROCOPY: '1/60',
  TCP_NODELAY: '6/1',
  TCP_MAXSEG: '6/2',
  TCP_CORK: '6/3',
  TCP_KEEPIDLE: '6/4',
  TCP_KEEPINTVL: '6/5',
  TCP_KEEPCNT: '6/6',
  TCP_SYNCNT: '6/7',
  TCP_INFO: '6/11',
  TCP_CONGESTION: '6/13',
  TCP_USER_TIMEOUT: '6/18',
  TCP_ULP: '6/31',
  TCP_ZEROCOPY_RECEIVE: '6/35',
  UDP_CORK: '17/1',
  UDP_SEGMENT: '17/103',
  UDP_GRO: '17/104',
  IPV6_UNICAST_HOPS: '41/16',
  IPV6_JOIN_GROUP: '41/20',
  IPV6_V6ONLY: '41/26',
  IPV6_RECVPKTINFO: '41/49',
  IPV6_PKTINFO: '41/50',
  IPV6_RECVHOPLIMIT: '41/51',
  IPV6_RECVTCLASS: '41/66',
} as const;

/** `initial`: the default of Linux, or the setting that has it. `range`: the values that it takes; absent: all. `kept`: what it makes of a value. */
type Rule = Readonly<{
  initial: number | SimulatedSysctl;
  range?: readonly [number, number];
  kept?: (value: number) => number;
}>;

const flag: Rule = { initial: 0, kept: (value) => (value === 0 ? 0 : 1) };
const buffer: Rule = { initial: 212_992, kept: (value) => 2 * Math.min(Math.max(value >>> 0, 2304), 4 * 2 ** 20) };
const rules: Readonly<Record<string, Rule>> = {
  [OPTION.SO_REUSEADDR]: flag,
  [OPTION.SO_REUSEPORT]: flag,
  [OPTION.SO_KEEPALIVE]: flag,
  [OPTION.TCP_NODELAY]: flag,
  [OPTION.TCP_CORK]: flag,
  [OPTION.IPV6_V6ONLY]: { ...flag, initial: 'net.ipv6.bindv6only' },
  [OPTION.SO_SNDBUF]: buffer,
  [OPTION.SO_RCVBUF]: buffer,
  [OPTION.IP_TTL]: { initial: 64 },
  [OPTION.IPV6_UNICAST_HOPS]: { initial: 64 },
  [OPTION.IP_MTU]: { initial: 1500 },
  [OPTION.TCP_MAXSEG]: { initial: 1448 },
  [OPTION.TCP_KEEPIDLE]: { initial: 'net.ipv4.tcp_keepalive_time', range: [1, 32_767] },
  [OPTION.TCP_KEEPINTVL]: { initial: 'net.ipv4.tcp_keepalive_intvl', range: [1, 32_767] },
  [OPTION.TCP_KEEPCNT]: { initial: 'net.ipv4.tcp_keepalive_probes', range: [1, 127] },
  [OPTION.TCP_SYNCNT]: { initial: 'net.ipv4.tcp_syn_retries', range: [1, 127] },
  [OPTION.TCP_USER_TIMEOUT]: { initial: 0, range: [0, 2 ** 31 - 1] },
};
/** The options whose value is a structure, with its size. */
const structures: Readonly<Record<string, number>> = {
  [OPTION.SO_LINGER]: linger.sizeof,
  [OPTION.SO_RCVTIMEO]: timeval.sizeof,
  [OPTION.SO_SNDTIMEO]: timeval.sizeof,
};
/** The defaults of other options that are no numbers. The peer of a TCP socket has no process and no user. */
const defaults: Readonly<Record<string, Buffer>> = {
  [OPTION.IP_OPTIONS]: Buffer.alloc(0),
  [OPTION.SO_BINDTODEVICE]: Buffer.alloc(0),
  [OPTION.TCP_CONGESTION]: Buffer.from('cubic'.padEnd(16, '\0')),
  [OPTION.SO_PEERCRED]: ucred.encode({ pid: 0, uid: -1, gid: -1 }),
};

/** The options of a socket. Those that the simulation does not know are only stored. */
export class SocketOptions {
  /** Those of its host. */
  readonly sysctls: Sysctls | undefined;
  readonly #values: Map<string, Buffer>;

  /** An accepted socket begins with the options of its listener. */
  constructor(sysctls?: Sysctls, inherited?: SocketOptions) {
    this.sysctls = sysctls;
    this.#values = new Map(inherited === undefined ? [] : inherited.#values);
  }

  /** Returns 0, or the negated error number of a value that Linux rejects. */
  set(option: string, value: Buffer): number {
    const rule = rules[option];
    const size = rule === undefined ? structures[option] : 4;
    if (value.length < (size ?? 0)) return -EINVAL;
    const number = rule === undefined ? 0 : value.readInt32LE();
    if (rule?.range !== undefined && (number < rule.range[0] || number > rule.range[1])) return -EINVAL;
    this.#values.set(option, rule?.kept === undefined ? value.subarray(0, size) : intBytes(rule.kept(number)));
    return 0;
  }

  /** Null: it is unknown, and has not been set. */
  bytes(option: string): Buffer | null {
    const rule = rules[option];
    const size = structures[option];
    const initial =
      rule === undefined ? (size === undefined ? null : Buffer.alloc(size)) : intBytes(this.#initial(option));
    return this.#values.get(option) ?? initial ?? defaults[option] ?? null;
  }

  number(option: string): number {
    const value = this.#values.get(option);
    if (value === undefined) return this.#initial(option);
    return value.length < 4 ? (value[0] ?? 0) : value.readInt32LE(); // the options of IPv4 may have one byte
  }

  isOn(option: string): boolean {
    return this.number(option) !== 0;
  }

  /** Whether SO_LINGER makes a `close` reset the connection. */
  get resetsAtClose(): boolean {
    const value = this.#values.get(OPTION.SO_LINGER);
    return value !== undefined && linger.l_onoff.get(value) !== 0 && linger.l_linger.get(value) === 0;
  }

  #initial(option: string): number {
    const initial = rules[option]?.initial ?? 0;
    return typeof initial === 'number' ? initial : sysctlNumber(this.sysctls, initial);
  }
}

export function intBytes(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32LE(value);
  return bytes;
}
