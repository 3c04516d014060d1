import { createHash } from 'node:crypto';
import { appendFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import type { Host } from '../machine/host.ts';
import type { Thread } from '../processes/thread.ts';
import { packetChecksum } from './packet-checksum.ts';
import {
  type LocalEffect,
  localEffects,
  noReceiver,
  onOwnHost,
  type PacketKind,
  packetKinds,
  record,
} from './trace-record.ts';

const recordsPerBlock = 16_384;

/** Writes the trace, and hashes it. */
export class Trace {
  calls = 0;
  packets = 0;
  readonly #path: string;
  readonly #hash = createHash('sha256');
  readonly #block = Buffer.alloc(recordsPerBlock * record.size);
  readonly #view = new DataView(this.#block.buffer);
  #size = 0;

  constructor(path: string) {
    this.#path = path;
  }

  addCall({ host, registers, tid }: Thread): void {
    this.calls += 1;
    this.#add(host, noReceiver, registers.call, tid, 0);
  }

  addPacket(from: Host, to: Host, kind: PacketKind, data: Buffer): void {
    this.packets += 1;
    this.#add(from, to.index, packetKinds.indexOf(kind), data.length, packetChecksum(data, from.world.request.secrets));
  }

  /** Only a run with `tracesEffects` has these, and only until its end. */
  addEffect(host: Host, kind: LocalEffect, size = 0, data?: () => Buffer | string): void {
    const { request, end } = host.world;
    if (request.tracesEffects === true && end === null && (host.isNode || kind === 'history'))
      this.#add(
        host,
        onOwnHost,
        localEffects.indexOf(kind),
        size,
        data === undefined ? 0 : packetChecksum(data(), request.secrets),
      );
  }

  /** Returns the hash. */
  close(): string {
    this.#flush();
    return this.#hash.digest('hex');
  }

  #add(host: Host, receiver: number, kind: number, subject: number, checksum: number): void {
    const view = this.#view;
    const at = this.#size;
    view.setFloat64(at + record.timeNs, host.world.agenda.nowNs, true);
    view.setUint8(at + record.host, host.index);
    view.setUint8(at + record.receiver, receiver);
    view.setUint16(at + record.kind, kind, true);
    view.setUint32(at + record.subject, subject, true);
    view.setUint32(at + record.checksum, checksum, true);
    this.#size += record.size;
    if (this.#size === this.#block.length) this.#flush();
  }

  #flush(): void {
    const bytes = this.#block.subarray(0, this.#size);
    this.#hash.update(bytes);
    appendFileSync(this.#path, gzipSync(bytes, { level: 1 }));
    this.#size = 0;
  }
}
