import type { ClusterNode, CustomFault } from '#interfaces';
import { askEtcd } from './ask-etcd.ts';

/** A rolling upgrade: one member at a time gets the image of the setting `upgrade` and keeps its data. The heal rolls back. */
export const upgrade: CustomFault = {
  objection: ({ upgrade: image = '' }) => (image === '' ? 'specify the new image with --set upgrade=IMAGE' : null),
  inject: async ({ replaceImage, settings: { upgrade: image = '' } }, victims) => {
    for (const victim of victims) await replaceImage(victim, image);
  },
  probe: async ({ hasFirstImage }, victims) => {
    const areOld = await Promise.all(victims.map(hasFirstImage));
    const versions = await Promise.all(victims.map(versionText));
    return { isInForce: !areOld.includes(true), evidence: versions.join(', ') };
  },
  heal: async ({ replaceImage }, victims) => {
    for (const victim of victims) await replaceImage(victim, null);
  },
};

/** Asks the server, because the vendor's image has no shell. */
async function versionText(node: ClusterNode): Promise<string> {
  const { version } = (await askEtcd(node, 'maintenance/status', {}).catch(() => ({}))) as { version?: string };
  return version === undefined ? `${node.name} does not report its version` : `${node.name} has etcd ${version}`;
}
