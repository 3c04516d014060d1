import type { ZooCfg } from './parse-zoo-cfg.ts';

/** A server whose number names another host after a change. */
export type MovedServer = Readonly<{ key: string; from: string; to: string }>;

/** The voters of `today` that have other hosts in `candidate`. If such a host is another machine, it lacks the votes of its number. */
export function movedServers(today: ZooCfg['entries'], candidate: ZooCfg['entries']): readonly MovedServer[] {
  return [...today].flatMap(([key, address]) => {
    if (!key.startsWith('server.') || /:observer\b/i.test(address)) return [];
    const before = hostsOf(address);
    const after = hostsOf(candidate.get(key) ?? '');
    const [from, to] = [before[0], after[0]];
    return from === undefined || to === undefined || before.some((host) => after.includes(host))
      ? []
      : { key, from, to };
  });
}

/** A server may write its own address as 0.0.0.0, which says nothing about its host. */
function hostsOf(address: string): readonly string[] {
  const [peers = ''] = address.toLowerCase().split(';');
  return peers
    .split('|')
    .map((peer) => /^(?:\[[^\]]*\]|[^:]*)/.exec(peer)?.[0] ?? '')
    .filter((host) => !/^(?:0\.0\.0\.0|\[[0:]+\]|)$/.test(host));
}

/** The new numbers of `candidate` whose address is that of another server in `today`. Both would have to run there during the change. */
export function reusedAddresses(today: ZooCfg['entries'], candidate: ZooCfg['entries']): readonly MovedServer[] {
  const placeOf = (address: string): string =>
    hostsOf(address).length === 0 ? '' : (/^.*?:\d+(?=:\d)/.exec(address)?.[0] ?? '');
  const servers = [...today].filter(([key]) => key.startsWith('server.'));
  return [...candidate].flatMap(([key, address]) => {
    const to = key.startsWith('server.') && !today.has(key) ? placeOf(address) : '';
    const [from] = servers.find(([, old]) => to !== '' && placeOf(old) === to) ?? [];
    return from === undefined ? [] : { key, from, to };
  });
}
