import type { BuildComplaint, ContextFile } from '../build-image.ts';

/** The file in an image that names the installed version of its first package, such as `etcd 3.4.16 from conda-forge`. */
export const versionFile = '/etc/ballotproof-version';

/** A request to one source of packages. The first of `packages` must have `version`. */
export type VersionRequest = Readonly<{
  packages: readonly string[];
  version: string;
  architecture: string;
  signal: AbortSignal;
}>;

/** The version that a source has installed, or why it cannot. */
export type Installed = Readonly<{ exact: string }> | Readonly<{ problem: string }>;

/** A request for an image. */
export type VersionBuild = VersionRequest &
  Readonly<{
    /** The image to build on. */
    base: string;
    /** Builds the image. Null: it succeeded. */
    build: (files: Iterable<ContextFile> | AsyncIterable<ContextFile>) => Promise<BuildComplaint | null>;
  }>;
