import { randomBytes } from 'node:crypto';
import type Docker from 'dockerode';
import { OperatingError } from '#foundation';
import { filterRights } from './filter-rights.ts';
import type { PacketFilter } from './holder/protocol.ts';
import { labelsOf } from './labels.ts';
import { removeContainer } from './remove-cluster.ts';
import { ruleSet } from './rule-set.ts';

/** Exit statuses of `probe`. */
const filters: Readonly<Record<number, PacketFilter>> = { 10: 'nft', 11: 'legacy' };

/** Sets the rules in its first argument with each variant of iptables, until one succeeds. */
const probe = `
for try in nft:10 legacy:11; do
  printf %s "$0" | "iptables-\${try%:*}-restore" --wait && exit "\${try#*:}"
done
exit 1`;

const found = new Map<string, Promise<PacketFilter>>();

/**
 * The variant of iptables that works in containers of `image`: a kernel may support only one. The check needs a container, so the result is
 * cached for this process.
 * @throws OperatingError PACKET_FILTER_MISSING when neither works
 */
export function workingPacketFilter(docker: Docker, image: string): Promise<PacketFilter> {
  const known = found.get(image) ?? tryPacketFilters(docker, image);
  found.set(image, known);
  known.catch(() => found.delete(image));
  return known;
}

async function tryPacketFilters(docker: Docker, image: string): Promise<PacketFilter> {
  const name = `ballotproof-packet-filter-${randomBytes(6).toString('hex')}`;
  const rules = ruleSet({ peers: { n2: '198.18.0.11' }, cutSenders: ['n2'], ports: { peer: 1, client: 2 } });
  try {
    const container = await docker.createContainer({
      name,
      Image: image,
      Labels: { ...labelsOf({ runId: 'packet-filter', runDirectory: process.cwd(), cluster: name }) },
      User: '0:0',
      Entrypoint: ['/bin/sh', '-c', probe],
      Cmd: [rules],
      HostConfig: { NetworkMode: 'none', ...filterRights },
    });
    await container.start();
    const { StatusCode } = (await container.wait()) as Readonly<{ StatusCode: number }>;
    const filter = filters[StatusCode];
    if (filter !== undefined) return filter;
    const output = String(await container.logs({ stdout: true, stderr: true })).replaceAll(/[^\x20-\x7E]+/g, ' ');
    throw new OperatingError(
      'PACKET_FILTER_MISSING',
      `containers cannot filter packets with either nftables or legacy iptables (${output.trim()}). Load the kernel module nf_tables or iptable_filter, or use --environment process.`,
    );
  } finally {
    await removeContainer(docker, name);
  }
}
