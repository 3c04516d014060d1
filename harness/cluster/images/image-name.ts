import { resolve } from 'node:path';

/** Whether the value of `image` is the path of an archive. */
export function isArchive(image: string): boolean {
  return image.endsWith('.tar');
}

/** The name of an image, or the absolute path of its archive, which may begin at `folder`. */
export function imageIn(folder: string, image: string): string {
  return isArchive(image) ? resolve(folder, image) : image;
}
