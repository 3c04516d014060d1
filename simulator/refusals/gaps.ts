import { type Address, addressText } from '../network/addresses.ts';
import type { Thread } from '../processes/thread.ts';
import type { Gap } from '../protocol.ts';

/** A port scan must not fill the report. */
const strangersPerHostMax = 3;

/** What programs asked for and did not get, although a real machine may have it. Most of them carry on without. */
export class Gaps {
  /** By sentence. `port`: it was dialled. */
  readonly #gaps = new Map<string, Readonly<{ host: string; port: number | null }>>();
  readonly #failedHosts = new Set<string>();

  /** The thread gets the error `error`, because `what` is not simulated. */
  noteMissing({ host, process }: Thread, what: string, error: string): void {
    const sentence = `${process.title} got ${error} for ${what}, which is not simulated`;
    this.#gaps.set(sentence, { host: host.name, port: null });
  }

  /** The thread sends to a loopback port that no host has so far. */
  noteStranger({ host, process }: Thread, address: Address, isDatagram: boolean): void {
    const outcome = isDatagram ? 'lost a datagram' : 'got ECONNREFUSED';
    const sentence = `${process.title} ${outcome} for ${addressText(address)}, which is outside the simulated cluster`;
    this.#gaps.set(sentence, { host: host.name, port: address.port });
  }

  /** The thread opens a file that only the real /tmp has. */
  noteUnseen({ host, process }: Thread, path: string): void {
    const sentence = `${process.title} did not see ${JSON.stringify(path)}, because its /tmp has only what its command names`;
    this.#gaps.set(sentence, { host: host.name, port: null });
  }

  /** The thread has spun at the end of the run. */
  noteKill({ host, process }: Thread): void {
    this.#gaps.set(`${process.title} spun after the last SIGTERM, and was killed`, { host: host.name, port: null });
    this.noteFailure(host.name);
  }

  /** The main process of a host has ended with an error of its own. */
  noteFailure(host: string): void {
    this.#failedHosts.add(host);
  }

  /** `isKnown`: whether a host has opened the port by now. */
  list(isKnown: (port: number) => boolean): readonly Gap[] {
    const strangers = new Map<string, number>();
    return [...this.#gaps].flatMap(([sentence, { host, port }]) => {
      if (port === null) return [{ host, sentence, isNotable: this.#failedHosts.has(host) }];
      if (isKnown(port)) return [];
      const count = (strangers.get(host) ?? 0) + 1;
      strangers.set(host, count);
      return count > strangersPerHostMax ? [] : [{ host, sentence, isNotable: true }];
    });
  }
}
