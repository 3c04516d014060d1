import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { imageIds, imageIdsVariable } from './exported-image.ts';
import { archiveOf } from './image-cache.ts';

/** What a worker needs to use the images that this command has exported so far. */
export function imagesForWorker(): Readonly<{
  variables: Readonly<Record<string, string>>;
  archives: readonly string[];
}> {
  return {
    variables: { [imageIdsVariable]: JSON.stringify(Object.fromEntries(imageIds)) },
    archives: [...[...imageIds.values()].map(archiveOf), ...archivesNamed()],
  };
}

/** An image that is given as an archive is not in the cache. */
function archivesNamed(): readonly string[] {
  return [...imageIds]
    .filter(([, id]) => !existsSync(archiveOf(id)))
    .map(([source]) => resolve((JSON.parse(source) as Readonly<{ name?: string }>).name ?? '/dev/null'));
}
