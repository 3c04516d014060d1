/**
 * The trace is a gzip file of records. Each is a system call of a node or a packet, without addresses and other arguments, which may
 * differ between equal runs.
 */
export const record = {
  /** A double. */
  timeNs: 0,
  /** One byte: the index of the thread's host, or of the sender. */
  host: 8,
  /** One byte: the index of the receiver, or `noReceiver` for a call. */
  receiver: 9,
  /** Two bytes: the number of the call, or the index in `packetKinds`. */
  kind: 10,
  /** Four bytes: the id of the thread, or the size of the packet. */
  subject: 12,
  /** Four bytes: the CRC-32 of the packet. */
  checksum: 16,
  size: 20,
} as const;

export const noReceiver = 255;

export const packetKinds = ['SYN', 'SYN-ACK', 'DATA', 'FIN', 'RST', 'UDP', 'ICMP'] as const;
export type PacketKind = (typeof packetKinds)[number];
