import { SECOND } from '../linux.ts';
import type { Host } from '../machine/host.ts';
import { type Address, addressText } from '../network/addresses.ts';
import type { Thread } from '../processes/thread.ts';
import type { Gap } from '../protocol.ts';

/** A port scan must not fill the report. */
const strangersPerHostMax = 3;
const hiddenPerHostMax = 3;

/** What programs asked for and did not get, although a real machine may have it. Most of them carry on without. */
export class Gaps {
  /** By sentence. `port`: it was dialled. */
  readonly #gaps = new Map<string, Readonly<{ host: string; port: number | null }>>();
  /** For each host, the hidden files that it has asked for last, with the times. */
  readonly #hidden = new Map<Host, Map<string, number>>();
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

  /** The thread asks for a file of /proc or /sys that this machine has. */
  noteHidden({ host, world }: Thread, path: string): void {
    const older = [...(this.#hidden.get(host) ?? [])].filter(([other]) => other !== path);
    this.#hidden.set(host, new Map([...older.slice(1 - hiddenPerHostMax), [path, world.agenda.nowNs]]));
  }

  /** The thread has spun at the end of the run. */
  noteKill({ host, process }: Thread): void {
    this.#gaps.set(`${process.title} spun after the last SIGTERM, and was killed`, { host: host.name, port: null });
    this.#failedHosts.add(host.name);
  }

  /** The main process of a host has ended with an error of its own. */
  noteFailure(host: Host): void {
    this.#failedHosts.add(host.name);
    const sentence = this.#hiddenSentence(host, host.world.agenda.nowNs - SECOND);
    if (sentence !== null) this.#gaps.set(sentence, { host: host.name, port: null });
    this.#hidden.delete(host);
  }

  /** `isKnown`: whether a host has opened the port by now. */
  list(isKnown: (port: number) => boolean): readonly Gap[] {
    const strangers = new Map<string, number>();
    const hidden = [...this.#hidden.keys()].flatMap((host) => {
      const sentence = host.isNode ? this.#hiddenSentence(host, 0) : null;
      return sentence === null ? [] : [{ host: host.name, sentence, isNotable: false }];
    });
    const gaps = [...this.#gaps].flatMap(([sentence, { host, port }]) => {
      if (port === null) return [{ host, sentence, isNotable: this.#failedHosts.has(host) }];
      if (isKnown(port)) return [];
      const count = (strangers.get(host) ?? 0) + 1;
      strangers.set(host, count);
      return count > strangersPerHostMax ? [] : [{ host, sentence, isNotable: true }];
    });
    return [...gaps, ...hidden];
  }

  #hiddenSentence(host: Host, sinceNs: number): string | null {
    const paths = [...(this.#hidden.get(host) ?? [])].filter(([, atNs]) => atNs >= sinceNs);
    const list = paths.map(([path]) => JSON.stringify(path)).join(', ');
    return list === '' ? null : `${host.name} did not find ${list}, which the simulator hides`;
  }
}
