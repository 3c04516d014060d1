import type { CustomFault } from '#ports';

/** A rolling upgrade: one member at a time gets the image of the setting `upgrade` and keeps its data. The heal rolls back. */
export const upgrade: CustomFault = {
  objection: ({ upgrade: image = '' }) => (image === '' ? 'specify the new image with --set upgrade=IMAGE' : null),
  inject: async ({ replaceImage, settings: { upgrade: image = '' } }, victims) => {
    for (const victim of victims) await replaceImage(victim, image);
  },
  probe: async ({ hasFirstImage, run }, victims) => {
    const areOld = await Promise.all(victims.map(hasFirstImage));
    const versions = await Promise.all(
      victims.map(async (victim) => `${victim.name} has ${(await run(victim, 'etcd --version | head -n 1')).trim()}`),
    );
    return { isInForce: !areOld.includes(true), evidence: versions.join(', ') };
  },
  heal: async ({ replaceImage }, victims) => {
    for (const victim of victims) await replaceImage(victim, null);
  },
};
