import type { BuildComplaint, ContextFile } from '../build-image.ts';

/** The file in an image that names the installed version of its first package, such as `etcd 3.4.16 from conda-forge`. */
export const versionFile = '/etc/ballotproof-version';

/** A request to one source of packages. The first of `packages` must have `version`. */
export type VersionBuild = Readonly<{
  packages: readonly string[];
  version: string;
  /** The image to build on. */
  base: string;
  architecture: string;
  signal: AbortSignal;
  /** Builds the image. Null: it succeeded. */
  build: (files: Iterable<ContextFile> | AsyncIterable<ContextFile>) => Promise<BuildComplaint | null>;
}>;
