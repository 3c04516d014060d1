import { appendFileSync, readlinkSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { maskSecrets, orElse } from '#foundation';
import type { RoutedMessage } from '#interfaces';
import { spansOf } from '#simulator/tracer';
import type { Visit } from '../aim/place-of-call.ts';
import type { Host } from '../machine/host.ts';
import { type Address, isLoopback } from '../network/addresses.ts';
import { nodePlaces } from '../places.ts';
import type { Descriptor } from '../processes/descriptor.ts';
import type { Thread } from '../processes/thread.ts';
import type { PacketKind } from '../trace-file/trace-record.ts';
import type { World } from '../world.ts';
import type { CapturedPacket, CaptureEvent, Fate } from './capture-events.ts';
import { maskedEvents } from './masked-events.ts';

/** One side of a packet. `id`: that of its end of a TCP connection. */
export type Endpoint = Readonly<{ host: Host; address: Address; id?: number }>;

export type Write = Required<Pick<CapturedPacket, 'write' | 'writtenNs'>>;

const blockBytes = 2 ** 20;
const writtenBytesMax = 256;

/** Writes down packets with their bytes, and what happens to disks and nodes. It draws no random number and takes no virtual time. */
export class Capture {
  readonly #world: World;
  readonly #path: string;
  /** With secrets, the events wait for the end, because the rest of a secret may follow. */
  readonly #waiting: CaptureEvent[] | null;
  #lines = '';
  #packets = 0;

  constructor(world: World, path: string) {
    this.#world = world;
    this.#path = path;
    this.#waiting = Object.keys(world.request.secrets).length > 0 ? [] : null;
    const hosts = world.hosts.map(({ name, ip }) => ({ name, ip }));
    this.#add({ is: 'start', atNs: 0, version: 1, epochSeconds: world.request.epochSeconds, hosts });
  }

  beginHistory(): void {
    this.#add({ is: 'history', atNs: this.#nowNs });
  }

  /** Returns the number of the packet. */
  packet(
    kind: PacketKind,
    [from, to]: readonly [Endpoint, Endpoint],
    data: Buffer,
    { write, continues = false }: Readonly<{ write?: Write | undefined; continues?: boolean }> = {},
  ): number {
    this.#add({
      is: 'packet',
      atNs: this.#nowNs,
      kind,
      from: from.host.index,
      to: to.host.index,
      fromPort: from.address.port,
      toPort: to.address.port,
      ...(isMoved(from) && { fromIp: from.address.ip }),
      ...(isMoved(to) && { toIp: to.address.ip }),
      data: data.toString('base64'),
      ...(from.id !== undefined && { end: from.id }),
      ...(write !== undefined && data.length > 0 && write),
      ...(continues && { continues }),
    });
    return this.#packets++;
  }

  fate(packet: number | undefined, fate: Fate): void {
    if (packet !== undefined) this.#add({ is: 'fate', atNs: this.#nowNs, packet, fate });
  }

  message(message: RoutedMessage): void {
    this.#add({ is: 'message', atNs: this.#nowNs, ...message });
  }

  /** The thread has come to a call to its disk, which a fault may still prevent. */
  call({ host, process }: Thread, { place, detail: path, functions: [innermost] }: Visit): void {
    if (place.kind !== 'call' || place.call === 'open' || place.call === 'read') return;
    const { callAt: address, source } = innermost ?? {};
    const where = { ...(address !== undefined && { address }), ...(source && { source }) };
    this.#add({ is: 'call', atNs: this.#nowNs, host: host.index, place, path, program: process.name, ...where });
  }

  /** The thread is about to write to its disk. */
  write(thread: Thread, file: Descriptor, size: number): void {
    const [first] = thread.callName.includes('write') ? spansOf(thread.memory, thread.args) : [];
    // A secret may reach across the cut.
    const bytes = Buffer.from(
      first ? thread.memory.read(first.address, Math.min(first.length, 2 * writtenBytesMax)) : [],
    );
    maskSecrets(bytes, this.#world.request.secrets);
    const data = bytes.toString('base64', 0, writtenBytesMax);
    this.#add({ is: 'write', atNs: this.#nowNs, host: thread.host.index, path: pathOf(thread.host, file), size, data });
  }

  /** The thread begins a sync. Call the result at its end. */
  sync(thread: Thread): (isDone: boolean) => void {
    const { host, args } = thread;
    const file = args.descriptor === undefined ? null : thread.inspect(args.descriptor);
    const atNs = this.#nowNs;
    const path = file === null ? `(${thread.callName})` : pathOf(host, file);
    return (isDone) => this.#add({ is: 'sync', atNs, host: host.index, path, endNs: this.#nowNs, isDone });
  }

  note(host: Host, text: string): void {
    this.#add({ is: 'note', atNs: this.#nowNs, host: host.index, text });
  }

  close(): void {
    for (const event of maskedEvents(this.#waiting?.splice(0) ?? [], this.#world.request.secrets)) this.#write(event);
    this.#flush();
  }

  #flush(): void {
    appendFileSync(this.#path, gzipSync(this.#lines, { level: 1 }));
    this.#lines = '';
  }

  get #nowNs(): number {
    return this.#world.agenda.nowNs;
  }

  #add(event: CaptureEvent): void {
    if (this.#waiting === null) this.#write(event);
    else this.#waiting.push(event);
  }

  #write(event: CaptureEvent): void {
    this.#lines += `${JSON.stringify(event)}\n`;
    if (this.#lines.length > blockBytes) this.#flush();
  }
}

function isMoved({ host, address: { ip } }: Endpoint): boolean {
  return host.formerIps.size > 0 && ip !== host.firstIp && !isLoopback(ip);
}

function pathOf({ name }: Host, { copy }: Descriptor): string {
  return orElse(() => readlinkSync(`/proc/self/fd/${copy}`), '?').replace(`${nodePlaces(name).directory}/`, '');
}
