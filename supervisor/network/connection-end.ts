import { NativeBuffer, syscall } from '#tracer';
import { Timer } from '../agenda.ts';
import type { Host } from '../host.ts';
import { CALL, ERROR, MESSAGE, MS, POLL, pollNow, US } from '../linux.ts';
import type { PacketKind } from '../trace-record.ts';
import type { Address } from './addresses.ts';
import { nextRetryNs } from './route.ts';
import { newUnixSocket } from './unix-sockets.ts';

type Packet = { readonly kind: PacketKind; readonly atNs: number; data: Buffer };

/** So much unread data makes a unix socket unwritable, which is how a program sees a connect in progress. */
const ballastBytes = 65_536;
/** The bytes that may be on their way to one end. Then the sender's own buffer fills, and its writes wait. */
const windowBytes = 2 ** 20;
const handedBytesMax = 16_384;
const SHUT_WR = 1;
/** SO_LINGER, and the value with which a `close` resets the connection. */
const [lingering, noLingering] = ['1/13', Buffer.from([1, 0, 0, 0, 0, 0, 0, 0])];
const nothing = Buffer.alloc(0);
const transfer = new NativeBuffer(2 ** 18);

/** One end of a TCP connection. It turns what its program writes into packets, and gives the program the packets of its peer. */
export class ConnectionEnd {
  readonly id: number;
  readonly host: Host;
  readonly address: Address;
  peer: ConnectionEnd = this;
  /** Whether the handshake has succeeded. */
  isEstablished = false;
  isClosed = false;
  /** The error that the program has not been told yet; 0: none. */
  error = 0;
  /** The options of the program's socket. */
  options: ReadonlyMap<string, Buffer> | null = null;
  /** The supervisor's half of the program's socket. */
  #half = -1;
  #isReading = false;
  #hasGotFin = false;
  #hasSentFin = false;
  #hasSentReset = false;
  readonly #handed: Buffer[] = [];
  #handedBytes = 0;
  readonly #arriving: Packet[] = [];
  #arrivingBytes = 0;
  #retryNs = 0;
  readonly #timer = new Timer(() => this.#deliver());

  constructor(id: number, host: Host, address: Address) {
    this.id = id;
    this.host = host;
    this.address = address;
  }

