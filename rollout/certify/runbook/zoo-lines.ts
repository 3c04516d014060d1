import { nodesOfBoth, type QuorumSystem, type ZooCfg, zooKeeperSetting } from '#quorums';
import type { StepWords } from './runbook.ts';

type Entries = ZooCfg['entries'];
type ZooWords = Extract<StepWords, { kind: 'zoo.cfg' }>;

/** A host that means every address of the own machine. */
export const wildcardHost: RegExp = /(?<=^|\|)(?:0\.0\.0\.0|\[[0:]+\])(?=:)/g;

/** The lines of the settings in a change of ZooKeeper. They are right for all servers, so an unknown host is a variable such as `$HOST_4`. */
export class ZooLines {
  readonly #words: ZooWords;
  readonly #cluster: readonly string[];

  constructor(words: ZooWords, today: QuorumSystem, candidate: QuorumSystem) {
    this.#words = words;
    this.#cluster = nodesOfBoth(today, candidate);
  }

  /** The servers, groups and weights that give these quorums. A server keeps the address that it has today. */
  of(system: QuorumSystem): Entries {
    const { today, candidate } = this.#words;
    const { servers = [], lines = [] } = zooKeeperSetting(system, this.#cluster) ?? {};
    const addressed = servers.map(({ id, isObserver }) => {
      const key = `server.${id}`;
      const address = today?.entries.get(key) ?? candidate?.entries.get(key) ?? `$HOST_${id}:2888:3888`;
      return [key, withRole(this.#forAll(key, address), isObserver)];
    });
    return new Map(
      [...addressed, ...lines.map((line) => line.split('='))].map(([key = '', value = '']) => [key, value]),
    );
  }

  /** The lines that the user has written for one end; null: it is no file. */
  written(end: 'today' | 'candidate'): Entries | null {
    const entries = this.#words[end]?.entries;
    return entries === undefined ? null : new Map([...entries].map(([key, value]) => [key, this.#forAll(key, value)]));
  }

  /** The two files may come from different servers. Then each has the host that the other one lacks. */
  #forAll(key: string, address: string): string {
    if (address.search(wildcardHost) < 0) return address;
    const hosts = [this.#words.today, this.#words.candidate].flatMap((end) => {
      const known = end?.entries.get(key);
      return known === undefined || known.search(wildcardHost) >= 0 || address.includes('|') ? [] : hostOf(known);
    });
    return address.replaceAll(wildcardHost, () => hosts[0] ?? `$HOST_${key.slice('server.'.length)}`);
  }
}

/** The first host of an address. */
export function hostOf(address: string): string {
  return /^(?:\[[^\]]*\]|[^:]*)/.exec(address)?.[0] ?? '';
}

export function withRole(address: string, isObserver: boolean): string {
  if (!isObserver) return address.replaceAll(/:observer/gi, '');
  return /:observer/i.test(address)
    ? address
    : address.replaceAll(/:participant/gi, '').replace(/:*(?=;|$)/, ':observer');
}
