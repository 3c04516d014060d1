import { chmodSync, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type Docker from 'dockerode';
import { imageArchitecture, kernelArchitecture } from '#foundation';
import { sdkLibrary, sdkLibraryPath } from '#simulator';
import { imageId } from './build-image.ts';
import { unlessRefused } from './engine.ts';
import { sdkFiles } from './holder/sdk-file-follower.ts';

/** `folder`: of the node's assertions; `inside`: the same in the container. `platform`: as in Compose. */
export type SdkLibraryWish = Readonly<{
  folder: string;
  inside: string;
  image?: string | undefined;
  platform?: unknown;
}>;

/** Whether `sdkLibrary` has code for the architecture of this process. */
export const hasSdkLibrary: boolean = process.arch === 'x64' || process.arch === 'arm64';

/** The file to mount at `sdkLibraryPath`. Null: the container has another architecture, and an SDK would exit if it could not load the file. */
export async function sdkLibraryToMount(docker: Docker, wish: SdkLibraryWish): Promise<string | null> {
  const local = [imageArchitecture(process.arch), kernelArchitecture(process.arch)];
  const words = (await platformOf(docker, wish)).split('/');
  if (!hasSdkLibrary || !words.some((word) => local.includes(word))) return null;
  const path = join(wish.folder, basename(sdkLibraryPath));
  if (existsSync(path)) return path;
  mkdirSync(wish.folder, { recursive: true });
  writeFileSync(path, sdkLibrary(`${wish.inside}/${sdkFiles.whole}`), { flag: 'wx' });
  chmodSync(path, 0o555);
  return path;
}

/** Whether the container has a library that is not ours. */
export async function hasOtherSdkLibrary(container: Docker.Container): Promise<boolean> {
  let isThere = false;
  await unlessRefused([404], async () => {
    const { Mounts: mounts } = await container.inspect();
    if (mounts.some(({ Source: source }) => source.endsWith(`/assertions/${basename(sdkLibraryPath)}`))) return;
    await container.infoArchive({ path: sdkLibraryPath });
    isThere = true;
  });
  return isThere;
}

/** An image that is yet to be pulled or built will be for the engine. */
async function platformOf(docker: Docker, { image, platform }: SdkLibraryWish): Promise<string> {
  if (typeof platform === 'string' && platform !== 'linux') return platform;
  const id = image === undefined ? null : await imageId(docker, image);
  return id === null ? (await docker.version()).Arch : (await docker.getImage(id).inspect()).Architecture;
}