  /** Whether a packet from `sender` is delivered now. This end is then used up, and the packet takes no time and is not in the trace. */
  isReachedFrom(sender: ConnectionEnd): boolean {
    const { agenda, network } = this.host.world;
    const route = network.route(sender.host, this.host);
    const { held } = route;
    [this.peer, this.isClosed] = [sender, true];
    this.#arriving.push({ kind: 'FIN', atNs: agenda.nowNs, data: nothing });
    this.#deliver();
    agenda.clear(this.#timer);
    route.held = held; // it counts only the packets of programs
    return this.#arriving.length === 0;
  }

  /** Begins the handshake. `socket` is the program's, and `half` is joined to it. */
  dial(socket: number, half: number): void {
    this.#half = half;
    syscall(CALL.sendto, socket, transfer.address, ballastBytes, MESSAGE.DONT_WAIT);
    this.#send('SYN');
  }

  /** Whether `hand` can take so many bytes now. Those that the program has written to its socket must go first. */
  hasRoomFor(size: number): boolean {
    const isSmall = size > 0 && this.#handedBytes + size <= handedBytesMax;
    return isSmall && this.#isReading && pollNow([{ descriptor: this.#half, events: POLL.IN }]) === 0;
  }

  /** Takes the bytes of a write that the kernel does not run. Reading them from the socket would wake the writer for nothing. */
  hand(bytes: Buffer): void {
    this.#handed.push(bytes);
    this.#handedBytes += bytes.length;
    this.host.world.network.noteHanded(this);
  }

  /** Sends what was handed over. */
  flush(): void {
    if (this.#handedBytes === 0) return;
    this.#handedBytes = 0;
    this.#send('DATA', Buffer.concat(this.#handed.splice(0)));
    this.#update();
  }

  /** Sends what the program has written, or its close. */
  collect(): void {
    this.flush();
    while (this.#isReading) {
      const size = syscall(CALL.read, this.#half, transfer.address, transfer.bytes.length);
      if (size === -ERROR.EAGAIN) return;
      if (size < 0) return this.#reset(); // it has closed the socket with unread data
      if (size === 0 && this.options?.get(lingering)?.equals(noLingering) === true && this.#hasGivenUp())
        return this.#reset();
      this.#hasSentFin = size === 0;
      this.#send(size === 0 ? 'FIN' : 'DATA', Buffer.from(transfer.bytes.subarray(0, size)));
      this.#update();
    }
  }

  #send(kind: PacketKind, data: Buffer = nothing): void {
    const { peer, host } = this;
    const { agenda, network, trace } = host.world;
    const atNs = agenda.nowNs + network.route(host, peer.host).delayNs(data.length, agenda.nowNs);
    trace.addPacket(host, peer.host, kind, data);
    peer.#arrivingBytes += data.length;
    if (peer.#arriving.push({ kind, atNs, data }) === 1) agenda.set(peer.#timer, atNs);
  }

  #deliver(): void {
    const { agenda, network } = this.host.world;
    const route = network.route(this.peer.host, this.host);
    for (let packet = this.#arriving[0]; packet !== undefined; packet = this.#arriving[0]) {
      if (packet.atNs > agenda.nowNs) return agenda.set(this.#timer, packet.atNs);
      if (packet.kind === 'SYN' && this.peer.#hasGivenUp()) return this.peer.#close();
      if (route.isCut) {
        route.held += 1;
        this.#retryNs = nextRetryNs(this.#retryNs);
        return agenda.set(this.#timer, agenda.nowNs + this.#retryNs);
      }
      this.#retryNs = 0;
      this.host.hasNews = true;
      const size = packet.data.length;
      const left = this.#take(packet);
      this.#arrivingBytes -= size - left;
      this.peer.#update();
      // A reset needs no room, and what is before it is lost.
      if (left > 0 && this.peer.#hasSentReset) this.#takeReset();
      else if (left > 0) return agenda.set(this.#timer, agenda.nowNs + (left < size ? 100 * US : 10 * MS));
      this.#arriving.shift();
    }
  }

  /** Returns the number of bytes for which the program has no room yet. */
  #take(packet: Packet): number {
    const { kind } = packet;
    if (this.isClosed) {
      if (kind === 'DATA' || kind === 'SYN-ACK') this.#send('RST');
    } else if (kind === 'DATA') return this.#write(packet);
    else if (kind === 'SYN') {
      this.#half = newUnixSocket();
      this.isEstablished = this.host.world.network.ports.admit(this, this.#half);
      if (this.isEstablished) this.#send('SYN-ACK');
      else this.#reset();
    } else if (kind === 'SYN-ACK') {
      syscall(CALL.read, this.#half, transfer.address, ballastBytes);
      this.isEstablished = true;
    } else if (kind === 'FIN') {
      syscall(CALL.shutdown, this.#half, SHUT_WR);
      this.#hasGotFin = true;
    } else this.#takeReset();
    this.#update();
    return 0;
  }

  /** After a FIN, reads still end in order, and only writes fail. */
  #takeReset(): void {
    if (!this.#hasGotFin) this.error = this.isEstablished ? ERROR.ECONNRESET : ERROR.ECONNREFUSED;
    this.#close();
  }

  #write(packet: Packet): number {
    const size = packet.data.copy(transfer.bytes);
    const written = syscall(CALL.sendto, this.#half, transfer.address, size, MESSAGE.NO_SIGNAL);
    if (written < 0 && written !== -ERROR.EAGAIN) {
      this.collect(); // what the program wrote before its close
      if (!this.isClosed) this.#reset();
      return 0;
    }
    packet.data = packet.data.subarray(Math.max(0, written));
    return packet.data.length;
  }

  #hasGivenUp(): boolean {
    return pollNow([{ descriptor: this.#half, events: 0 }]) > 0;
  }

  #reset(): void {
    this.#close();
    this.#hasSentReset = true;
    this.#send('RST');
  }

  #close(): void {
    if (this.isClosed) return;
    this.isClosed = true;
    this.#update();
    syscall(CALL.close, this.#half);
  }

  #update(): void {
    if (this.#hasGotFin && this.#hasSentFin) this.#close();
    const isOpen = this.isEstablished && !this.isClosed && !this.#hasSentFin;
    const isReading = isOpen && this.peer.#arrivingBytes < windowBytes;
    if (isReading === this.#isReading) return;
    this.#isReading = isReading;
    this.host.world.network.watch(this, this.#half, isReading);
  }
}
