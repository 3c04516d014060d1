import { UsageError } from '#foundation';
import { type NodeForm } from '#harness/plan';
import type { ImageSource } from '#interfaces';
import type { Settings, SystemDefinition } from '../definition.ts';
import type { DefinitionData } from '../schema/key-types.ts';

/** The form of a version. */
export const versionNumber: RegExp = /^\d+(\.\d+)*$/;

/** The settings of a definition with their defaults. `versions` adds the settings `version` and `upgrade`. */
export function defaultSettings({
  versions,
  settings = {},
}: Pick<SystemDefinition, 'versions' | 'settings'>): Settings {
  return versions === undefined ? settings : { version: '', upgrade: '', ...settings };
}

/** What is wrong with `versions` of a definition; null if nothing is. */
export function versionsObjection(definition: DefinitionData & Readonly<{ process?: unknown }>): string | null {
  const { versions, settings, packages, image, dockerfile, compose, containers } = definition;
  if (versions === undefined) return null;
  if ((versions.conda ?? versions.debian) === undefined) return '"versions" is empty; add "conda", "debian" or both.';
  const version = settings?.['version'] ?? '';
  if (version !== '') {
    return versionNumber.test(version) ? null : `the setting "version" takes a number such as 12.3, not "${version}".`;
  }
  return (packages ?? image ?? dockerfile ?? compose ?? containers ?? definition.process) === undefined
    ? '"versions" needs a default; add a "version" to "settings", or add "packages", "image" or "dockerfile".'
    : null;
}

/** Whether `versions` provides the image of a run without `--set version`. */
export function hasDefaultVersion({ versions, settings: { version = '' } = {} }: Partial<SystemDefinition>): boolean {
  return versions !== undefined && version !== '';
}

/** Refuses a `--set version` that is no number, or that the nodes would not run. @throws UsageError */
export function refuseVersion(
  { versions, compose, containers }: SystemDefinition,
  { version }: Settings,
  { image, form, isVirtual }: Readonly<{ image?: string | undefined; form: NodeForm; isVirtual: boolean }>,
): void {
  if (versions === undefined || version === undefined) return;
  if (!versionNumber.test(version))
    throw new UsageError(`--set version takes a number such as 12.3, not "${version}".`);
  if (image !== undefined) throw new UsageError('--set version and --image cannot be combined; remove one of them.');
  if ((compose ?? containers) !== undefined)
    throw new UsageError('--set version does not work for nodes that are defined elsewhere.');
  if (form !== 'image' && !isVirtual)
    throw new UsageError('--set version does not work on processes; use --environment docker or sim.');
}

/** The image for the settings of a run. `asked`: the value of `--image`. Null: the definition has none. */
export function imageSource(
  definition: SystemDefinition,
  settings: Settings,
  asked: string | null,
): ImageSource | null {
  const { versions, packages, image, dockerfile } = definition;
  const { version = '' } = settings;
  if (asked !== null) return { name: asked };
  if (versions !== undefined && version !== '') return { version, ...versions };
  if (image !== undefined)
    return { name: image.replaceAll(/\{([^{}]+)\}/g, (all, key: string) => settings[key] ?? all) };
  if (dockerfile !== undefined) return { folder: dockerfile };
  return packages === undefined ? null : { packages };
}
