import type { SystemDefinition } from '#definitions';
import { reconfigRequest } from '#quorums';
import { ensemble } from './ensemble.ts';
import { sharedAddress, sharedClientAddress } from './shared-address.ts';
import { ZooKeeperClient } from './zookeeper-client.ts';

/** As in https://zookeeper.apache.org/doc/r3.8.0/zookeeperReconfig.html. It reads the current setting first, so it can be repeated. */
export const reconfigure: NonNullable<SystemDefinition['reconfigure']> = {
  settings: { reconfig: 'yes' },
  perform: async (at, settings, { signal }) => {
    const client = await ZooKeeperClient.connect(at.address, at.port);
    signal.addEventListener('abort', () => client.close(), { once: true });
    // The server that is asked may be about to leave, and must not be listed then.
    const { lines } = ensemble(
      { all: at.all, index: -1 },
      settings,
      (node) => sharedAddress(at, node),
      (node) => `;${sharedClientAddress(at, node)}`,
    );
    const wanted = entriesIn(lines);
    await client.catchUp();
    const current = String((await client.get('/zookeeper/config'))?.data).split('\n');
    // The server spells an address in its own way, and only its role ever changes.
    const before = [...entriesIn(current)].map(([key, value]): readonly [string, string] => {
      const next = wanted.get(key);
      return [key, next?.includes(':observer') === value.includes(':observer') ? next : value];
    });
    const request = reconfigRequest(new Map(before), wanted);
    const version = current.find((line) => line.startsWith('version='))?.replace('version=', '0x');
    if (Object.values(request).some((list) => list !== '')) await client.reconfig(request, BigInt(version ?? -1));
    // Only a later write shows that a quorum of the new servers has taken over.
    await client.catchUp();
  },
};

function entriesIn(lines: readonly string[]): ReadonlyMap<string, string> {
  const entries = lines.map((line) => line.split('=')).map(([key = '', value = '']) => [key, value] as const);
  return new Map(entries.filter(([key]) => /^(?:server|group|weight)\./.test(key)));
}
