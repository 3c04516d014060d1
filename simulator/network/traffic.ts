import type { Contacts, NodeTraffic } from '#interfaces';
import { MS, SECOND } from '../linux.ts';
import type { Host } from '../machine/host.ts';
import type { ContainerMount } from '../protocol.ts';
import { RequestTimes } from './request-times.ts';

/** The data of a start comes within the first time after the start, and within the second after its first byte. */
const startNs = { most: 10 * SECOND, talk: SECOND } as const;
/** The probes of the controller repeat a few requests. With this many different ones, the workload uses the node. */
const requestsMin = 8;
const keptBytes = 200;

/** Notes when a host exchanges data with others, which shows whether it works. It has no effect on the run. */
export class Traffic {
  readonly requestTimes: RequestTimes = new RequestTimes();
  readonly #host: Host;
  #startedNs = 0;
  /** The first byte of the present life. */
  #firstNs: number | null = null;
  #sentNs: number | null = null;
  #firstWorkNs: number | null = null;
  #lastWorkNs: number | null = null;
  #wasCalled = false;
  #hasTalked = false;
  readonly #packets = new Map<string, number>();
  readonly #callers = new Set<string>();
  readonly #requestsOfClients = new Set<string>();
  #volumes: readonly Readonly<{ id: string; isReadOnly: boolean }>[] = [];

  constructor(host: Host) {
    this.#host = host;
  }

  get summary(): NodeTraffic {
    const { agenda, network, nodes } = this.#host.world;
    const ago = (atNs: number | null): number | null => (atNs === null ? null : (agenda.nowNs - atNs) / MS);
    const calls = network.callsOf(this.#host);
    const others = nodes.flatMap(({ traffic }) => (traffic === this ? [] : traffic.#volumes.map(({ id }) => id)));
    return {
      sentAgoMs: ago(this.#sentNs),
      firstWorkAgoMs: ago(this.#firstWorkNs),
      lastWorkAgoMs: ago(this.#lastWorkNs),
      wasCalled: this.#wasCalled || this.#requestsOfClients.size >= requestsMin,
      hasTalked: this.#hasTalked,
      link: calls.some(({ isUnanswered }) => isUnanswered) ? 'waiting' : calls.length > 0 ? 'open' : 'none',
      sharesFiles: this.#volumes.some(({ id, isReadOnly }) => !isReadOnly && others.includes(id)),
    };
  }

  /** By their senders. */
  get packets(): readonly (readonly [string, number])[] {
    return [...this.#packets];
  }

  get contacts(): Contacts {
    return { callers: [...this.#callers], callees: [] };
  }

  noteMounts(mounts: readonly ContainerMount[]): void {
    this.#volumes = mounts.flatMap((mount) => {
      if (mount.kind === 'memory') return [];
      const owner = mount.kind === 'disk' ? (mount.node ?? this.#host.name) : '';
      return { id: `${owner}:${mount.name}`, isReadOnly: mount.isReadOnly === true };
    });
  }

  beginLife(): void {
    [this.#startedNs, this.#firstNs] = [this.#host.world.agenda.nowNs, null];
  }

  /** Forgets the work so far, which may have been a migration. */
  beginServing(): void {
    [this.#firstWorkNs, this.#lastWorkNs] = [null, null];
  }

  noteSent(to: Host): void {
    if (!this.#isOtherNode(to)) return;
    this.#sentNs = this.#host.world.agenda.nowNs;
    if (this.#isStarting()) return;
    this.#firstWorkNs ??= this.#sentNs;
    this.#lastWorkNs = this.#sentNs;
  }

  /** `isRequest`: the sender has opened the connection. */
  noteReceived(from: Host, data: Buffer, isRequest: boolean): void {
    if (isRequest && from !== this.#host) this.requestTimes.note(from);
    if (this.#isOtherNode(from)) {
      this.#packets.set(from.name, (this.#packets.get(from.name) ?? 0) + 1);
      if (isRequest) this.#callers.add(from.name);
      this.#wasCalled ||= isRequest;
      this.#hasTalked ||= !this.#isStarting();
    } else if (isRequest && !from.isNode && this.#requestsOfClients.size < requestsMin)
      this.#requestsOfClients.add(data.toString('latin1', 0, keptBytes));
  }

  /** It has closed a connection to another node, after a request. The end of its program closes them too, which shows nothing. */
  noteHangUp(): void {
    this.#hasTalked ||= this.#host.main?.hasEnded === false;
  }

  #isOtherNode(host: Host): boolean {
    return host.isNode && host !== this.#host;
  }

  #isStarting(): boolean {
    const { nowNs } = this.#host.world.agenda;
    this.#firstNs ??= nowNs;
    return nowNs - this.#startedNs < startNs.most && nowNs - this.#firstNs < startNs.talk;
  }
}
