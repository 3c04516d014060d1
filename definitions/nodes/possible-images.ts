import type { ImageSource } from '#interfaces';
import type { Settings, SystemDefinition } from '../definition.ts';
import { roleImages } from '../roles/role-images.ts';
import { definedUpgrade } from './defined-upgrade.ts';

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
    ...roleImages(definition, one, image).values(),
    ...(definedUpgrade(definition, one, { form: 'image', isVirtual: false })?.images?.values() ?? []),
  ]);
}
