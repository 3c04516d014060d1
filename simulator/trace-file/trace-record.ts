/**
 * The trace is a gzip file of records. Each is a system call of a node or a packet, without addresses and other arguments, which may
 * differ between equal runs. A run with `tracesEffects` also has `localEffects`, and a comparable one lacks the writes to logs.
 */
export const record = {
  /** A double. */
  timeNs: 0,
  /** One byte: the index of the thread's host, or of the sender. */
  host: 8,
  /** One byte: the index of the receiver, `noReceiver` for a call, or `onOwnHost` for a local effect. */
  receiver: 9,
  /** Two bytes: the number of the call, or the index in `packetKinds` or `localEffects`. */
  kind: 10,
  /** Four bytes: the id of the thread, the size of the data, or the status of an exit as a shell reports it. */
  subject: 12,
  /** Four bytes: the CRC-32 of the data, without its secrets. */
  checksum: 16,
  size: 20,
} as const;

export const noReceiver = 255;
export const onOwnHost = 254;

export const packetKinds = ['SYN', 'SYN-ACK', 'DATA', 'FIN', 'RST', 'UDP', 'ICMP'] as const;
export type PacketKind = (typeof packetKinds)[number];

/** Changes to the disk of a node, the end of its main process, and the time 0 of the history. `synced` is the end of a `sync`. */
export const localEffects = ['write', 'truncation', 'name', 'sync', 'synced', 'exit', 'history'] as const;
export type LocalEffect = (typeof localEffects)[number];
