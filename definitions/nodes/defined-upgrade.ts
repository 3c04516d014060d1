import type { NodeForm } from '#harness/plan';
import type { Upgrade } from '#interfaces';
import type { Settings, SystemDefinition } from '../definition.ts';
import { declaredRoles } from '../roles/declared-roles.ts';
import { sampleLaunch } from './sample-launch.ts';
import { imageSource, versionNumber } from './versions.ts';

/** `settings`: those that differ on an upgraded node. */
export type DefinedUpgrade = Omit<Upgrade, 'nodes'> & Readonly<{ settings: Settings }>;

/** The upgrade of a run, from the key `upgrade` and from `--set upgrade`. Null: there is none, or it would not change these nodes. */
export function definedUpgrade(
  definition: SystemDefinition,
  settings: Settings,
  { form, isVirtual }: Readonly<{ form: NodeForm; isVirtual: boolean }>,
): DefinedUpgrade | null {
  const { versions, upgrade } = definition;
  const named = upgradeImage(definition, settings);
  const { upgrade: wanted = '' } = versions === undefined ? {} : settings;
  const changed: Settings = { ...upgrade, ...(wanted !== '' && named === null && { version: wanted }) };
  const after = { ...settings, ...changed };
  const words = [...Object.entries(changed).map((entry) => entry.join('=')), ...(named === null ? [] : [named])];
  const base = { text: words.join(', '), settings: changed };
  if (form === 'image') {
    const image = imageSource(definition, after, named);
    const isOther = named !== null || JSON.stringify(image) !== JSON.stringify(imageSource(definition, settings, null));
    if (image !== null && isOther) return { ...base, image };
  } else if (named !== null) return null;
  else if (versions !== undefined && after['version'] !== settings['version'])
    return isVirtual ? { ...base, version: { version: after['version'] ?? '', ...versions } } : null;
  const differs = (role: SystemDefinition): boolean =>
    sampleLaunch(role, form, after) !== sampleLaunch(role, form, settings);
  return declaredRoles(definition).some((role) => differs(role.definition)) ? base : null;
}

/** The image that `--set upgrade` names; null: it names a version, or nothing. */
export function upgradeImage({ versions }: SystemDefinition, { upgrade = '' }: Settings): string | null {
  return versions === undefined || upgrade === '' || versionNumber.test(upgrade) ? null : upgrade;
}
