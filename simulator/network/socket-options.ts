import { constants } from 'node:os';

const { EINVAL } = constants.errno;

/** Options by level and name. */
export const OPTION = {
  TIME_TO_LIVE: '0/2',
  IP_OPTIONS: '0/4',
  MTU: '0/14',
  FREE_BIND: '0/15',
  REUSE_ADDRESS: '1/2',
  TYPE: '1/3',
  ERROR: '1/4',
  SEND_BUFFER: '1/7',
  RECEIVE_BUFFER: '1/8',
  KEEP_ALIVE: '1/9',
  LINGER: '1/13',
  REUSE_PORT: '1/15',
  PEER: '1/17',
  RECEIVE_TIMEOUT: '1/20',
  SEND_TIMEOUT: '1/21',
  DEVICE: '1/25',
  LISTENS: '1/30',
  PROTOCOL: '1/38',
  DOMAIN: '1/39',
  NO_DELAY: '6/1',
  SEGMENT_SIZE: '6/2',
  CORK: '6/3',
  KEEP_IDLE: '6/4',
  KEEP_INTERVAL: '6/5',
  KEEP_COUNT: '6/6',
  SYN_COUNT: '6/7',
  INFO: '6/11',
  CONGESTION: '6/13',
  USER_TIMEOUT: '6/18',
  HOP_LIMIT: '41/16',
  IPV6_ONLY: '41/26',
} as const;

/** `initial`: the default of Linux. `range`: the values that it takes; absent: all. `kept`: what it makes of a value. */
type Rule = Readonly<{ initial: number; range?: readonly [number, number]; kept?: (value: number) => number }>;

const flag: Rule = { initial: 0, kept: (value) => (value === 0 ? 0 : 1) };
const buffer: Rule = { initial: 212_992, kept: (value) => 2 * Math.min(Math.max(value >>> 0, 2304), 4 * 2 ** 20) };
const rules: Readonly<Record<string, Rule>> = {
  [OPTION.REUSE_ADDRESS]: flag,
  [OPTION.REUSE_PORT]: flag,
  [OPTION.KEEP_ALIVE]: flag,
  [OPTION.NO_DELAY]: flag,
  [OPTION.CORK]: flag,
  [OPTION.IPV6_ONLY]: flag,
  [OPTION.SEND_BUFFER]: buffer,
  [OPTION.RECEIVE_BUFFER]: buffer,
  [OPTION.TIME_TO_LIVE]: { initial: 64 },
  [OPTION.HOP_LIMIT]: { initial: 64 },
  [OPTION.MTU]: { initial: 1500 },
  [OPTION.SEGMENT_SIZE]: { initial: 1448 },
  [OPTION.KEEP_IDLE]: { initial: 7200, range: [1, 32_767] },
  [OPTION.KEEP_INTERVAL]: { initial: 75, range: [1, 32_767] },
  [OPTION.KEEP_COUNT]: { initial: 9, range: [1, 127] },
  [OPTION.SYN_COUNT]: { initial: 6, range: [1, 127] },
  [OPTION.USER_TIMEOUT]: { initial: 0, range: [0, 2 ** 31 - 1] },
};
/** The options whose value is a structure, with its size. */
const structures: Readonly<Record<string, number>> = {
  [OPTION.LINGER]: 8,
  [OPTION.RECEIVE_TIMEOUT]: 16,
  [OPTION.SEND_TIMEOUT]: 16,
};
/** The defaults of other options that are no numbers. The peer of a TCP socket has no process and no user. */
const defaults: Readonly<Record<string, Buffer>> = {
  [OPTION.IP_OPTIONS]: Buffer.alloc(0),
  [OPTION.DEVICE]: Buffer.alloc(0),
  [OPTION.CONGESTION]: Buffer.from('cubic'.padEnd(16, '\0')),
  [OPTION.PEER]: Buffer.concat([0, -1, -1].map(intBytes)),
};

/** The options of a socket. Those that the simulation does not know are only stored. */
export class SocketOptions {
  readonly #values: Map<string, Buffer>;

  /** An accepted socket begins with the options of its listener. */
  constructor(inherited?: SocketOptions) {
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
    const [rule, size] = [rules[option], structures[option]];
    const initial = rule === undefined ? (size === undefined ? null : Buffer.alloc(size)) : intBytes(rule.initial);
    return this.#values.get(option) ?? initial ?? defaults[option] ?? null;
  }

  number(option: string): number {
    const value = this.#values.get(option);
    if (value === undefined) return rules[option]?.initial ?? 0;
    return value.length < 4 ? (value[0] ?? 0) : value.readInt32LE(); // the options of IPv4 may have one byte
  }

  isOn(option: string): boolean {
    return this.number(option) !== 0;
  }

  /** Whether SO_LINGER makes a `close` reset the connection. */
  get resetsAtClose(): boolean {
    return this.isOn(OPTION.LINGER) && this.#values.get(OPTION.LINGER)?.readInt32LE(4) === 0;
  }
}

export function intBytes(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32LE(value);
  return bytes;
}
