import { randomBytes } from 'node:crypto';
import { Readable } from 'node:stream';
import { pack } from 'tar-stream';
import { describe, expect, test } from 'vitest';
import { type Engine, engineOrThrow } from './engine.ts';
import { Holder } from './holder.ts';
import { clusterLabel, labelsOf } from './labels.ts';
import { ensureNodeImage } from './node-image.ts';
import { workingPacketFilter } from './packet-filter.ts';
import { removeLabelled } from './remove-cluster.ts';
import { ruleSet } from './rule-set.ts';
import { createRunNetwork } from './run-network.ts';
import { nodeAddress } from './subnet.ts';

const name = `ballotproof-packet-filter-test-${randomBytes(4).toString('hex')}`;

describe('a packet filter in containers', { tags: ['docker'] }, () => {
  test('falls back to the legacy filter if nftables does not work', async () => {
    const engine = await engineOrThrow();
    const { docker } = engine;
    const image = await imageWithoutNft(engine);
    const labels = labelsOf({ runId: 'packet-filter-test', runDirectory: '/nowhere', cluster: name });
    try {
      const packetFilter = await workingPacketFilter(docker, image);
      expect(packetFilter).toBe('legacy');
      const { subnet } = await createRunNetwork(docker, { name, labels });
      const address = nodeAddress(subnet, 0);
      const holder = await Holder.start({
        docker,
        node: 'n1',
        name,
        image,
        network: name,
        address,
        labels,
        packetFilter,
        hosts: {},
        ports: null,
      });
      await holder.setRules(ruleSet({ peers: { n2: nodeAddress(subnet, 1) }, cutSenders: [], ports: null }));
      expect([...(await holder.counters()).keys()]).toEqual(['n2', 'clients']);
    } finally {
      await removeLabelled(docker, `${clusterLabel}=${name}`);
      await docker.getImage(image).remove();
    }
  });
});

/** The image of the nodes as on a kernel without nftables: `iptables-nft-restore` fails. */
async function imageWithoutNft(engine: Engine): Promise<string> {
  const { docker } = engine;
  const context = pack();
  const steps = ['cd /usr/sbin', 'rm iptables-nft-restore', 'ln -s /bin/false iptables-nft-restore'];
  context.entry({ name: 'Dockerfile' }, `FROM ${await ensureNodeImage(engine)}\nUSER 0\nRUN ${steps.join(' && ')}\n`);
  context.finalize();
  const progress = await docker.buildImage(Readable.from(context), { t: name, networkmode: 'none' });
  await new Promise((resolve) => docker.modem.followProgress(progress, resolve));
  return name;
}
