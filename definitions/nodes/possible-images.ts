import type { ImageSource } from '#interfaces';
import type { Settings, SystemDefinition } from '../definition.ts';
import { definedUpgrade } from './defined-upgrade.ts';
import { imageSource } from './versions.ts';

/** As in `System`. `image`: the value of `--image`. */
export function possibleImages(
  definition: SystemDefinition,
  settings: Settings,
  image: string | null,
): readonly ImageSource[] {
  const drawn = Object.entries(definition.hunt?.settings ?? {}).reduce(
    (all, [key, values]) => [...all, ...all.flatMap((one) => values.map((value) => ({ ...one, [key]: `${value}` })))],
    [settings],
  );
  return drawn.flatMap((one) => [
    ...[imageSource(definition, one, image) ?? []].flat(),
    ...[definedUpgrade(definition, one, { form: 'image', isVirtual: false })?.image ?? []].flat(),
  ]);
}
