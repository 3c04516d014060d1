import { type Agenda, Timer } from '../clock/agenda.ts';
import { OPTION, type SocketOptions } from './socket-options.ts';

/** What the timeouts need from their end of a connection. */
export interface TimedConnection {
  readonly options: SocketOptions;
  readonly isEstablished: boolean;
  /** Whether what it has sent still cannot be acknowledged. */
  isStuck(): boolean;
  /** Sends a keepalive probe. Returns whether the peer answers, which may be with a reset. */
  probe(): boolean;
  timeOut(): void;
}

const MS = 1e6;
const SECOND = 1e9;
/** The least and the longest pause before Linux sends a packet again. */
const retryNs = { min: 200 * MS, max: 120 * SECOND } as const;
/** The default of `tcp_retries2` gives this. */
const kernelLimitNs = 924_600 * MS;
/** Linux sends the last packets of a closed socket again after 0.2, 0.6, 1.4, … seconds. With the default of `tcp_orphan_retries`, this is the last time. */
export const orphanLimitNs: number = 51 * SECOND;
/** A connect fails when three ARP requests have got no answer. */
export const arpLimitNs: number = 3 * SECOND;

/** Decides when Linux gives up on a peer: while it connects, while data is not acknowledged, or after keepalive probes. */
export class Timeouts {
  readonly #agenda: Agenda;
  readonly #connection: TimedConnection;
  readonly #timer = new Timer(() => this.#look());
  /** Null: all that was sent is acknowledged, or is on its way. */
  #stuckSinceNs: number | null = null;
  #heardAtNs = 0;
  /** The probes without an answer. */
  #probes = 0;
  #hasEnded = false;

  constructor(agenda: Agenda, connection: TimedConnection) {
    this.#agenda = agenda;
    this.#connection = connection;
  }

  /** Whether Linux would send something of this end again. */
  get awaitsAcknowledgement(): boolean {
    return this.#stuckSinceNs !== null;
  }

  /** A packet of this end, or its acknowledgement, did not get through. */
  noteStuck(): void {
    if (this.#stuckSinceNs !== null || this.#hasEnded) return;
    this.#stuckSinceNs = this.#agenda.nowNs;
    this.#lookAt(this.#agenda.nowNs + retryNs.min);
  }

  noteAcknowledged(): void {
    this.#stuckSinceNs = null;
    this.noteHeard();
  }

  /** A packet of the peer has arrived. */
  noteHeard(): void {
    this.#heardAtNs = this.#agenda.nowNs;
    this.#probes = 0;
  }

  /** Call it when the connection is established, and when its options change. */
  review(): void {
    if (this.#stuckSinceNs === null && this.#probes === 0) this.#awaitIdleness();
  }

  end(): void {
    this.#hasEnded = true;
    this.#agenda.clear(this.#timer);
  }

  #look(): void {
    const { nowNs } = this.#agenda;
    if (this.#stuckSinceNs !== null && !this.#connection.isStuck()) this.noteAcknowledged();
    if (this.#stuckSinceNs === null) return this.#keepAlive();
    const deadlineNs = this.#stuckSinceNs + this.#patienceNs();
    if (nowNs >= deadlineNs) this.#connection.timeOut();
    else this.#lookAt(Math.min(deadlineNs, nowNs + retryNs.min));
  }

  #patienceNs(): number {
    const { options, isEstablished } = this.#connection;
    const userNs = options.number(OPTION.TCP_USER_TIMEOUT) * MS;
    // It counts from the first repetition.
    if (isEstablished) return userNs === 0 ? kernelLimitNs : retryNs.min + userNs;
    let synNs = 0;
    for (let tries = 0; tries <= options.number(OPTION.TCP_SYNCNT); tries += 1)
      synNs += Math.min(2 ** tries * SECOND, retryNs.max);
    return userNs === 0 ? synNs : Math.min(synNs, Math.max(SECOND, userNs));
  }

  #keepAlive(): void {
    const { options } = this.#connection;
    const { nowNs } = this.#agenda;
    const silentNs = nowNs - this.#heardAtNs;
    if (!this.#probesPeer || silentNs < options.number(OPTION.TCP_KEEPIDLE) * SECOND) return this.#awaitIdleness();
    const userNs = options.number(OPTION.TCP_USER_TIMEOUT) * MS;
    const isOver =
      userNs === 0 ? this.#probes >= options.number(OPTION.TCP_KEEPCNT) : this.#probes > 0 && silentNs >= userNs;
    if (isOver) return this.#connection.timeOut();
    if (this.#connection.probe()) this.noteHeard();
    else this.#probes += 1;
    this.#lookAt(nowNs + options.number(OPTION.TCP_KEEPINTVL) * SECOND);
  }

  #awaitIdleness(): void {
    if (!this.#probesPeer) return;
    this.#lookAt(this.#heardAtNs + this.#connection.options.number(OPTION.TCP_KEEPIDLE) * SECOND);
  }

  get #probesPeer(): boolean {
    return this.#connection.isEstablished && this.#connection.options.isOn(OPTION.SO_KEEPALIVE);
  }

  #lookAt(atNs: number): void {
    if (!this.#hasEnded) this.#agenda.set(this.#timer, Math.max(atNs, this.#agenda.nowNs));
  }
}
