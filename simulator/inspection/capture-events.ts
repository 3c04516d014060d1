/** The lines of a capture, which is gzipped JSON. Hosts are indexes, and times count from the start of the simulation. */
import type { Place, RoutedMessage } from '#interfaces';
import type { PacketKind } from '../trace-file/trace-record.ts';

export type CaptureEvent = Readonly<{ atNs: number }> &
  (
    | Readonly<{ is: 'start'; version: 1; epochSeconds: number; hosts: readonly CapturedHost[] }>
    // The time 0 of the history.
    | Readonly<{ is: 'history' }>
    | (Readonly<{ is: 'packet' }> & CapturedPacket)
    // It has the time at which its way ended.
    | (Readonly<{ is: 'message' }> & RoutedMessage)
    | Readonly<{ is: 'fate'; packet: number; fate: Fate }>
    | Readonly<{ is: 'write'; host: number; path: string; size: number; data: string }>
    | Readonly<{ is: 'sync'; host: number; path: string; endNs: number; isDone: boolean }>
    // A thread has come to a call that changes the disk. `address`: of that call in the innermost function of the program's own, from its entry point.
    | Readonly<{
        is: 'call';
        host: number;
        place: Extract<Place, { kind: 'call' }>;
        path: string;
        program: string;
        address?: number;
        /** In place of the address, for a JVM. */
        source?: Readonly<{ file: string; line: number }>;
      }>
    | Readonly<{ is: 'note'; host: number; text: string }>
  );

/** The clients come last. */
export type CapturedHost = Readonly<{ name: string; ip: number }>;

/** Packets count from 0, in the order of their lines. */
export type CapturedPacket = Readonly<{
  kind: PacketKind;
  from: number;
  to: number;
  fromPort: number;
  toPort: number;
  /** Absent: it is the first address of the host. */
  fromIp?: number;
  toIp?: number;
  /** TCP: the end that sends it. The other end of the connection has the same number, but for its lowest bit. */
  end?: number;
  /** In base64. */
  data: string;
  /** The number of the last call with which a node wrote to this socket, as in `Inspection.stop`. */
  write?: number;
  /** The time of that call. The packet may leave some calls later. */
  writtenNs?: number;
  /** Whether it has more bytes of the same writes as the packet before. */
  continues?: true;
}>;

/**
 * A packet without `delivered` or `closed` never arrived. `closed`: no open socket took it. `held`: a fault of the connection kept it back.
 * `cut`: a partition or a dead host did.
 */
export type Fate = 'delivered' | 'closed' | 'held' | 'cut';
