import { UsageError } from '#foundation';
import { type NodeForm } from '#harness/plan';
import type { ImageSource } from '#interfaces';
import type { Settings, SystemDefinition } from '../definition.ts';
import type { DefinitionData } from '../schema/key-types.ts';
import { sampleLaunch } from './sample-launch.ts';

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
export function hasDefaultVersion({ versions, settings: { version = '' } = {} }: DefinitionData): boolean {
  return versions !== undefined && version !== '';
}

/**
 * Refuses a version that is no number, or that the nodes would not run. `set`: the values of `--set`. With an empty version, processes run the
 * installed program. @throws UsageError
 */
export function refuseVersion(
  definition: SystemDefinition,
  set: Settings,
  { image, form, isVirtual }: Readonly<{ image?: string | undefined; form: NodeForm; isVirtual: boolean }>,
): void {
  const { versions, compose, containers, settings = {} } = definition;
  const isSet = set['version'] !== undefined;
  const { version = '' } = { ...settings, ...set };
  if (versions === undefined) {
    const launchOf = (one: string): string => sampleLaunch(definition, form, { ...settings, ...set, version: one });
    const isOfImage = isSet && form === 'program' && definition.image?.includes('{version}') === true;
    if (isOfImage && launchOf(version) === launchOf(''))
      throw new UsageError(
        '--set version only selects the image, but these nodes are processes; use --environment docker.',
      );
    return;
  }
  // An image on the command line replaces the default.
  if (version === '' ? !isSet || form === 'program' : !isSet && form === 'image' && image !== undefined) return;
  const what = isSet ? '--set version' : `the default version ${version}`;
  if (!versionNumber.test(version)) throw new UsageError(`${what} takes a number such as 12.3, not "${version}".`);
  if (isSet && image !== undefined) throw new UsageError(`${what} and --image cannot be combined; remove one of them.`);
  if ((compose ?? containers) !== undefined)
    throw new UsageError(`${what} does not work for nodes that are defined elsewhere.`);
  if (form === 'image' || isVirtual) return;
  const installed = isSet ? '' : ' With "--set version=", they run the installed program.';
  throw new UsageError(`${what} does not work on processes; use --environment docker or sim.${installed}`);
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
