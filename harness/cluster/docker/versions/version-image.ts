import { VersionUnavailable } from '#foundation';
import type { VersionSource } from '#interfaces';
import { buildImage, imageId } from '../build-image.ts';
import type { Engine } from '../engine.ts';
import { type HeldImage, heldImage } from '../held-image.ts';
import { condaBuild } from './conda-build.ts';
import { debianBuild } from './debian-build.ts';
import type { VersionBuild } from './version-build.ts';

export type VersionImageRequest = Readonly<{
  system: string;
  source: VersionSource;
  base: string;
  /** Differs for each source and base. */
  tag: string;
  labels: Readonly<Record<string, string>>;
  announce: (line: string) => void;
}>;

const repository = 'ballotproof-version';

/**
 * The image with one version of a system, from conda-forge or else from Debian. It is built once, and then needs no network.
 * @throws VersionUnavailable if no source has the version
 */
export function versionImage(
  { docker, architecture }: Engine,
  { system, source: { version, conda = [], debian = [] }, base, tag, labels, announce }: VersionImageRequest,
  signal: AbortSignal,
): Promise<HeldImage> {
  return heldImage(docker, { repository, tag }, async (name) => {
    const kept = await imageId(docker, `${repository}:${tag}`);
    if (kept !== null)
      return void (await docker.getImage(kept).tag({ repo: repository, tag: name.slice(repository.length + 1) }));
    announce(`building the image of ${system} ${version} (first use only) ...`);
    const build: VersionBuild['build'] = (files) => buildImage(docker, files, { t: name, labels, abortSignal: signal });
    const reasons: string[] = [];
    for (const [from, packages] of [
      [condaBuild, conda],
      [debianBuild, debian],
    ] as const) {
      if (packages.length === 0) continue;
      const reason = await from({ packages, version, base, architecture, signal, build });
      if (reason === null) return;
      reasons.push(reason);
    }
    throw new VersionUnavailable(
      `${system} ${version} is not available: ${reasons.join('; ')}. Choose another version, or name an image with --image.`,
    );
  });
}
