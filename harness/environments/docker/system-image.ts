import { createHash } from 'node:crypto';
import { UsageError } from '#foundation';
import type { ImageSource } from '#ports';
import { buildImage, type ContextFile, imageId } from './build-image.ts';
import { contextFolder } from './context-folder.ts';
import type { Engine } from './engine.ts';
import { baseImages } from './node-image.ts';

export type SystemImageRequest = Readonly<{
  system: string;
  source: ImageSource;
  /** Where runs are stored. Nothing there becomes part of an image. */
  store: string;
  announce(line: string): void;
}>;

/**
 * The image of a system, built or pulled unless the engine has it: the tag of a built image is a hash of all its inputs.
 * @throws UsageError when it cannot be built or pulled
 */
export async function ensureSystemImage(
  { docker }: Engine,
  { system, source, store, announce }: SystemImageRequest,
): Promise<string> {
  if ('name' in source) return pulledImage(docker, source.name, announce);
  const files =
    'folder' in source ? await contextFolder(source.folder, store) : [await packagesFile(docker, source.packages)];
  const hash = createHash('sha256');
  for (const { name, content, mode = 0 } of files) hash.update(`${name} ${mode} ${content.length}\n`).update(content);
  const tag = `ballotproof-system:${hash.digest('hex').slice(0, 16)}`;
  if ((await imageId(docker, tag)) !== null) return tag;
  announce(`building the image of ${system} (first use only) ...`);
  const complaint = await buildImage(docker, files, {
    t: tag,
    buildargs: { BASE: await baseImage(docker) }, // for a Dockerfile that uses this argument
    labels: { 'ballotproof.image': 'system' },
  });
  if (complaint !== null) throw new UsageError(`the image of ${system} could not be built: ${complaint.error}`);
  return tag;
}

/** Pulls an image unless the engine has it, and returns its name. @throws UsageError */
export async function pulledImage(
  docker: Engine['docker'],
  name: string,
  announce?: (line: string) => void,
): Promise<string> {
  if ((await imageId(docker, name)) !== null) return name;
  announce?.(`pulling the image ${name} (first use only) ...`);
  try {
    const progress = await docker.pull(name);
    await new Promise<void>((resolve, reject) => {
      docker.modem.followProgress(progress, (failure: Error | null) =>
        failure === null ? resolve() : reject(failure),
      );
    });
    return name;
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error);
    throw new UsageError(
      `there is no image ${name} on this machine, and it cannot be pulled: ${why.trim()}. Choose a different "image", or use "packages" or "dockerfile".`,
    );
  }
}

/** Installs Debian packages. Without the policy, some of them would try to start their service. */
async function packagesFile(docker: Engine['docker'], packages: readonly string[]): Promise<ContextFile> {
  const install = `apt-get update && apt-get install -y --no-install-recommends ${packages.join(' ')}`;
  const lines = [
    `FROM ${await baseImage(docker)}`,
    'ENV DEBIAN_FRONTEND=noninteractive',
    "RUN printf '#!/bin/sh\\nexit 101\\n' >/usr/sbin/policy-rc.d && chmod +x /usr/sbin/policy-rc.d",
    `RUN ${install} && rm -rf /var/lib/apt/lists/*`,
  ];
  return { name: 'Dockerfile', content: Buffer.from(`${lines.join('\n')}\n`) };
}

async function baseImage(docker: Engine['docker']): Promise<string> {
  return (await imageId(docker, baseImages.own)) === null ? baseImages.public : baseImages.own;
}
