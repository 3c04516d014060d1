import { type Agenda, Timer } from '../clock/agenda.ts';
import { OPTION, type SocketOptions } from './socket-options.ts';
import { type Sysctls, sysctlNumber } from './sysctls.ts';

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
/** Linux takes this for a `tcp_orphan_retries` of 0. */
const usualOrphanRetries = 8;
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
    if (isEstablished && userNs > 0) return retryNs.min + userNs; // it counts from the first repetition
    if (isEstablished) return pausesNs(retryNs.min, sysctlNumber(options.sysctls, 'net.ipv4.tcp_retries2') + 1);
    const synNs = pausesNs(SECOND, options.number(OPTION.TCP_SYNCNT) + 1);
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

/** When Linux sends the last packets of a closed socket for the last time. */
export function orphanLimitNs(sysctls: Sysctls | undefined): number {
  return pausesNs(retryNs.min, sysctlNumber(sysctls, 'net.ipv4.tcp_orphan_retries') || usualOrphanRetries);
}

/** The sum of the pauses after so many tries to send a packet. Each is twice as long as the one before. */
function pausesNs(firstNs: number, tries: number): number {
  let sumNs = 0;
  for (let earlier = 0; earlier < tries; earlier += 1) sumNs += Math.min(2 ** earlier * firstNs, retryNs.max);
  return sumNs;
}
