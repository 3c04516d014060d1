import { statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { cachePath, UsageError } from '#foundation';
import type { ImageSource } from '#interfaces';
import { type Engine, findEngine, isEngine } from '../docker/engine.ts';
import type { HeldImage } from '../docker/held-image.ts';
import { systemImage } from '../docker/system-image.ts';
import { contextDigest } from './context-digest.ts';
import {
  cachedImage,
  imageInArchive,
  imageOfSource,
  noteSource,
  saveImage,
  type UnpackedImage,
} from './image-cache.ts';
import { isArchive } from './image-name.ts';

/** `pinned`: the id of the image that a stored run had. It is taken if this machine has it. */
export type ExportRequest = Readonly<{
  system: string;
  store: string;
  pinned?: string | undefined;
  announce: (line: string) => void;
  signal: AbortSignal;
}>;

/**
 * An image that an engine can make. `source` stands for its inputs, and is the same on every machine. `place` tells builds of different
 * folders apart, because only the builder knows all their inputs.
 */
export type Recipe = Readonly<{ source: string; place: string; make(engine: Engine): Promise<HeldImage> }>;

/** By source and place. The runs of a hunt share one image, and need the engine only once. */
const exported = new Map<string, Promise<UnpackedImage>>();

/** In a worker it holds the `imageIds` of the user's machine, as JSON. A worker has the exports, but not their sources. */
export const imageIdsVariable = 'BALLOTPROOF_IMAGES';

/** The id of each image that this process has used, by its source as JSON. */
export const imageIds: Map<string, string> = new Map();

/** The image of a definition, unpacked. @throws UsageError */
export async function exportedImage(source: ImageSource, request: ExportRequest): Promise<UnpackedImage> {
  const key = JSON.stringify(source);
  const given = JSON.parse(process.env[imageIdsVariable] ?? '{}') as Readonly<Record<string, string>>;
  const image = await imageFrom(source, { ...request, pinned: request.pinned ?? given[key] });
  imageIds.set(key, image.id);
  return image;
}

async function imageFrom(source: ImageSource, request: ExportRequest): Promise<UnpackedImage> {
  const { system, store, announce, signal } = request;
  const known = await cachedImage(request.pinned ?? '');
  if (known !== null) return known;
  if ('name' in source && isArchive(source.name)) return archivedImage(resolve(source.name));
  const place = 'folder' in source ? resolve(source.folder) : '';
  const dockerfile = join(place, 'Dockerfile');
  const inputs = place === '' ? source : { context: await contextDigest(place, { store, dockerfile }) };
  const make = (engine: Engine): Promise<HeldImage> => systemImage(engine, { system, source, store, announce }, signal);
  return madeImage({ source: JSON.stringify(inputs), place, make }, request);
}

/** Lets the engine make the image, and exports it unless that has been done. Without an engine, it is the last export. @throws UsageError */
export async function madeImage(recipe: Recipe, request: ExportRequest): Promise<UnpackedImage> {
  const key = `${recipe.source} ${recipe.place}`;
  const known = await cachedImage(request.pinned ?? '');
  if (known !== null) return known;
  const making = exported.get(key) ?? exportOf(recipe, request);
  exported.set(key, making);
  // A name may stand for another image at the next run.
  making.then(
    () => key.startsWith('{"name"') && exported.delete(key),
    () => exported.delete(key),
  );
  return making;
}

async function exportOf({ source, make }: Recipe, { system, announce, signal }: ExportRequest): Promise<UnpackedImage> {
  const engine = await findEngine();
  if (!isEngine(engine)) {
    const last = await imageOfSource(source);
    if (last !== null) return last;
    throw new UsageError(
      `the image of ${system} has not been exported from these sources, and ${engine.reason}. Run this once with an engine, or copy ${cachePath('images')} from a user who has.`,
    );
  }
  await using held = await make(engine);
  let image = await imageOfSource(held.id);
  if (image === null) {
    announce(`exporting the image of ${system} into ${cachePath('images')} (once for each image) ...`);
    image = await saveImage(await engine.docker.getImage(held.id).get(), signal);
  }
  for (const name of [held.id, source]) await noteSource(name, image.id);
  return image;
}

async function archivedImage(path: string): Promise<UnpackedImage> {
  const status = statSync(path, { throwIfNoEntry: false });
  const source = JSON.stringify([path, status?.size, status?.ctimeMs]);
  const reading = exported.get(source) ?? imageOfSource(source).then((known) => known ?? imageInArchive(path));
  exported.set(source, reading);
  const image = await reading;
  await noteSource(source, image.id);
  return image;
}
